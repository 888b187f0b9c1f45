// hidden: truthlab-hidden-7f3a
/** The engine's lines for a leader, with a proof that the node really leads by then. */
import * as raft from "@/engine/raft/mod.ts";
import { expectLeader } from "@/exercises/raft-election/peer_steps.ts";

export function heartbeat(leader: string, followers: string): string {
  return withProof(leader, raft.heartbeat(leader, followers));
}

export function replicate(leader: string, followers: string, body: string): string {
  return withProof(leader, raft.replicate(leader, followers, body));
}

/**
 * Returns script lines in which a node whose log is behind asks for a vote, and is refused. If a wrong
 * program lets it win, it replicates a command.
 */
export function electInVain(candidate: string, voter: string, body: string): string {
  return raft.electIfAllowed(candidate, voter) + raft.replicate(candidate, voter, body);
}

/** Adds the proof after the line in which the leader's timer fires. */
function withProof(leader: string, lines: string): string {
  return lines.replace(/^urge .*\n/m, (line) => line + expectLeader(leader));
}
