// hidden: truthlab-hidden-7f3a
import type { Plan, ScenarioScript } from "@/engine/mod.ts";
import { cluster } from "@/exercises/raft-election/cluster.ts";
import {
  CRASH_N1,
  createHeartbeat,
  createPlan,
  LEAD_FIRST,
  POWER_CUT_N1,
  scriptHeartbeat,
  scriptInstruction,
  scriptMessage,
  scriptRepeatedMessage,
  scriptVoteRequest,
  scriptVotes,
  scriptWinningVotes,
  START_ELECTION,
  WAIT_FOR_ELECTION,
  WAIT_FOR_PAPER_TIMEOUT,
} from "@/exercises/raft-election/peer_steps.ts";

const oneNodeScenario = cluster(3, { programs: 1 });
/** n1's log ends with entry 3 of term 2. */
const nodeWithLogScenario = cluster(3, { programs: 1, logs: [[1, 1, 2]] });
/**
 * n1's log has ten entries of term 9. A program that compares numbers as strings takes "9" to be
 * greater than "10".
 */
const nodeWithLongLogScenario = cluster(3, { programs: 1, logs: [Array(10).fill(9)] });

/** A voter gets all kinds of vote requests, and replies from earlier elections. */
export const VOTER_PLANS: readonly Plan[] = [
  createPlan(
    "two candidates ask in one term",
    oneNodeScenario,
    scriptVoteRequest("n2", 5),
    scriptVoteRequest("n3", 5),
    scriptVoteRequest("n2", 5),
    WAIT_FOR_ELECTION,
    scriptVoteRequest("n2", 50),
    scriptVoteRequest("n3", 50),
    scriptVoteRequest("n2", 50),
    scriptVoteRequest("n3", 40),
    "settle 200ms",
  ),
  createPlan(
    "a candidate of term ten, and then one of term nine",
    oneNodeScenario,
    scriptVoteRequest("n2", 10),
    scriptVoteRequest("n3", 10),
    scriptVoteRequest("n3", 9),
    WAIT_FOR_ELECTION,
  ),
  createPlan(
    "a refused candidate of term ten, and a better one of term nine",
    nodeWithLogScenario,
    scriptVoteRequest("n2", 10),
    scriptVoteRequest("n3", 9, [3, 2]),
  ),
  createPlan(
    "a leader's heartbeats leave the vote alone",
    oneNodeScenario,
    scriptVoteRequest("n2", 5),
    scriptHeartbeat("n2", 5),
    scriptHeartbeat("n2", 5),
    scriptVoteRequest("n3", 5),
  ),
  createPlan(
    "a voter becomes a candidate, and is asked again",
    oneNodeScenario,
    WAIT_FOR_ELECTION,
    scriptVoteRequest("n2", 50),
    START_ELECTION,
    scriptInstruction("n2", { compete: true }),
  ),
  createPlan(
    "candidates with good and with bad logs",
    nodeWithLogScenario,
    WAIT_FOR_ELECTION,
    scriptVoteRequest("n2", 51, [2, 2]),
    scriptVoteRequest("n3", 52, [3, 2]),
    scriptVoteRequest("n2", 53, [9, 1]),
    scriptVoteRequest("n3", 54, [1, 3]),
    scriptVoteRequest("n2", 55, [4, 2]),
    scriptVoteRequest("n3", 56, [3, 1]),
    scriptVoteRequest("n2", 57, [0, 0]),
    "settle 200ms",
  ),
  createPlan(
    "a candidate with nine entries, and one with eleven",
    nodeWithLongLogScenario,
    WAIT_FOR_ELECTION,
    scriptVoteRequest("n2", 51, [9, 9]),
    scriptVoteRequest("n3", 52, [11, 9]),
    scriptVoteRequest("n2", 53, [1, 10]),
    scriptVoteRequest("n3", 54, [99, 8]),
    "settle 200ms",
  ),
  createPlan(
    "candidates whose last entries have terms around a thousand",
    cluster(3, { programs: 1, logs: [[999, 1_000]] }),
    WAIT_FOR_ELECTION,
    scriptVoteRequest("n2", 2_001, [3, 999]),
    scriptVoteRequest("n3", 2_002, [2, 1_000]),
    scriptVoteRequest("n2", 2_002, [2, 1_000]),
    scriptVoteRequest("n2", 2_003, [1, 1_000]),
    scriptVoteRequest("n3", 2_003, [3, 1_000]),
  ),
  createPlan(
    "a refused candidate, and a better one of the same term",
    nodeWithLogScenario,
    WAIT_FOR_ELECTION,
    scriptVoteRequest("n2", 50, [5_000_000, 1]),
    scriptVoteRequest("n3", 50, [3, 2]),
  ),
  createPlan(
    "higher terms in heartbeats",
    oneNodeScenario,
    scriptHeartbeat("n2", 7),
    scriptHeartbeat("n3", 1),
    "settle 30ms",
    scriptVoteRequest("n3", 6),
    scriptHeartbeat("n3", 6),
    scriptVoteRequest("n3", 7),
  ),
  createPlan(
    "higher terms in answers",
    oneNodeScenario,
    LEAD_FIRST,
    scriptHeartbeat("n3", 5),
    scriptMessage("n2", { type: "AppendEntriesReply", term: 9, success: false }),
    "settle 30ms",
    scriptVoteRequest("n3", 8),
    // n2 has already answered the request for its vote.
    scriptMessage("n3", { type: "RequestVoteReply", term: 12, voteGranted: false }),
    "settle 30ms",
    scriptVoteRequest("n2", 11),
    scriptHeartbeat("n2", 10),
    WAIT_FOR_ELECTION,
  ),
  createPlan(
    "a crash after the vote",
    oneNodeScenario,
    scriptVoteRequest("n2", 5),
    POWER_CUT_N1,
    scriptVoteRequest("n3", 5),
    scriptVoteRequest("n3", 4),
    scriptVoteRequest("n2", 6),
    CRASH_N1,
    scriptVoteRequest("n3", 6),
    scriptVoteRequest("n3", 5),
  ),
  createPlan(
    "a crash after a refusal",
    nodeWithLogScenario,
    WAIT_FOR_ELECTION,
    scriptVoteRequest("n2", 50, [0, 0]),
    POWER_CUT_N1,
    WAIT_FOR_ELECTION,
  ),
  createPlan(
    "a crash after a heartbeat",
    oneNodeScenario,
    scriptHeartbeat("n2", 9),
    POWER_CUT_N1,
    scriptVoteRequest("n3", 8),
    scriptHeartbeat("n3", 8),
    WAIT_FOR_ELECTION,
  ),
  createPlan(
    "a crash between two votes",
    oneNodeScenario,
    WAIT_FOR_ELECTION,
    scriptVoteRequest("n2", 50),
    POWER_CUT_N1,
    scriptVoteRequest("n3", 50),
    WAIT_FOR_ELECTION,
    scriptVoteRequest("n3", 60),
    POWER_CUT_N1,
    scriptVoteRequest("n2", 60),
  ),
  createPlan(
    "two crashes after the vote",
    oneNodeScenario,
    scriptVoteRequest("n2", 5),
    POWER_CUT_N1,
    POWER_CUT_N1,
    scriptVoteRequest("n3", 5),
    scriptVoteRequest("n3", 4),
  ),
  // This plan comes after the other plans with a crash. Learners see the name of the first plan
  // that fails, and this name would mislead those who only forget to sync.
  createPlan(
    "a term that needs more than 16 bits",
    oneNodeScenario,
    scriptVoteRequest("n2", 70_000),
    WAIT_FOR_ELECTION,
    scriptVoteRequest("n3", 70_000),
    POWER_CUT_N1,
    scriptVoteRequest("n3", 60_000),
  ),
];

