import { withStandIns } from "../with_stand_ins.ts";
import { createRaftNode } from "./create_raft_node.ts";
import { RaftClients } from "./raft_clients.ts";
import type { RaftProgressOptions } from "./raft_progress.ts";
import { raftProgress } from "./raft_progress.ts";
import { RAFT_TIMING } from "./raft_timing.ts";
import type { PlannedCommand } from "../schedulers/walk.ts";
import type { Scenario } from "../suite.ts";
import type { Data, Monitor, NodeId, Progress } from "../types.ts";
import type { Random } from "../world/random.ts";
import { ScriptedPeer } from "../world/scripted_peer.ts";

/**
 * Time from the end of all faults to the last commands. The cluster must have recovered by then:
 * see `raftProgress`.
 */
export const RECOVERY_MS = RAFT_TIMING.progressMsMax;
/** Time within which a command must be done once the cluster has recovered. */
export const DONE_WITHIN_MS = 3_000;

/** Creates the progress monitor for the nodes that run the program. */
export function watchProgress(
  nodes: readonly NodeId[],
  aspect: RaftProgressOptions["aspect"],
  down: readonly NodeId[] = [],
): Monitor {
  return raftProgress({
    nodes,
    down,
    aspect,
    afterMs: RECOVERY_MS,
    afterWords: RAFT_TIMING.progressWords,
    withinMs: DONE_WITHIN_MS,
    createClients: describeRaftProgress(nodes).createClients,
  });
}

/** Returns the end of a run in which these nodes must apply new commands: see `Progress`. */
export function describeRaftProgress(
  nodes: readonly NodeId[],
  createBody = (number: number): Data => `book seat ${number}A`,
): Progress {
  return {
    recoveryMs: RECOVERY_MS,
    commandMs: DONE_WITHIN_MS,
    createClients: ({ random }) => new RaftClients({ nodes, random, createBody }),
  };
}

/** Creates a cluster of `count` nodes that all run the learner's program. */
export function cluster(count: number): Scenario {
  return {
    nodes: Array.from({ length: count }, (_, index) => `n${index + 1}`),
    spawn: createRaftNode,
    stepsMax: 700,
  };
}

/**
 * A cluster in which only n1 runs the learner's program. The other nodes are scripted: see
 * `ScriptedPeer`.
 */
export const singleNodeWithScriptedPeers: Scenario = withStandIns(
  { ...cluster(3), stepsMax: 100 },
  (id) => id !== "n1",
  (context) => new ScriptedPeer(context),
);

/** Creates a cluster in which only the first `aliveCount` nodes ever start. */
export function clusterWithDeadNodes(count: number, aliveCount: number): Scenario {
  const scenario = cluster(count);
  const deadNodes = scenario.nodes.slice(aliveCount);
  return withStandIns(scenario, deadNodes, (context) => new ScriptedPeer(context));
}

/** Generates `count` distinct commands, sent to random nodes at random times. */
export function randomCommands(count: number, untilMs: number) {
  return (random: Random): PlannedCommand[] =>
    Array.from({ length: count }, (_, index) => ({
      atMs: random.between(0, untilMs),
      command: createCommand(index + 1),
    }));
}

function createCommand(number: number): PlannedCommand["command"] {
  return { id: `c${number}`, client: "client", body: `put ${number}` as never };
}
