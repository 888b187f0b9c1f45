import { canonicalText } from "../monitors/canonical_text.ts";
import type { Probe, RunContext } from "../suite.ts";
import type { Data, NodeId } from "../types.ts";
import { copyData } from "../world/copy_data.ts";
import { callGuest } from "../world/guest.ts";
import { Random } from "../world/random.ts";
import type { DataType, Replicated } from "./data_type.ts";

/** A replica, or the state that it once had. */
type Message = Pick<Replicated, "state">;

/** New replicas, under any ids. */
type Replicas<Body> = Readonly<Record<NodeId, ProbedReplica<Body>>>;

/**
 * The right value, and steps that return the replica that must show it. If several values are
 * right, only steps, which return the replicas that must agree.
 */
type ReplicaProbe<Body> =
  | readonly [expected: Data, steps: (replicas: Replicas<Body>) => ProbedReplica<Body>]
  | ((replicas: Replicas<Body>) => readonly ProbedReplica<Body>[]);

/** Probes also run with n1 and n2 swapped, so that it does not matter which id wins a tie. */
const RENAMINGS: readonly Readonly<Record<NodeId, NodeId>>[] = [{}, { n1: "n2", n2: "n1" }];

/** Creates probes from their steps, by name. */
export function probeReplicas<Body>(
  type: DataType<Body>,
  probes: Readonly<Record<string, ReplicaProbe<Body>>>,
): Probe[] {
  return Object.entries(probes).map(([name, probe]) => ({
    name,
    expected: typeof probe === "function" ? "agree" : canonicalText(probe[0]),
    run(runContext) {
      const answers = RENAMINGS.map((renaming) => {
        const replicas = new Proxy<Record<NodeId, ProbedReplica<Body>>>(
          {},
          {
            get: (byId, id: NodeId) =>
              byId[id] ??= new ProbedReplica(type, runContext, renaming[id] ?? id),
          },
        );
        if (typeof probe !== "function") return probe[1](replicas).answer();
        const values = new Set(probe(replicas).map((replica) => replica.answer()));
        return values.size === 1 ? "agree" : "disagree";
      });
      return [...new Set(answers)].sort().join("|");
    },
  }));
}

/** A replica that a probe calls directly, without a network. */
class ProbedReplica<Body> {
  readonly #type: DataType<Body>;
  readonly #runContext: RunContext;
  readonly #id: NodeId;
  readonly #random: Random;
  #object: Replicated;
  #hasAcceptedInvalid = false;

  constructor(type: DataType<Body>, runContext: RunContext, id: NodeId) {
    this.#type = type;
    this.#runContext = runContext;
    this.#id = id;
    this.#random = new Random(runContext.seed, id);
    this.#object = this.#create();
  }

  /** Performs updates. Like a replica in a run, it saves and shows its state after each one. */
  update(...updates: readonly Body[]): this {
    for (const update of updates) {
      this.#call(() => this.#perform(update));
      this.#saveAndShow();
    }
    return this;
  }

  /** Merges the current states of replicas, or results of `send`. */
  merge(...sources: readonly Message[]): this {
    for (const source of sources) {
      const state = copyData(source.state());
      this.#call(() => this.#object.merge(state));
      this.#saveAndShow();
    }
    return this;
  }

  state(): Data {
    return this.#call(() => copyData(this.#object.state()));
  }

  /** Returns a message with the current state, to merge later. */
  send(): Message {
    const state = this.state();
    return { state: () => state };
  }

  /** Replaces the learner's object with a new one. Default of `saved`: its own state. */
  restart(saved: Message = this.send()): this {
    this.#object = this.#create();
    return this.merge(saved);
  }

  /** Returns the value that it shows, unless it has accepted an invalid update. */
  answer(): string {
    if (this.#hasAcceptedInvalid) return "accepted";
    return canonicalText(this.#call(() => copyData(this.#type.read(this.#object))));
  }

  #create(): Replicated {
    const random = Object.freeze(() => this.#random.unit());
    const program = this.#runContext.guest.instantiate(random);
    return this.#call(() => this.#type.create(program, this.#id, random));
  }

  #perform(update: Body): void {
    const isInvalid = this.#type.isRefused?.(update) ?? false;
    try {
      this.#type.perform(this.#object, update);
      this.#hasAcceptedInvalid ||= isInvalid;
    } catch (error) {
      if (!isInvalid) throw error;
    }
  }

  #saveAndShow(): void {
    this.state();
    this.answer();
  }

  #call<Result>(body: () => Result): Result {
    return callGuest(this.#runContext.guest, body);
  }
}
