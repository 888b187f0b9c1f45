import { createRaftNode } from "@/engine/raft/create_raft_node.ts";
import type { Effect, Monitor, NodeId, Observation, TraceEffect } from "@/engine/types.ts";
import type { Guest } from "@/engine/world/guest.ts";
import { describeNode } from "@/engine/world/recorder.ts";
import { toJson } from "@/engine/world/to_json.ts";
import type { World } from "@/engine/world/world.ts";
import type { LogState } from "@/explanations/state/offset_clues.ts";
import { Simulation, type SimulationSetup, type TimedAction } from "../scene/simulation.ts";
import { createRaftClusterSetup, nameWrite } from "./raft_cluster.ts";
import type { RaftState } from "./raft_state.ts";
import { type LoggedCall, readLogs } from "./read_logs.ts";
import { type ElectionState, readElectionStates, RoleObserver } from "./role_observer.ts";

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
  readonly node: NodeId;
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

/** The part of a Raft node's state that the lab shows. */
type ShownRaftState = Pick<RaftState, "role" | "term" | "votes" | "log" | "commitIndex">;

interface RecordedCall extends Pick<LoggedCall, "node" | "kind" | "payload"> {
  readonly effects: Effect[];
  threw?: string;
}

/**
 * Records what all handlers do. Implements `Monitor` only to observe them, and never reports a
 * violation.
 */
class CallRecorder implements Monitor {
  world: World | undefined;
  readonly #calls: RecordedCall[] = [];
  /** The node's state after each call, and what its messages show of it. */
  readonly #results: { state: LogState; observed: ElectionState }[] = [];
  /** By node: its last state. Most calls leave it as it is, and can share it. */
  readonly #latest = new Map<NodeId, { text: string; state: LogState }>();
  readonly #roles = new RoleObserver();

  constructor(readonly guest: Guest) {}

  observe({ node }: { readonly node: NodeId }, observation: Observation): undefined {
    this.#record(node, observation);
    this.#roles.observe(node, observation);
  }

  #record(node: NodeId, observation: Observation): void {
    switch (observation.kind) {
      case "start":
      case "deliver":
      case "fire":
      case "command": {
        this.#addResults();
        const payload = observation.kind === "command" ? toJson(observation.command) : undefined;
        this.#calls.push({ node, kind: observation.kind, payload, effects: [] });
        return;
      }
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
    this.#addResults();
    const elections = readElectionStates(this.#results);
    const logs = readLogs(this.#calls.map((call, place) => ({
      ...call,
      effects: call.effects.flatMap(toTraceEffects),
      state: this.#results[place].state,
    })));
    return this.#calls.map(({ node, effects, threw }, place) => ({
      node,
      effects,
      state: { ...elections[place], ...logs[place] },
      ...threw !== undefined && { threw },
    }));
  }

  /** Adds the current state for the calls that have none yet, before the next event changes it. */
  #addResults(): void {
    if (this.world === undefined) return;
    for (const { node } of this.#calls.slice(this.#results.length)) {
      const fields = Object(describeNode(this.guest, this.world, this.world.indexOf(node)));
      const text = JSON.stringify(fields);
      if (this.#latest.get(node)?.text !== text) {
        this.#latest.set(node, { text, state: { fields, isRunning: true } });
      }
      this.#results.push({
        state: this.#latest.get(node)!.state,
        observed: this.#roles.read(node),
      });
    }
  }
}

/** Returns the effects that tell about a log, as a trace has them. */
function toTraceEffects(effect: Effect): TraceEffect[] {
  if (effect.kind === "send") return [{ kind: "send", payload: toJson(effect.message) }];
  if (effect.kind !== "apply") return [];
  return [{ kind: "apply", name: String(effect.index), payload: toJson(effect.command ?? null) }];
}
