import { createRaftNode } from "@/engine/raft/create_raft_node.ts";
import type { Effect, Monitor, Observation } from "@/engine/types.ts";
import type { Guest } from "@/engine/world/guest.ts";
import { describeNode } from "@/engine/world/recorder.ts";
import type { Json } from "@/engine/world/to_json.ts";
import type { World } from "@/engine/world/world.ts";
import type { RaftState } from "../figures/kit/raft_state.ts";
import { createRaftClusterSetup, nameWrite } from "../figures/kit/scene/raft_cluster.ts";
import {
  Simulation,
  type SimulationSetup,
  type TimedAction,
} from "../figures/kit/scene/simulation.ts";
import { LogObserver } from "./log_observer.ts";
import { type ElectionState, RoleObserver } from "./role_observer.ts";

/**
 * A run of a Raft cluster in the lab: its number of servers, its seed, and the reader's actions.
 */
export interface ClusterRunOptions {
  readonly servers: number;
  readonly seed: number;
  readonly actions: readonly TimedAction[];
  /** Virtual time at which the run ends. */
  readonly untilMs: number;
}

/** The effects of one call of a handler, and the node's state after it. */
export interface HandlerCall {
  readonly effects: readonly Effect[];
  /** State of the node, as far as the lab shows it. */
  readonly state: ShownRaftState;
  /** Message of the exception that the handler threw. */
  readonly threw?: string;
}

/**
 * Runs a cluster with a program, and returns the effects of all handlers, in order. The page can
 * then repeat the run without the program.
 *
 * @throws GuestError, LimitExceededError
 */
export function recordCluster(guest: Guest, run: ClusterRunOptions): readonly HandlerCall[] {
  const recorder = new CallRecorder(guest);
  const simulation = simulateCluster(guest, run, {
    monitors: () => [recorder],
    describe({ world }) {
      recorder.world = world;
      return "";
    },
  });
  simulation.advanceTo(run.untilMs);
  return recorder.calls();
}

/** Starts a cluster whose nodes run the program. */
export function simulateCluster(
  guest: Guest,
  { servers, seed, actions }: Omit<ClusterRunOptions, "untilMs">,
  options: Pick<SimulationSetup, "monitors" | "describe">,
): Simulation {
  return new Simulation({
    ...createRaftClusterSetup(servers),
    spawn: createRaftNode,
    guest: () => guest,
    seed,
    opening: actions,
    commandBody: nameWrite,
    goals: [{ text: "" }],
    ...options,
  });
}

/**
 * Records what all handlers do. Implements `Monitor` only to observe them, and never reports a
 * violation.
 */
class CallRecorder implements Monitor {
  world: World | undefined;
  readonly #calls: { node: string; effects: Effect[]; state?: ShownRaftState; threw?: string }[] =
    [];
  /** Number of calls that already have their state. */
  #stateCount = 0;
  readonly #roles = new RoleObserver();
  readonly #logs = new LogObserver();

  constructor(readonly guest: Guest) {}

  observe({ node }: { readonly node: string }, observation: Observation): undefined {
    this.#record(node, observation);
    this.#roles.observe(node, observation);
    this.#logs.observe(node, observation);
  }

  #record(node: string, observation: Observation): void {
    switch (observation.kind) {
      case "start":
      case "deliver":
      case "fire":
      case "command":
        this.#addStates();
        this.#calls.push({ node, effects: [] });
        return;
      case "send":
      case "setTimer":
      case "clearTimer":
      case "apply":
        this.#calls.at(-1)!.effects.push(observation);
        return;
      case "threw":
        this.#calls.at(-1)!.threw = observation.message;
    }
  }

  calls(): readonly HandlerCall[] {
    this.#addStates();
    return this.#calls as readonly HandlerCall[];
  }

  /**
   * Adds the nodes' current state to the calls that have none yet. Run this before the next event
   * changes it.
   */
  #addStates(): void {
    if (this.world === undefined) return;
    for (const call of this.#calls.slice(this.#stateCount)) {
      const index = this.world.indexOf(call.node);
      const fields = describeNode(this.guest, this.world, index);

      call.state = {
        ...findElectionState(fields, this.#roles.read(call.node)),
        ...this.#logs.read(call.node, [fields]),
      };
    }
    this.#stateCount = this.#calls.length;
  }
}

/** Matches a role, also as the name of an enum's member. */
const ROLE_PATTERN = /^(?:follower|candidate|leader)$/i;

/** The part of a Raft node's state that the lab shows. */
type ShownRaftState = Pick<RaftState, "role" | "term" | "votes" | "log" | "commitIndex">;

/**
 * Finds a node's role, term and votes in its fields. Learners may name their fields as they
 * like, so the fields are recognized by their values and by parts of their names.
 *
 * @param observed the state that the node's messages show. It stands in for missing fields.
 */
function findElectionState(fields: Json, observed: ElectionState): ElectionState {
  const entries = Object.entries(fields as Readonly<Record<string, Json>>);
  const find = <Value>(part: RegExp, hasRightType: (value: Json) => boolean) =>
    entries.find(([name, value]) => part.test(name) && hasRightType(value))?.[1] as
      | Value
      | undefined;
  const isNumber = (value: Json) => typeof value === "number";
  const votes = find<number | string[]>(
    /^[_#]*vote(s|rs)/i,
    (value) => isNumber(value) || Array.isArray(value),
  );
  const role = find<string>(/./, (value) => typeof value === "string" && ROLE_PATTERN.test(value));
  return {
    role: role?.toLowerCase() as RaftState["role"] | undefined ?? observed.role,
    term: find<number>(/term/i, isNumber) ?? observed.term,
    votes: typeof votes === "number"
      ? Array.from({ length: votes }, () => "")
      : votes ?? observed.votes,
  };
}
