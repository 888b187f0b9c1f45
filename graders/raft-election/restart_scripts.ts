// hidden: truthlab-hidden-7f3a
import type { Plan, ScenarioScript } from "@/engine/mod.ts";
import { crashInHandler } from "@/engine/raft/mod.ts";
import { cluster } from "@/exercises/raft-election/cluster.ts";
import {
  CRASH_N1,
  createPlan,
  LEAD_FIRST,
  POWER_CUT_N1,
  scriptHeartbeat,
  scriptMessage,
  scriptVoteRequest,
  WAIT_FOR_ELECTION,
} from "@/exercises/raft-election/peer_steps.ts";

type TermScript = (term: number) => ScenarioScript;

const nodeWithLogScenario = cluster(3, { programs: 1, logs: [[1]] });

const askN1 = (candidate: string, term: number) => scriptVoteRequest(candidate, term, [1, 1]);
const leadN1 = (term: number) => scriptHeartbeat("n2", term, [1, 1]);

/** The ways in which n1 can learn of a term without voting in it. */
const TERM_SOURCES: Readonly<Record<string, TermScript>> = {
  "a refused candidate": (term) => scriptVoteRequest("n3", term),
  "a heartbeat": leadN1,
  "a refused vote": (term) =>
    scriptMessage("n3", { type: "RequestVoteReply", term, voteGranted: false }),
  "an answer to a heartbeat": (term) =>
    scriptMessage("n3", { type: "AppendEntriesReply", term, success: false }),
};

/**
 * The ways in which n1 then shows its term, with or without a vote. After a crash, it may load
 * writes that are still not synced.
 */
const ANSWERS: readonly TermScript[] = [
  (term) => askN1("n2", term),
  leadN1,
  (term) => `${CRASH_N1}\n${askN1("n2", term)}`,
  (term) => `${CRASH_N1}\n${leadN1(term)}`,
];

/**
 * Plans in which n1 learns of a term, answers in it, and loses power. It must still know the term
 * and its vote. Each term has one more digit than the one before it.
 */
const POWER_FAILURE_PLANS: readonly Plan[] = Object.entries(TERM_SOURCES).map(([name, learn]) =>
  createPlan(
    `a term from ${name}, and the power fails`,
    nodeWithLogScenario,
    name === "an answer to a heartbeat" ? LEAD_FIRST : WAIT_FOR_ELECTION,
    ...ANSWERS.flatMap((answer, index) => {
      const term = 10 ** (index + 1);
      const before = [askN1("n3", term - 1), learn(term), answer(term)];
      const after = [askN1("n3", term - 1), askN1("n3", term)];
      // A node may ignore the first requests after its start.
      return [...before, POWER_CUT_N1, ...after, WAIT_FOR_ELECTION, askN1("n3", term)];
    }),
  )
);

/** Enough for a vote that is written piece by piece. */
const VOTE_EFFECTS_MAX = 6;

/**
 * Plans in which n1 crashes while it votes, and keeps the disk's cache. It must still know its vote
 * of the term before. If it repeats the new vote, that must survive a power failure.
 */
const TORN_VOTE_PLANS = Array.from({ length: VOTE_EFFECTS_MAX }, (_, index) =>
  createPlan(
    `a crash after effect ${index + 1} of a vote`,
    { ...nodeWithLogScenario, faults: { tornKeepsCache: true } },
    WAIT_FOR_ELECTION,
    askN1("n2", 50),
    crashInHandler(askN1("n3", 51), index + 1),
    askN1("n3", 50),
    askN1("n3", 51),
    POWER_CUT_N1,
    askN1("n2", 50),
    askN1("n2", 51),
  ));

/** n1 votes, and then crashes at each point of its restart. It must still know its vote. */
const TORN_RESTART_PLAN = createPlan(
  "a vote, and crashes during the restart",
  nodeWithLogScenario,
  WAIT_FOR_ELECTION,
  askN1("n2", 50),
  "crash n1",
  ...Array.from({ length: VOTE_EFFECTS_MAX }, (_, index) => `restart n1, crash after ${index + 1}`),
  "restart n1",
  askN1("n3", 50),
  WAIT_FOR_ELECTION,
  askN1("n3", 50),
);

/** Like `TORN_VOTE_PLANS`, for a node that votes a moment later, when a timer fires. */
const TORN_LATE_VOTE_PLANS = Array.from({ length: VOTE_EFFECTS_MAX }, (_, index) =>
  createPlan(
    `a crash after effect ${index + 1} of the timer that follows a request`,
    nodeWithLogScenario,
    WAIT_FOR_ELECTION,
    askN1("n2", 50),
    askN1("n3", 51).replace(/await .*/, `timeout n1, crash after ${index + 1}?\nrestart n1?`),
    askN1("n3", 50),
  ));

/** n1 votes while it may still be writing the term. That older write must not replace the vote. */
const OVERTAKEN_WRITE_PLAN = createPlan(
  "a vote right after a new term, and the power fails later",
  nodeWithLogScenario,
  WAIT_FOR_ELECTION,
  scriptVoteRequest("n3", 50),
  askN1("n2", 50),
  "run 140ms",
  POWER_CUT_N1,
  askN1("n3", 50),
);

export const RESTART_PLANS: readonly Plan[] = [
  ...POWER_FAILURE_PLANS,
  ...TORN_VOTE_PLANS,
  TORN_RESTART_PLAN,
  ...TORN_LATE_VOTE_PLANS,
  OVERTAKEN_WRITE_PLAN,
];
