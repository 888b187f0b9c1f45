/** The state that a viewer rebuilds from a trace must be the state that the node had. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { replay } from "@/engine/counterexamples/replay.ts";
import { createWorld } from "@/engine/schedulers/run_scenario.ts";
import { describeStart, Recorder } from "@/engine/world/recorder.ts";
import { listClusterStates } from "@/explanations/state/cluster_state.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";

const PROGRAM = `export class Node {
  #context;
  #log = [null];
  tags = new Map([["n1.0", 0]]);
  count = 0;
  constructor(context) {
    this.#context = context;
    if (context.load("a") === undefined) context.save("a", "first");
  }
  onCommand({ body: { op, at, count, key, value } }) {
    const items = Array.from({ length: count }, (_, index) => ({ term: this.count, index, value }));
    if (op === "append") this.#log.push(...items);
    if (op === "replace") this.#log.splice(at, Infinity, ...items);
    if (op === "compact") this.#log.splice(0, at);
    if (op === "put") this.#log[at % (this.#log.length + 1)] = value;
    if (op === "tag") this.tags.set(key, value);
    if (op === "tag many") items.forEach((item, index) => this.tags.set(key + index, item));
    if (op === "untag") this.tags.delete([...this.tags.keys()].at(-count));
    if (op === "save" || op === "write") this.#context[op]("ab"[at % 2], value);
    this.count++;
  }
  reveal() {
    return { "#log": this.#log, tags: this.tags, count: this.count };
  }
}`;

const key = fc.constantFrom("n1.1", "n1", "1", "", ".", "constructor");
const scalar = fc.constantFrom(null, 0, 1, "x", true);
const body = fc.record({
  op: fc.constantFrom(
    "append",
    "replace",
    "compact",
    "put",
    "tag",
    "tag many",
    "untag",
    "save",
    "write",
  ),
  at: fc.nat(90),
  count: fc.constantFrom(0, 1, 2, 22, 63, 70),
  key,
  value: fc.oneof(scalar, fc.array(scalar, { maxLength: 3 }), fc.dictionary(key, scalar)),
});
const action = fc.oneof(
  { weight: 8, arbitrary: body.map((body) => ({ kind: "command", command: { id: "c", body } })) },
  body.map((body) => ({ kind: "command", command: { id: "c", body }, torn: 1 })),
  fc.boolean().map((losesUnsynced) => ({ kind: "crash", losesUnsynced })),
  { weight: 4, arbitrary: fc.constant({ kind: "restart" }) },
);

/** Cuts a value as docs/trace.md says. */
function cut(value) {
  if (typeof value !== "object" || value === null) return value;
  const parts = value instanceof Map ? [...value] : Object.entries(value);
  const kept = parts.slice(-64).map(([key, part]) => [key, cut(part)]);
  const rest = `${parts.length - 64} more`;
  if (parts.length > 64) kept.unshift(["…", Array.isArray(value) ? `… ${rest}` : rest]);
  return Array.isArray(value) ? kept.map(([, item]) => item) : Object.fromEntries(kept);
}

Deno.test("after every step, a trace gives the fields and the disk that the node has", async () => {
  const guest = createGuest(PROGRAM, { Node: "class" });
  const scenario = { nodes: ["n1"], spawn: (context, { Node }) => new Node(context) };
  const check = (actions) => {
    const recorder = new Recorder(guest);
    const world = createWorld({
      runContext: { guest, stats: {} },
      scenario,
      seed: 1,
      monitors: [],
      recorder,
    });
    const start = describeStart(guest, world);
    for (const each of actions) {
      replay(world, [{ ...each, node: "n1", atMs: 0 }]);
      const run = { trace: recorder.trace("", 1, world), schedule: recorder.schedule, start };
      const [shown] = listClusterStates(JSON.parse(JSON.stringify(run)))[world.step].nodes;
      const { node, durable, unsynced } = world.states[0].process;
      assert.equal(world.exception, undefined);
      assert.deepEqual(shown.isRunning ? shown.fields : {}, cut(node?.reveal() ?? {}));
      assert.deepEqual(
        Object.fromEntries([...shown.disk].map(([key, { value }]) => [key, value])),
        cut(new Map([...durable, ...unsynced])),
      );
    }
  };
  await fc.assert(fc.property(fc.array(action, { minLength: 12 }), check), {
    seed: 1,
    numRuns: 200,
  });
});