/**
 * Plans in which a node must start elections in time. Only messages of a current leader may delay
 * them.
 */
export const TIMER_PLANS: readonly Plan[] = [
  createPlan("nobody speaks", oneNodeScenario, "settle 1500ms"),
  createPlan("nobody speaks after a crash", oneNodeScenario, CRASH_N1, "settle 1500ms"),
  createPlan(
    "a refused candidate asks again and again",
    oneNodeScenario,
    scriptVoteRequest("n2", 5),
    scriptRepeatedMessage("n3", {
      type: "RequestVote",
      term: 5,
      candidateId: "n3",
      lastLogIndex: 0,
      lastLogTerm: 0,
    }),
    "settle 1500ms",
  ),
  createPlan(
    "a candidate with a bad log asks again and again",
    nodeWithLogScenario,
    scriptVoteRequest("n2", 5, [0, 0]),
    scriptRepeatedMessage("n3", {
      type: "RequestVote",
      term: 5,
      candidateId: "n3",
      lastLogIndex: 0,
      lastLogTerm: 0,
    }),
    "settle 1500ms",
  ),
  createPlan(
    "a leader of an old term does not give up",
    oneNodeScenario,
    scriptHeartbeat("n3", 2),
    scriptRepeatedMessage("n2", createHeartbeat("n2", 1)),
    "settle 1500ms",
  ),
  createPlan(
    "answers of an old term keep coming",
    oneNodeScenario,
    LEAD_FIRST,
    scriptHeartbeat("n3", 9),
    scriptRepeatedMessage("n3", { type: "RequestVoteReply", term: 3, voteGranted: false }),
    scriptRepeatedMessage("n2", { type: "AppendEntriesReply", term: 1, success: true }),
    "settle 1500ms",
  ),
  createPlan(
    "a leader is heard from every 100 ms",
    oneNodeScenario,
    scriptRepeatedMessage("n2", createHeartbeat("n2", 1)),
    "settle 2000ms",
  ),
  createPlan(
    "a leader is heard from after an election that was lost",
    oneNodeScenario,
    WAIT_FOR_ELECTION,
    scriptRepeatedMessage("n2", createHeartbeat("n2", 50)),
    "settle 2000ms",
  ),
  createPlan(
    "another candidate of the same term won",
    oneNodeScenario,
    WAIT_FOR_ELECTION,
    scriptInstruction("n2", { lead: true }),
    "settle 2000ms",
  ),
  createPlan(
    "a leader is deposed by one who cannot win",
    cluster(3, { programs: 1, logs: [[1, 1, 2]] }),
    WAIT_FOR_ELECTION,
    scriptWinningVotes("n2"),
    "settle 100ms",
    scriptVoteRequest("n3", 60),
    "settle 1500ms",
  ),
  createPlan(
    "a leader hears from a leader of an old term",
    oneNodeScenario,
    scriptVoteRequest("n2", 50),
    WAIT_FOR_ELECTION,
    scriptWinningVotes("n2"),
    "settle 60ms",
    scriptHeartbeat("n3", 7),
    "settle 1500ms",
  ),
  ...[
    { type: "AppendEntriesReply", term: 60, success: false },
    { type: "RequestVoteReply", term: 60, voteGranted: false },
    { type: "RequestVote", term: 60, candidateId: "n3", lastLogIndex: 0, lastLogTerm: 0 },
    createHeartbeat("n3", 60, [1, 1]),
  ].map((message) =>
    createPlan(
      `a leader is deposed by one ${message.type}, and then nobody speaks`,
      cluster(3, { programs: 1, logs: [[1]] }),
      WAIT_FOR_ELECTION,
      scriptVotes("n2"),
      // The first vote may come between two elections.
      WAIT_FOR_PAPER_TIMEOUT,
      scriptVotes("n2"),
      WAIT_FOR_PAPER_TIMEOUT,
      scriptMessage("n3", message),
      "settle 1500ms",
    )
  ),
  ...Object.entries({
    wins: scriptWinningVotes("n2"),
    loses: scriptInstruction("n2", { lead: true }),
    "loses power": POWER_CUT_N1,
  })
    .map((
      [outcome, script],
    ) =>
      createPlan(
        `a candidate ${outcome}, and a rival of its term keeps asking`,
        oneNodeScenario,
        WAIT_FOR_ELECTION,
        script,
        scriptInstruction("n3", { compete: true }),
        "settle 5000ms",
      )
    ),
  createPlan("the only peer is silent", cluster(2, { programs: 1 }), "settle 9000ms"),
  createPlan(
    "a leader with a longer log is heard from every 100 ms",
    oneNodeScenario,
    scriptRepeatedMessage("n2", { ...createHeartbeat("n2", 2), prevLogIndex: 5, prevLogTerm: 1 }),
    "settle 2000ms",
  ),
  // Each silence shows one more of the node's random timeouts.
  createPlan(
    "one leader after the other falls silent",
    oneNodeScenario,
    ...Array.from(
      { length: 30 },
      (_, turn) => `${scriptHeartbeat("n2", 50 * (turn + 1))}\n${WAIT_FOR_ELECTION}`,
    ),
  ),
];

