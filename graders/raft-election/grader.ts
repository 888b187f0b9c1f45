// hidden: truthlab-hidden-7f3a
import {
  type Data,
  type Plan,
  planPct,
  planSearch,
  planWalks,
  PROFILES,
  scriptedPlan,
  type Suite,
} from "@/engine/mod.ts";
import {
  elect,
  electIfAllowed,
  passSeconds,
  RAFT_PROPERTIES,
  RAFT_TIMING,
} from "@/engine/raft/mod.ts";
import { cluster, electionCheck, sharedProperty } from "@/exercises/raft-election/cluster.ts";
import { EXPORTS } from "@/exercises/raft-election/examples.ts";
import { CONTINUED_HEARTBEATS } from "@/exercises/raft-election/continued_heartbeats.ts";
import { OLD_TERMS_REFUSED } from "@/exercises/raft-election/old_terms_refused.ts";
import { ELECTION_PROGRESS } from "@/exercises/raft-election/election_progress.ts";
import { ELECTION_AFTER_SILENCE } from "@/exercises/raft-election/election_after_silence.ts";
import { ELECTION_RESTRICTION } from "@/exercises/raft-election/election_restriction.ts";
import { EXPECTED_VOTES } from "@/exercises/raft-election/expected_votes.ts";
import { NO_NEEDLESS_ELECTIONS } from "@/exercises/raft-election/no_needless_elections.ts";
import { WORLD } from "@/exercises/raft-election/world.ts";
import { ANSWERED_HEARTBEATS } from "@/exercises/raft-election/answered_heartbeats.ts";
import { planTermEdges } from "./batch_edges.ts";
import { LATE_REPLY_PLANS } from "./late_replies.ts";
import { ACCURATE_CLOCK_SWARM, SWARM } from "./swarms.ts";
import { RANDOM_TIMEOUTS } from "@/exercises/raft-election/random_timeouts.ts";
import { LEADER_COMPLETENESS } from "./leader_completeness.ts";
import { STABLE_LEADER } from "@/exercises/raft-election/stable_leader.ts";
import { LATE_VOTES_IGNORED } from "@/exercises/raft-election/late_votes_ignored.ts";
import { LEADERSHIP_AFTER_ELECTION } from "@/exercises/raft-election/leadership_after_election.ts";
import { LATE_LEADER_PLANS, LONG_FAULT_PLANS } from "./long_faults.ts";
import { RESTART_PLANS } from "./restart_scripts.ts";
import { CANDIDATE_PLANS, TIMER_PLANS, VOTER_PLANS } from "./scripts.ts";
import { scriptInstruction } from "@/exercises/raft-election/peer_steps.ts";
import { ACCURATE_VOTE_REQUESTS } from "./accurate_vote_requests.ts";
import { RAFT_SAFETY_RULES } from "./safety_rules.ts";

/** Time to elect a leader, followed by some time in which the leader must stay. */
const RECOVERY_SCRIPT = `settle ${RAFT_TIMING.progressMsMax + 2_000}ms`;
const RECOVERY_MS = RAFT_TIMING.progressMsMax + 1_000;

/** All messages take equally long, so nodes that choose the same timeout collide every time. */
const EQUAL_DELAYS = { faults: { delayMs: [5, 5] as const } };

// ---- Clusters without faults, and after a single one ------------------------------------------

const NO_FAULT_PLANS: readonly Plan[] = [
  scriptedPlan("one node on its own", cluster(1), RECOVERY_SCRIPT),
  scriptedPlan("two nodes in calm", cluster(2, EQUAL_DELAYS), RECOVERY_SCRIPT),
  scriptedPlan("three nodes in calm", cluster(3), RECOVERY_SCRIPT),
  scriptedPlan("four nodes in calm", cluster(4, EQUAL_DELAYS), RECOVERY_SCRIPT),
  scriptedPlan("five nodes in calm", cluster(5), RECOVERY_SCRIPT),
  scriptedPlan("seven nodes in calm", cluster(7), RECOVERY_SCRIPT),
];

/**
 * The nodes' initial logs, as lists of terms. With them, only some nodes can be elected, or only
 * with certain votes.
 */
