import { withStandIns } from "../with_stand_ins.ts";
import { createRaftNode } from "./create_raft_node.ts";
import type { RaftProgressOptions } from "./raft_progress.ts";
import { raftProgress } from "./raft_progress.ts";
import { RAFT_TIMING } from "./raft_timing.ts";
import type { PlannedCommand } from "../schedulers/walk.ts";
import type { Scenario } from "../suite.ts";
import type { Monitor, NodeId } from "../types.ts";
import type { Random } from "../world/random.ts";
import { ScriptedPeer } from "../world/scripted_peer.ts";

/**
 * Time from the end of all faults to the last commands. The cluster must have recovered by then:
 * see `raftProgress`.
 */
export const RECOVERY_MS = RAFT_TIMING.progressMsMax;
/** Time within which a command must be done once the cluster has recovered. */
export const DONE_WITHIN_MS = 3_000;

/** Creates the progress monitor for runs that end with `commandsAfterRecovery`. */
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
  });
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

/** Returns one command for each node, long after all faults have ended. */
export function commandsAfterRecovery(nodes: readonly string[]): PlannedCommand[] {
  return nodes.map((node, index) => ({
    atMs: RECOVERY_MS,
    isAfterHealing: true,
    node,
    command: createCommand(101 + index),
  }));
}

/**
 * Returns the last lines of a script, in which the cluster recovers and every node gets a command.
 */
export function recoveryScript(nodes: readonly string[]): string {
  const commandLines = nodes.map((node, index) => `command ${node} "book seat ${index + 1}A"\n`)
    .join("");
  return `settle ${RECOVERY_MS}ms\n${commandLines}settle ${DONE_WITHIN_MS}ms\n`;
}

/**
 * Returns the scenario with a recovery phase: all faults end, and then every node gets a command.
 * Replaces the scenario's own commands with 15 random ones.
 */
export function withRecoveryPhase(scenario: Scenario): Scenario {
  return {
    ...scenario,
    stepsMax: 400,
    settleMs: RECOVERY_MS + DONE_WITHIN_MS,
    commands: (random) => [
      ...randomCommands(15, 1_500)(random),
      ...commandsAfterRecovery(scenario.nodes),
    ],
  };
}

function createCommand(number: number): PlannedCommand["command"] {
  return { id: `c${number}`, client: "client", body: `put ${number}` as never };
}