/** Plans in which a candidate gets votes: too few, too late, duplicated, or just enough. */
export const CANDIDATE_PLANS: readonly Plan[] = [
  createMajorityPlans,
  createLateVotePlans,
  createLeaderPlans,
].flatMap((createPlans) => [
  ...createPlans("at once", START_ELECTION),
  ...createPlans("soon", `${START_ELECTION}\nsettle 100ms`),
  ...createPlans("late", WAIT_FOR_ELECTION),
]);

/** Creates plans that test how many votes are a majority. */
function createMajorityPlans(when: string, wait: ScenarioScript): Plan[] {
  return [
    createPlan(
      `no vote of one other (${when})`,
      cluster(2, { programs: 1 }),
      wait,
      scriptVotes("n2", false),
    ),
    createPlan(
      `one vote of two others (${when})`,
      oneNodeScenario,
      wait,
      scriptWinningVotes("n2"),
      "settle 300ms",
    ),
    createPlan(
      `two refusals (${when})`,
      oneNodeScenario,
      wait,
      scriptVotes("n2 n3", false),
      "settle 100ms",
    ),
    createPlan(
      `one vote of three others (${when})`,
      cluster(4, { programs: 1 }),
      wait,
      scriptVotes("n2"),
    ),
    createPlan(
      `two votes of three others (${when})`,
      cluster(4, { programs: 1 }),
      wait,
      scriptWinningVotes("n2 n3"),
      "settle 300ms",
    ),
    createPlan(
      `one vote of four others, which comes twice (${when})`,
      cluster(5, { programs: 1 }),
      wait,
      scriptVotes("n2 n2 n2"),
      scriptVotes("n3", false),
    ),
    createPlan(
      `two votes of five others (${when})`,
      cluster(6, { programs: 1 }),
      wait,
      scriptVotes("n2 n3"),
    ),
    createPlan(
      `two votes of six others (${when})`,
      cluster(7, { programs: 1 }),
      wait,
      scriptVotes("n2 n3"),
    ),
    createPlan(
      `three votes of six others (${when})`,
      cluster(7, { programs: 1 }),
      wait,
      scriptWinningVotes("n2 n3 n4"),
      "settle 300ms",
    ),
  ];
}