const INITIAL_LOGS = {
  shorterButNewer: [[1, 1, 1], [2]],
  longerInOneTerm: [[1, 1], [1, 1, 1]],
  newerTermCommitted: [[1, 1, 1], [1, 2], [1, 2]],
  longerCommitted: [[1, 1], [1, 1], [1]],
  mixed: [[1, 1, 2], [1, 1, 2], [1, 1, 1, 1], [1, 1, 2], [1]],
};

/** Makes the next term one digit longer. */
const REFUSAL_IN_LATE_TERM = { type: "RequestVoteReply", term: 999, voteGranted: false };

const ONE_FAULT_PLANS: readonly Plan[] = [
  scriptedPlan(
    "all stand alone, twice",
    cluster(2, EQUAL_DELAYS),
    `partition n1 | n2\n run 700ms\n ${RECOVERY_SCRIPT}`,
  ),
  scriptedPlan(
    "three stand alone",
    cluster(3, EQUAL_DELAYS),
    `partition n1 | n2 | n3\n run 700ms\n ${RECOVERY_SCRIPT}`,
  ),
  // Programs may send additional messages, such as pre-votes. Any of them can be lost.
  ...[0, 1, 2, 3, 4].map((delivered) =>
    scriptedPlan(
      `two nodes, and message ${delivered + 1} of an election is lost`,
      cluster(2),
      `urge n1 > n2\n ${
        ["n1>n2", "n2>n1", "n1>n2", "n2>n1"].slice(0, delivered)
          .map((link) => `deliver ${link} ?\n`).join("")
      } drop n1>n2 all ?\n drop n2>n1 all ?\n ${RECOVERY_SCRIPT}`,
    )
  ),
  // A clock may be wrong by an hour until it is corrected.
  ...["-", "+"].map((sign) =>
    scriptedPlan(
      `the clocks are set ${sign === "-" ? "back" : "forward"} by an hour`,
      cluster(2),
      `run 20ms\n skew n1 ${sign}3600000ms\n skew n2 ${sign}3600000ms\n ${RECOVERY_SCRIPT}`,
    )
  ),
  // Followers that go by their clocks must not stay loyal to a leader that is gone.
  scriptedPlan(
    "the followers' clocks are set back, and the leader crashes",
    cluster(4),
    `${elect("n1", "n2", "n3", "n4")}
    run 100ms\n crash n1\n run 20ms
    ${["n2", "n3", "n4"].map((node) => `skew ${node} -3600000ms\n`).join("")} ${RECOVERY_SCRIPT}`,
  ),
  scriptedPlan(
    "the only node that can win is deposed by the other",
    cluster(2, { logs: [[1, 1, 1], [1, 1]] }),
    `run 1000ms\n partition n1 | n2\n run 1000ms\n ${RECOVERY_SCRIPT}`,
  ),
  scriptedPlan(
    "only the shorter log is up to date",
    cluster(2, { ...EQUAL_DELAYS, logs: INITIAL_LOGS.shorterButNewer }),
    RECOVERY_SCRIPT,
  ),
  scriptedPlan(
    "only the longer log is up to date",
    cluster(2, { ...EQUAL_DELAYS, logs: INITIAL_LOGS.longerInOneTerm }),
    RECOVERY_SCRIPT,
  ),
  scriptedPlan(
    "two equal logs of a thousand entries, and a shorter one",
    cluster(3, { logs: [1_000, 1_000, 999].map((length) => Array(length).fill(1)) }),
    `${electIfAllowed("n3", "n1", "n2")} ${RECOVERY_SCRIPT}`,
  ),
  scriptedPlan(
    "two nodes of three, and the third never answers",
    cluster(3, { programs: 2 }),
    RECOVERY_SCRIPT,
  ),
  scriptedPlan(
    "three nodes of five, and the others never answer",
    cluster(5, { programs: 3 }),
    `urge n1 > n5\n deliver n1>n5
    ${scriptInstruction("n5", { to: "n1", message: REFUSAL_IN_LATE_TERM })}
    deliver n5>n1 ?\n ${RECOVERY_SCRIPT}`,
  ),
  scriptedPlan(
    "a leader cut off, three times",
    cluster(3),
    `run 1000ms\n partition n1 | n2 n3\n run 1000ms\n heal\n run 700ms\n partition n2 | n1 n3
    run 1000ms\n heal\n run 700ms\n partition n3 | n1 n2\n run 1000ms\n ${RECOVERY_SCRIPT}`,
  ),
  scriptedPlan(
    "a leader that can speak and not hear",
    cluster(3),
    `run 1000ms\n cut n2 n3 > n1\n run 1000ms\n heal\n cut n1 n3 > n2\n run 1000ms\n heal
    cut n1 n2 > n3\n run 1000ms\n ${RECOVERY_SCRIPT}`,
  ),
  // n2 keeps granting its vote, and n1 never learns of it.
  scriptedPlan(
    "the only node that can win hears nothing for half a minute",
    cluster(2, { logs: INITIAL_LOGS.longerInOneTerm.toReversed() }),
    `urge n1 > n2\n cut n2 > n1\n ${passSeconds("run", 30)} ${RECOVERY_SCRIPT}`,
  ),
  scriptedPlan(
    "a leader that crashes, each in turn",
    cluster(3, { logs: INITIAL_LOGS.longerCommitted }),
    `run 1000ms\n power off n1\n run 1000ms\n restart n1\n power off n2\n run 1000ms\n restart n2
    power off n3\n run 1000ms\n ${RECOVERY_SCRIPT}`,
  ),
];

