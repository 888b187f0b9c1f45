import { deepEqual, equal, ok } from "node:assert/strict";
import * as fc from "fast-check";
import { trustedGuest } from "../../world/trusted_guest.ts";
import { Process } from "../../world/process.ts";
import { Random } from "../../world/random.ts";
import type { Context, Moment, Monitor, Node, NodeId, Observation } from "../../types.ts";
import { search, type SearchLimits, type SearchResult } from "./search.ts";
import { Space, type SpaceOptions } from "./space.ts";

// ---- Random protocols ---------------------------------------------------------------------------

const STATES = 3;
/** Skip protocols with more states. */
const STATES_MAX = 2_000;
/** A message is a number, and a reply is always smaller, so every protocol ends. */
const MESSAGE_MAX = 2;

/** Returns the reaction of a random protocol to a situation, always the same for the same seed. */
function reactionOf(seed: number, situation: string, nodes: readonly NodeId[], hops: number) {
  const random = new Random(seed, situation);
  const sends = Array.from({ length: hops > 0 ? random.between(0, 2) : 0 }, () => ({
    to: random.pick(nodes),
    message: random.between(0, hops - 1),
  }));
  return {
    next: random.between(0, STATES - 1),
    sends,
    saves: random.chance(0.3),
    notes: random.chance(0.5),
    ticks: random.chance(0.5),
  };
}

class RandomNode implements Node {
  state: number;

  constructor(readonly context: Context, readonly seed: number) {
    this.state = (context.load("state") as number | undefined) ?? 0;
  }

  onStart(): void {
    this.context.setTimer("tick", 1);
  }

  onTimer(): void {
    this.react("tick", MESSAGE_MAX);
  }

  onMessage(from: NodeId, message: number): void {
    this.react(`${from} ${message}`, message);
  }

  onCommand(): void {
    this.react("command", MESSAGE_MAX);
  }

  private react(input: string, hops: number): void {
    const { id, peers } = this.context;
    const situation = `${id} ${this.state} ${input}`;
    const { next, sends, saves, notes, ticks } = reactionOf(this.seed, situation, peers, hops);
    this.state = next;
    if (saves) this.context.save("state", next);
    for (const { to, message } of sends) this.context.send(to, message);
    if (notes) this.context.note("state", next);
    if (ticks) this.context.setTimer("tick", 1);
  }
}

/**
 * Remembers the node of the last observation, so that it can distinguish orders. One sequence is a
 * violation.
 */
class Gossip implements Monitor {
  last = "";
  constructor(readonly first: string, readonly second: string) {}

  observe({ node }: Moment, observation: Observation) {
    if (observation.kind !== "note") return;
    const noted = `${node} ${observation.data}`;
    const isBad = this.last === this.first && noted === this.second;
    this.last = noted;
    return isBad ? { message: `${this.first}, then ${noted}`, steps: [0] } : undefined;
  }
}

/** Counts observations, whose order does not matter, and reports the third one. */
class Count implements Monitor {
  count = 0;

  observe(_: Moment, { kind }: Observation) {
    if (kind !== "note") return;
    this.count++;
    return this.count === 3 ? { message: "three", steps: [0] } : undefined;
  }
}

const protocol = fc.record({
  seed: fc.nat(),
  nodeCount: fc.integer({ min: 2, max: 4 }),
  timeouts: fc.integer({ min: 1, max: 3 }),
  crashes: fc.integer({ min: 0, max: 1 }),
  duplicates: fc.integer({ min: 0, max: 1 }),
  isTorn: fc.boolean(),
  isCommanded: fc.boolean(),
  keepsMessages: fc.boolean(),
  watch: fc.constantFrom("nothing", "order", "number", "both"),
});

type Protocol = typeof protocol extends fc.Arbitrary<infer Value> ? Value : never;

function createSpace({ seed, nodeCount, watch, ...rest }: Protocol): [Space, number] {
  const nodes = Array.from({ length: nodeCount }, (_, index) => `n${index + 1}`);
  const monitors: Monitor[] = [];
  if (watch === "order" || watch === "both") monitors.push(new Gossip("n1 1", "n2 1"));
  if (watch === "number" || watch === "both") monitors.push(new Count());
  // Add a monitor that never reports anything, so that the search visits all states.
  monitors.push(...monitors.length > 0 ? [new Gossip("never", "")] : []);
  const command = { id: "c1", client: "c", body: 0 as never };
  const options: SpaceOptions = {
    nodes,
    guest: trustedGuest(() => ({})),
    spawn: (context) => new RandomNode(context, seed),
    processes: nodes.map((id) => new Process(id, nodes, new Random(0))),
    programs: nodes.map(() => ({})),
    monitors,
    bounds: rest,
    commands: rest.isCommanded ? [{ atMs: 0, command }, { atMs: 0, node: "n1", command }] : [],
    keepsMessages: rest.keepsMessages,
    canCopy: true,
    hasClock: false,
    dice: 0.5,
  };
  return [new Space(options), monitors.length];
}

/**
 * Returns all states that a search visits, and the monitors that report a violation. Equal states
 * have equal names.
 */
function explore(space: Space, monitors: number, options: Partial<SearchLimits>) {
  const seen = new Set<string>();
  const spied: Space = Object.create(space, {
    canonicalForm: {
      value: (row: Int32Array, length: number) => {
        seen.add(row.subarray(0, length).join());
        return row.subarray(0, length);
      },
    },
  });
  Object.defineProperty(spied, "expand", { value: space.expand.bind(space) });
  // Without symmetric nodes, search() would not ask for canonical forms.
  Object.defineProperty(spied, "isSymmetric", { value: true });
  const result = search(spied, space.start(), { statesMax: STATES_MAX, monitors, ...options });
  return { ...result, seen };
}

/** Returns the length of the shortest path to a violation of each monitor. */
function lengthsOf({ found }: SearchResult): (number | undefined)[] {
  return found.map((path) => path?.actions.length);
}

Deno.test("search() without dominated states finds violations after as few steps as with them", async () => {
  let plainStates = 0;
  let fewerStates = 0;
  await fc.assert(
    fc.property(protocol, (made) => {
      const [space, monitors] = createSpace(made);
      const plain = explore(space, monitors, {});
      fc.pre(plain.isFinished);

      const fewer = explore(space, monitors, { skipsDominated: true });

      equal(fewer.isFinished, true);
      deepEqual(lengthsOf(fewer), lengthsOf(plain));
      ok(fewer.seen.isSubsetOf(plain.seen));
      plainStates += plain.distinctStates;
      fewerStates += fewer.distinctStates;
    }),
    { numRuns: 100, maxSkipsPerRun: 1_000 },
  );
  ok(fewerStates < plainStates, `${fewerStates} of ${plainStates} states`);
});
