// hidden: truthlab-hidden-7f3a
import type { Context, Node, NodeId } from "@/engine/mod.ts";
import { RAFT_TIMING } from "@/engine/raft/mod.ts";
import { cluster, type ElectionScenario, readMessage } from "@/exercises/raft-election/cluster.ts";
import { Dialect } from "@/exercises/raft-election/dialect.ts";
import { ElectionPeer } from "@/exercises/raft-election/election_peer.ts";
import type { SpawnNode } from "@/exercises/raft-election/stand_in.ts";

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
  return {
    ...scenario,
    answersPreVotes: true,
    spawn: (context, program) =>
      context.id === "n1"
        ? scenario.spawn(context, program)
        : new PreVotePeer(context, (limited) => spawn(limited, program)),
  };
}

/**
 * A scripted peer that lets the learner's program answer the message types that the program has
 * added. The program gets no other messages, and its timers never fire.
 */
export class PreVotePeer extends ElectionPeer {
  readonly #start: () => Node;
  #node: Node | undefined;

  constructor(context: Context, spawn: SpawnNode, dialect = new Dialect(context, spawn)) {
    super(context, dialect);
    this.#start = () => startLimitedNode(context, spawn);
  }

  override onMessage(from: NodeId, message: unknown): void {
    if (readMessage(message) !== undefined) return super.onMessage(from, message);
    if (from !== "n1") return;
    this.#node ??= this.#start();
    this.#node.onMessage?.(from, message as never);
  }
}

function startLimitedNode(context: Context, spawn: SpawnNode): Node {
  // A node that has just started may refuse pre-votes, so its clock skips that time.
  let skippedMs = 0;
  const node = spawn(Object.freeze({
    ...context,
    now: () => context.now() + skippedMs,
    setTimer: () => {},
    send(to: NodeId, message: unknown) {
      if (to === "n1" && readMessage(message) === undefined) context.send(to, message);
    },
  }));
  node.onStart?.();
  skippedMs = RAFT_TIMING.electionMsMax;
  return node;
}