/** Leaders must not give up on a follower, however long it is silent. */
const LONG_SILENCE_PLAN = scriptedPlan(
  "two nodes of three, and the third is silent for over a minute",
  cluster(3, { programs: 2 }),
  passSeconds("settle", 70),
);

// ---- Random runs ------------------------------------------------------------------------------

/**
 * Options for clusters in which bugs show only after several elections and faults. One run of twice
 * the usual length finds such a bug about as often as three runs of the usual length.
 */
const LONG_RUN = { stepsMax: 600 };

const COMMITTED_ENTRY_PLANS: readonly Plan[] = [
  planWalks(
    "three nodes, a longer log of an old term",
    cluster(3, { faults: PROFILES.split, logs: INITIAL_LOGS.newerTermCommitted }),
    6,
  ),
  planWalks(
    "three nodes, a log that lacks an entry",
    cluster(3, { faults: PROFILES.split, logs: INITIAL_LOGS.longerCommitted }),
    6,
  ),
  planWalks(
    "five nodes with logs of many kinds",
    cluster(5, { ...LONG_RUN, faults: PROFILES.chaos, logs: INITIAL_LOGS.mixed }),
    5,
  ),
];

/** Runs in which all clocks are accurate. */
const ACCURATE_CLOCK_PLANS: readonly Plan[] = [
  planWalks("two nodes and no trouble", cluster(2, { stepsMax: 100 }), 5),
  planWalks("five nodes and no trouble", cluster(5, { stepsMax: 150 }), 5),
  planWalks("three nodes, messages lost and late", cluster(3, { faults: PROFILES.lossy }), 8),
  planWalks("two nodes that crash", cluster(2, { faults: PROFILES.crashes }), 8),
  planWalks("three nodes that crash", cluster(3, { faults: PROFILES.crashes }), 12),
  planWalks("five nodes cut off", cluster(5, { ...LONG_RUN, faults: PROFILES.split }), 4),
  planWalks("six nodes that crash", cluster(6, { faults: PROFILES.crashes }), 5),
];

/**
 * Runs in which clocks drift and jump, or in which `planPct` orders events without regard to time.
 */
const INACCURATE_CLOCK_PLANS: readonly Plan[] = [
  planWalks("four nodes in everything", cluster(4, { ...LONG_RUN, faults: PROFILES.chaos }), 5),
  planWalks("five nodes in everything", cluster(5, { ...LONG_RUN, faults: PROFILES.chaos }), 4),
  planPct("three nodes by priority", cluster(3, { stepsMax: 60 }), { runs: 30, depth: 4 }),
  planPct("four nodes by priority", cluster(4, { stepsMax: 80 }), { runs: 15, depth: 3 }),
];

