import {
  type Check,
  type Context,
  type Data,
  type Exports,
  type Moment,
  type Monitor,
  type Node,
  type NodeId,
  type Observation,
  type Plan,
  type Progress,
  type Scenario,
  selectKinds,
  type Violation,
  withStandIns,
} from "@/engine/mod.ts";
import { RAFT_ADAPTER, type RaftMessage, type RaftProperty, readRaft } from "@/engine/raft/mod.ts";
import type { Entry } from "./api.ts";
import { Dialect } from "./dialect.ts";
import { ElectionPeer } from "./election_peer.ts";

/** A cluster whose nodes start with given logs. Some nodes may be scripted peers. */
export interface ElectionScenario extends Scenario {
  readonly logs: ReadonlyMap<NodeId, readonly number[]>;
  readonly scriptedPeers: readonly NodeId[];
}

export interface ClusterOptions extends Partial<Scenario> {
  /**
   * For each node, starting with n1: the terms of the entries in its initial log. Default: empty.
   */
  readonly logs?: readonly (readonly number[])[];
  /**
   * Number of nodes, starting with n1, that run the learner's program. The others are scripted
   * peers. Default: all.
   */
  readonly programs?: number;
}

/** Creates a cluster of `count` nodes: n1, n2, ... */
export function cluster(count: number, options: ClusterOptions = {}): ElectionScenario {
  const { logs = [], programs = count, ...rest } = options;
  const nodes = Array.from({ length: count }, (_, index) => `n${index + 1}`);
  const terms = new Map(nodes.map((node, index) => [node, logs[index] ?? []]));
  const scriptedPeers = nodes.slice(programs);
  const scenario: ElectionScenario = {
    nodes,
    logs: terms,
    scriptedPeers,
    stepsMax: 300,
    ...rest,
    spawn: (context, program) => createNode(context, program, terms.get(context.id)!),
  };
  return withStandIns(scenario, scriptedPeers, (context, program) => {
    const dialect = new Dialect(context, {
      program,
      spawn: (own, copy) => createNode(own, copy, []),
    });
    return new ElectionPeer(context, dialect);
  });
}

type RaftNodeClass = new (context: Context, log: readonly Entry[]) => Node;

function createNode(context: Context, program: Exports, terms: readonly number[]): Node {
  return new (program.RaftNode as RaftNodeClass)(context, createLog(terms));
}

/** Returns a log with entries of these terms. It is frozen, since it never changes. */
function createLog(terms: readonly number[]): readonly Entry[] {
  return Object.freeze(
    terms.map((term, index) => Object.freeze({ term, command: `entry ${index + 1}` })),
  );
}

/**
 * Converts one of the four messages in figure 2 of the Raft paper for monitors. Returns undefined
 * for other messages.
 */
export function readMessage(message: Data): RaftMessage | undefined {
  return readRaft(RAFT_ADAPTER, message);
}

/** A property whose monitor needs the logs and the scripted peers of the cluster. */
export interface ElectionProperty {
  readonly name: string;
  readonly promise: string;
  readonly watch: (scenario: ElectionScenario) => Monitor;
}

/** Creates a check of a property. It ignores what scripted peers do. */
export function electionCheck(
  { name, promise, watch }: ElectionProperty,
  plans: readonly Plan[],
): Check {
  const monitor = (_: unknown, scenario: Scenario) =>
    ignoreScriptedPeers(
      watch(scenario as ElectionScenario),
      (scenario as ElectionScenario).scriptedPeers,
    );
  return { name, promise, plans, monitor };
}

/** Adapts a property of `RAFT_PROPERTIES`, which all Raft exercises share, to this exercise. */
export function sharedProperty({ name, promise, watch }: RaftProperty): ElectionProperty {
  return { name, promise, watch: ({ nodes }) => watch(nodes.length) };
}

/** Hides the scripted peers from a monitor, since they may break the rules. */
function ignoreScriptedPeers(monitor: Monitor, scriptedPeers: readonly NodeId[]): Monitor {
  return scriptedPeers.length === 0 ? monitor : new ProgramOnlyMonitor(monitor, scriptedPeers);
}

class ProgramOnlyMonitor implements Monitor {
  readonly observedKinds: number;

  constructor(readonly monitor: Monitor, readonly scriptedPeers: readonly NodeId[]) {
    this.observedKinds = selectKinds(monitor);
  }

  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (this.scriptedPeers.includes(moment.node)) return;
    return this.monitor.observe(moment, observation);
  }

  finish(): Violation | undefined {
    return this.monitor.finish?.();
  }

  hasJudged(): boolean | undefined {
    return this.monitor.hasJudged?.();
  }

  describeProgress(): Progress | undefined {
    return this.monitor.describeProgress?.();
  }
}