/**
 * Creates plans in which votes arrive when the node is no longer a candidate, or is one in a later
 * term.
 */
function createLateVotePlans(when: string, wait: ScenarioScript): Plan[] {
  return [
    createPlan(
      `votes of the election before (${when})`,
      cluster(5, { programs: 1 }),
      wait,
      scriptVotes("n2 n3 n4", true, 1),
      wait,
      scriptVotes("n2", true),
      scriptVotes("n3 n4", true, 1),
    ),
    // If the program has pre-votes, n2 grants one. It must not be counted together with n3's vote.
    createPlan(
      `a late vote, after a timeout that only one peer has heard of (${when})`,
      cluster(5, { programs: 1 }),
      wait,
      "cut n1 > n3 n4 n5",
      "run 700ms",
      scriptVotes("n3"),
      "run 100ms",
    ),
    createPlan(
      `votes for one who follows a leader by now (${when})`,
      oneNodeScenario,
      wait,
      scriptHeartbeat("n2", 50),
      scriptVotes("n3"),
      scriptVotes("n2"),
      "settle 100ms",
    ),
    createPlan(
      `votes for one who has voted for another since (${when})`,
      oneNodeScenario,
      wait,
      scriptVoteRequest("n2", 50),
      scriptVotes("n3"),
      "settle 100ms",
    ),
    // A node that counts a moment later may find the vote still in its queue.
    createPlan(
      `a vote, and right after it a candidate of a later term (${when})`,
      oneNodeScenario,
      wait,
      scriptVotes("n3"),
      scriptVoteRequest("n2", 50),
    ),
    createPlan(
      `votes for one who has crashed since (${when})`,
      oneNodeScenario,
      wait,
      POWER_CUT_N1,
      scriptVotes("n2 n3"),
      "settle 100ms",
    ),
  ];
}

/**
 * Creates plans in which a leader receives late votes, and messages of other leaders and
 * candidates.
 */
function createLeaderPlans(when: string, wait: ScenarioScript): Plan[] {
  // A leader without answers may send more and more retries, which look like a second timer.
  const scriptFollowers = (...nodes: readonly string[]): ScenarioScript =>
    nodes.map((node) => scriptInstruction(node, { follow: true })).join("\n");
  return [
    createPlan(
      `one vote of two others, and the other when it leads (${when})`,
      oneNodeScenario,
      scriptFollowers("n2", "n3"),
      wait,
      scriptWinningVotes("n2"),
      "settle 250ms",
      scriptVotes("n3"),
      "settle 250ms",
    ),
    createPlan(
      `two votes of four others, and two more when it leads (${when})`,
      cluster(5, { programs: 1 }),
      scriptFollowers("n2", "n3", "n4", "n5"),
      wait,
      scriptWinningVotes("n2 n3"),
      "settle 250ms",
      scriptVotes("n4 n5"),
      "settle 250ms",
    ),
    createPlan(
      `a leader hears of a higher term in an answer (${when})`,
      oneNodeScenario,
      wait,
      scriptWinningVotes("n2"),
      "settle 100ms",
      scriptMessage("n3", { type: "AppendEntriesReply", term: 60, success: false }),
      "settle 300ms",
    ),
    createPlan(
      `a leader hears of a higher term in a refused vote (${when})`,
      oneNodeScenario,
      wait,
      scriptWinningVotes("n2"),
      "settle 100ms",
      scriptMessage("n3", { type: "RequestVoteReply", term: 60, voteGranted: false }),
      "settle 300ms",
    ),
    createPlan(
      `a leader is asked for its vote in a higher term (${when})`,
      oneNodeScenario,
      wait,
      scriptWinningVotes("n2"),
      "settle 100ms",
      scriptVoteRequest("n3", 60),
      scriptVoteRequest("n2", 60),
      "settle 300ms",
    ),
    createPlan(
      `a leader hears from the leader of a higher term (${when})`,
      oneNodeScenario,
      wait,
      scriptWinningVotes("n2"),
      "settle 100ms",
      scriptHeartbeat("n3", 60),
      "settle 100ms",
    ),
  ];
}