/**
 * Runs that continue after all faults have ended. They have no clock jumps, which
 * `INACCURATE_CLOCK_PLANS` covers.
 */
const RANDOM_RECOVERY_PLANS: readonly Plan[] = [
  planWalks(
    "three nodes that are cut off, then healed",
    cluster(3, { faults: PROFILES.split, stepsMax: 200, settleMs: RECOVERY_MS }),
    3,
  ),
  planWalks(
    "five nodes that crash, then recover",
    cluster(5, {
      faults: PROFILES.crashes,
      stepsMax: 200,
      settleMs: RECOVERY_MS,
      logs: INITIAL_LOGS.mixed,
    }),
    2,
  ),
  planWalks(
    "four nodes that lose messages, then do not",
    cluster(4, { faults: PROFILES.lossy, stepsMax: 200, settleMs: RECOVERY_MS }),
    2,
  ),
];

// ---- Exhaustive searches ----------------------------------------------------------------------

const STATES_MAX_ONCE_FAILED = 8_000;

/** Searches elections, including crashes, but without heartbeats. */
const ELECTION_SEARCH_PLANS: readonly Plan[] = [
  planSearch("every election of three nodes", cluster(3), {
    bounds: { timeouts: 3, crashes: 1, isTorn: true, isWithin: createMessageFilter(2, false) },
    boundsInWords: "two terms, three timeouts, one crash at any moment, heartbeats lost",
    symmetricNodes: ["n1", "n2", "n3"],
    statesMax: 30_000,
    skipsDominated: true,
    statesMaxOnceFailed: STATES_MAX_ONCE_FAILED,
  }),
  planSearch("every election of four nodes", cluster(4), {
    bounds: { timeouts: 2, isWithin: createMessageFilter(1, false) },
    boundsInWords: "one term, two timeouts, heartbeats lost",
    symmetricNodes: ["n1", "n2", "n3", "n4"],
    symmetry: "sorted",
    statesMax: 30_000,
    skipsDominated: true,
    statesMaxOnceFailed: STATES_MAX_ONCE_FAILED,
  }),
];

/** Searches elections together with heartbeats. */
const HEARTBEAT_SEARCH_PLANS: readonly Plan[] = [
  planSearch("every election and heartbeat of three nodes", cluster(3), {
    // The first search has the crashes inside a handler, which matter only while nodes vote.
    bounds: { timeouts: 2, crashes: 1, isWithin: createMessageFilter(2, true) },
    boundsInWords: "two terms, two timeouts, one crash between two events",
    symmetricNodes: ["n1", "n2", "n3"],
    statesMax: 20_000,
    skipsDominated: true,
    statesMaxOnceFailed: STATES_MAX_ONCE_FAILED,
  }),
];

/**
 * Creates the filter for the messages in a search. It excludes messages of terms after `termMax`,
 * and heartbeats if `hasHeartbeats` is false.
 */
function createMessageFilter(termMax: number, hasHeartbeats: boolean): (message: Data) => boolean {
  return (message) => {
    const { type, term } = Object(message);
    const isHeartbeat = type === "AppendEntries" || type === "AppendEntriesReply";
    return !(term > termMax) && (hasHeartbeats || !isHeartbeat);
  };
}

// ---- Checks -----------------------------------------------------------------------------------

const ONE_NODE_PLANS = [
  ...VOTER_PLANS,
  ...CANDIDATE_PLANS,
  ...TIMER_PLANS,
  ...RESTART_PLANS,
  ...LATE_REPLY_PLANS,
  ...LONG_FAULT_PLANS,
];
const TERM_EDGE_PLANS = planTermEdges(cluster(3, { programs: 1 }));
const RECOVERY_PLANS = [
  ...NO_FAULT_PLANS,
  ...ONE_FAULT_PLANS,
  ...RANDOM_RECOVERY_PLANS,
  ACCURATE_CLOCK_SWARM,
];
const PLANS_WITH_ACCURATE_CLOCKS = [...ONE_NODE_PLANS, ...ACCURATE_CLOCK_PLANS, ...RECOVERY_PLANS];
const PLANS_WITHOUT_SEARCHES = [
  ...PLANS_WITH_ACCURATE_CLOCKS,
  ...COMMITTED_ENTRY_PLANS,
  ...INACCURATE_CLOCK_PLANS,
  SWARM,
];
const ALL_PLANS = [...PLANS_WITHOUT_SEARCHES, ...ELECTION_SEARCH_PLANS, ...HEARTBEAT_SEARCH_PLANS];

