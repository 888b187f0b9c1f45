// hidden: truthlab-hidden-7f3a
import { type NodeId, withStandIns } from "@/engine/mod.ts";
import { cluster, type ElectionScenario, readMessage } from "@/exercises/raft-election/cluster.ts";
import { Dialect } from "@/exercises/raft-election/dialect.ts";
import { ElectionPeer } from "@/exercises/raft-election/election_peer.ts";

export interface PreVoteScenario extends ElectionScenario {
  readonly answersPreVotes?: boolean;
}

/**
 * Creates a cluster in which n1 runs the learner's program, and its scripted peers answer
 * pre-votes. Without answers, a program with pre-votes would never become a candidate.
 */
export function preVoteCluster(count: number, log: readonly number[] = []): PreVoteScenario {
  const scenario = cluster(count, { programs: 1, logs: [log] });
  const { spawn } = cluster(count);
  return withStandIns(
    { ...scenario, answersPreVotes: true },
    scenario.scriptedPeers,
    (context, program) => new PreVotePeer(context, new Dialect(context, { program, spawn })),
  );
}

/** A scripted peer that lets the learner's program answer the message types that it has added. */
export class PreVotePeer extends ElectionPeer {
  override onMessage(from: NodeId, message: unknown): void {
    if (readMessage(message) === undefined) this.answer(from, message);
    else super.onMessage(from, message);
  }
}
