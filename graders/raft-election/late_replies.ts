// hidden: truthlab-hidden-7f3a
/**
 * Replies of term 9 reach n1 in term 10, in each role, and then its peers fall silent. The replies
 * must neither count nor stop a timer. As text, their term is the higher one. And after a restart,
 * they carry the same ids as the new requests of a program that counts from 0 again.
 */
import type { Plan, ScenarioScript } from "@/engine/mod.ts";
import { cluster } from "@/exercises/raft-election/cluster.ts";
import {
  createPlan,
  POWER_CUT_N1,
  scriptHeartbeat,
  scriptMessage,
  scriptVotes,
  scriptWinningVotes,
  START_ELECTION,
} from "@/exercises/raft-election/peer_steps.ts";

/** Longer than a node in any role may stay quiet. */
export const SILENCE = "settle 1000ms";

const STAND_IN_TERM_9 = `${scriptHeartbeat("n3", 8)}\n${START_ELECTION}`;

/** By role: the lines that follow the start of the election for term 10. */
const ROLES: Readonly<Record<string, ScenarioScript>> = {
  candidate: "",
  leader: scriptWinningVotes("n2"),
  follower: `${scriptHeartbeat("n2", 10)}\n${scriptVotes("n3", false)}`,
};

const scriptAnswer = (node: string): ScenarioScript =>
  scriptMessage(node, { type: "AppendEntriesReply", term: 8, success: true });

export const LATE_REPLY_PLANS: readonly Plan[] = Object.entries(ROLES).flatMap(([role, lines]) => [
  planLateVotes(`late votes for a ${role}`, [START_ELECTION, lines], true),
  planLateVotes(`late refusals for a ${role}`, [START_ELECTION, lines], false),
  planLateVotes(`late votes for a restarted ${role}`, [POWER_CUT_N1, START_ELECTION, lines], true),
  // A leader learns of a later term before it stands again, so these answers are of term 8.
  createPlan(
    `late answers to heartbeats for a ${role}`,
    cluster(3, { programs: 1 }),
    scriptHeartbeat("n3", 7),
    START_ELECTION,
    scriptWinningVotes("n2"),
    "run 60ms",
    scriptHeartbeat("n3", 9),
    START_ELECTION,
    lines,
    scriptAnswer("n2"),
    scriptAnswer("n3"),
    SILENCE,
  ),
]);

function planLateVotes(name: string, between: readonly ScenarioScript[], isGranted: boolean): Plan {
  const votes = scriptVotes("n2 n3", isGranted, 1);
  return createPlan(name, cluster(3, { programs: 1 }), STAND_IN_TERM_9, ...between, votes, SILENCE);
}