export const suite: Suite = {
  slug: "raft-election",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "progress": "three nodes in calm",
      "one-vote-per-term": "two candidates ask in one term",
    },
    otherBasicWork: {
      "stands-in-silence": "nobody speaks",
      "leads-when-elected": "one vote of two others (at once)",
      "heartbeats-go-on": "one vote of two others (at once)",
    },
    safetyRules: RAFT_SAFETY_RULES,
  },
  // The checks that learners should look at first come first.
  checks: [
    electionCheck(sharedProperty(RAFT_PROPERTIES.messageShape), PLANS_WITHOUT_SEARCHES),
    electionCheck(EXPECTED_VOTES, [...VOTER_PLANS, ...LONG_FAULT_PLANS]),
    electionCheck(ELECTION_RESTRICTION, PLANS_WITHOUT_SEARCHES),
    electionCheck(ACCURATE_VOTE_REQUESTS, PLANS_WITHOUT_SEARCHES),
    electionCheck(OLD_TERMS_REFUSED, PLANS_WITHOUT_SEARCHES),
    electionCheck(
      sharedProperty(RAFT_PROPERTIES.termMonotoneInTime),
      [...PLANS_WITH_ACCURATE_CLOCKS, ...TERM_EDGE_PLANS],
    ),
    electionCheck(sharedProperty(RAFT_PROPERTIES.oneVotePerTerm), [
      ...ALL_PLANS,
      ...TERM_EDGE_PLANS,
    ]),
    electionCheck(sharedProperty(RAFT_PROPERTIES.leaderAuthority), PLANS_WITHOUT_SEARCHES),
    electionCheck(LEADERSHIP_AFTER_ELECTION, [...CANDIDATE_PLANS, ...LONG_FAULT_PLANS]),
    electionCheck(LATE_VOTES_IGNORED, CANDIDATE_PLANS),
    electionCheck(CONTINUED_HEARTBEATS, [
      ...CANDIDATE_PLANS,
      ...TIMER_PLANS,
      ...NO_FAULT_PLANS,
      ...ONE_FAULT_PLANS,
      LONG_SILENCE_PLAN,
      ...LATE_LEADER_PLANS,
      ACCURATE_CLOCK_SWARM,
    ]),
    electionCheck(ANSWERED_HEARTBEATS, [...TIMER_PLANS, ...VOTER_PLANS, ...LONG_FAULT_PLANS]),
    electionCheck(ELECTION_AFTER_SILENCE, [
      ...TIMER_PLANS,
      ...VOTER_PLANS,
      ...LATE_REPLY_PLANS,
      ...LONG_FAULT_PLANS,
    ]),
    electionCheck(
      NO_NEEDLESS_ELECTIONS,
      [
        ...TIMER_PLANS,
        ...CANDIDATE_PLANS,
        ...LONG_FAULT_PLANS,
        LONG_SILENCE_PLAN,
        ...ACCURATE_CLOCK_PLANS,
        ACCURATE_CLOCK_SWARM,
      ],
    ),
    electionCheck(RANDOM_TIMEOUTS, TIMER_PLANS),
    electionCheck(STABLE_LEADER, [...RECOVERY_PLANS, LONG_SILENCE_PLAN]),
    electionCheck(ELECTION_PROGRESS, [...RECOVERY_PLANS, SWARM]),
    electionCheck(LEADER_COMPLETENESS, [...COMMITTED_ENTRY_PLANS, ...RECOVERY_PLANS, SWARM]),
    electionCheck(sharedProperty(RAFT_PROPERTIES.electionSafety), ALL_PLANS),
  ],
};
