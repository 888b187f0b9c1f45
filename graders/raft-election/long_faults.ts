// hidden: truthlab-hidden-7f3a
/**
 * Plans in which the same thing goes wrong for a long time. A program may build something up
 * meanwhile, such as a growing timeout, so it must then do its usual work as promptly as ever.
 */
import type { Plan, ScenarioScript } from "@/engine/mod.ts";
import { passSeconds } from "@/engine/raft/mod.ts";
import { cluster } from "@/exercises/raft-election/cluster.ts";
import {
  createHeartbeat,
  createPlan,
  POWER_CUT_N1,
  scriptHeartbeat,
  scriptMessage,
  scriptRepeatedMessage,
  scriptVoteRequest,
  scriptVotes,
  scriptWinningVotes,
  START_ELECTION,
  WAIT_FOR_ELECTION,
} from "@/exercises/raft-election/peer_steps.ts";

/** Longer than a candidate may wait before it tries again. */
const WAIT_FOR_RETRY = "settle 1000ms";

/** In terms that no setback has reached, n1 follows, stands, leads, is deposed, votes and follows. */
const USUAL_WORK_SCRIPT = [
  scriptHeartbeat("n2", 9_998),
  WAIT_FOR_ELECTION,
  START_ELECTION,
  scriptWinningVotes("n2"),
  "settle 400ms",
  scriptMessage("n2", { type: "AppendEntriesReply", term: 20_000, success: false }),
  WAIT_FOR_RETRY,
  // n1 may have appended entries of its own as a leader.
  scriptVoteRequest("n2", 30_000, [1, 29_999]),
  scriptRepeatedMessage("n2", createHeartbeat("n2", 30_000)),
  WAIT_FOR_RETRY,
].join("\n");

const SETBACK_COUNT = 20;

/** Creates a plan in which each election of n1 ends in a setback, which gets a much later term. */
function createSetbackPlan(name: string, scriptSetback: (term: number) => ScenarioScript): Plan {
  const setbacks = Array.from(
    { length: SETBACK_COUNT },
    (_, turn) => `${WAIT_FOR_ELECTION}\n${scriptSetback(100 * (turn + 1))}`,
  );
  return createPlan(
    `${name}, again and again`,
    cluster(3, { programs: 1 }),
    ...setbacks,
    USUAL_WORK_SCRIPT,
  );
}

/**
 * Plans in which n1 leads only once. In the others it may step down at any time, since it has led
 * before without ever getting an answer.
 */
export const LATE_LEADER_PLANS: readonly Plan[] = [
  createPlan("terms in the thousands", cluster(3, { programs: 1 }), USUAL_WORK_SCRIPT),
  createSetbackPlan("a candidate is refused", () => scriptVotes("n2 n3", false)),
  createSetbackPlan("a candidate loses power", () => POWER_CUT_N1),
  createSetbackPlan(
    "a rival gets the vote and falls silent",
    (term) => scriptVoteRequest("n3", term),
  ),
];

export const LONG_FAULT_PLANS: readonly Plan[] = [
  ...LATE_LEADER_PLANS,
  createSetbackPlan(
    "a new leader is deposed",
    (term) => `${scriptVotes("n2")}\nsettle 60ms\n${scriptHeartbeat("n3", term)}`,
  ),
  createPlan(
    "nobody speaks for two minutes",
    cluster(2, { programs: 1 }),
    passSeconds("settle", 120),
    START_ELECTION,
    scriptWinningVotes("n2"),
    "settle 400ms",
    USUAL_WORK_SCRIPT,
  ),
  createPlan(
    "a leader hears nothing for twenty seconds",
    cluster(2, { programs: 1 }),
    WAIT_FOR_ELECTION,
    scriptWinningVotes("n2"),
    passSeconds("settle", 20),
    USUAL_WORK_SCRIPT,
  ),
];
