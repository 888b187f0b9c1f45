// hidden: truthlab-hidden-7f3a
import { type Plan, planLongHistory, type Scenario, scriptedPlan } from "@/engine/mod.ts";
import {
  campaign,
  cluster,
  DONE_WITHIN_MS,
  dropInFlight,
  elect,
  electIfAllowed,
  passSeconds,
  proposeUnreplicated,
  withMoreHeartbeats,
} from "@/engine/raft/mod.ts";
import { WORLD } from "@/exercises/raft-replication/world.ts";
import { electInVain, heartbeat, replicate } from "./leader_steps.ts";

const twoNodeScenario = cluster(2);
const threeNodeScenario = cluster(3);
const fiveNodeScenario = cluster(5);

/** Figure 8 of the Raft paper with only three nodes. */
const FIGURE_8_WITH_THREE_SCRIPT = `
  # n1 leads and keeps its entry to itself.
  ${campaign("n1", "n2")}
  ${proposeUnreplicated("n1", "n2 n3", "x")}
  # n3 leads in a later term, and does the same.
  ${campaign("n3", "n2")}
  ${proposeUnreplicated("n3", "n1 n2", "y")}
  # n1 leads again, and now two of three have its old entry.
  ${elect("n1", "n2")}
  ${heartbeat("n1", "n2")}
  # n3 comes back with an entry of a later term. n2 votes for it, unless n1's term began with one.
  ${electInVain("n3", "n2", "z")}
  exchange n1 n2 n3
`;

/** Figure 8 of the Raft paper. S1 to S5 are n1 to n5. */
const FIGURE_8_SCRIPT = `
  ${elect("n1", "n2", "n3")}
  ${replicate("n1", "n2 n3 n4 n5", "1")}
  # (a) n1 has given its entry to n2 alone.
  command n1 "2"
  exchange n1 n2
  drop n1>n3 all ?
  drop n1>n4 all ?
  drop n1>n5 all ?
  # (b) n5 leads with the votes of n3 and n4, and has another entry.
  ${campaign("n5", "n3", "n4")}
  ${proposeUnreplicated("n5", "n1 n2 n3 n4", "3")}
  # (c) n1 leads again, and gives its old entry to n3: three of five.
  ${elect("n1", "n2", "n3")}
  ${heartbeat("n1", "n2 n3")}
  # (d) n5 leads once more and overwrites it.
  ${electIfAllowed("n5", "n2", "n3", "n4")}
  command n5 "4"
  exchange n5 n1 n2 n3 n4
  urge n5 > n1 ?
  exchange n5 n1 n2 n3 n4
`;

const ARRIVAL_AT_N2 = "deliver n1>n2 all\nawait n2 > n1\n";

/**
 * Returns a script in which n1 leads term 1 and sends n2 two entries. n3 leads term 2 and
 * overwrites them on n1. n1 leads term 3, and n4 accepts its second entry.
 *
 * Now two of five nodes have that entry. n2 still has another one at the same index. Its reply to
 * n1's first entries arrives either early (`before`) or late (`after`). Without `arrival`, those entries
 * are still on their way to n2.
 */
const scriptOverwrittenEntries = (before: string, after: string, arrival = ARRIVAL_AT_N2) => `
  ${campaign("n1", "n4", "n5")}
  drop n1>n3 all ?
  command n1 "a"
  command n1 "b"
  ${arrival}
  drop n1>n3 all ?
  drop n1>n4 all ?
  drop n1>n5 all ?
  ${before}
  ${elect("n3", "n4", "n5")}
  command n3 "c"
  deliver n3>n1 all
  await n1
  ${elect("n1", "n4", "n5")}
  command n1 "d"
  drop n1>n5 all ?
  exchange n1 n4
  ${after}
`;

/**
 * Like `scriptOverwrittenEntries`, for leaders that begin their term with an entry of their own. All
 * nodes get n1's first one, so that n3 can win. n2 gets more entries than the later leaders append.
 */
const scriptManyOverwrittenEntries = (before: string, after: string) => `
  ${elect("n1", "n2", "n3", "n4", "n5")}
  ${heartbeat("n1", "n2 n3 n4 n5")}
  ${scriptCommands(5)}
  urge n1 > n2 ?
  deliver n1>n2 all ?
  await n2 > n1
  ${dropInFlight("n1", "n3 n4 n5")}
  ${before}
  ${elect("n3", "n4", "n5")}
  ${replicate("n3", "n1", "c")}
  ${elect("n1", "n4", "n5")}
  ${heartbeat("n1", "n4 n5")}
  ${replicate("n1", "n4", "d")}
  ${after}
`;

/** Two of three nodes have nine entries. Only the leader has the tenth and later ones. */
const TEN_ENTRIES_SCRIPT = `
  ${elect("n1", "n2")}
  ${
    [1, 2, 3, 4, 5, 6, 7, 8, 9].map((number) => `command n1 "${number}"\nexchange n1 n2\n`).join("")
  }
  ${heartbeat("n1", "n2")}
  ${proposeUnreplicated("n1", "n2", "10")}
  ${proposeUnreplicated("n1", "n2", "11")}
  ${proposeUnreplicated("n1", "n2", "12")}
`;

/** A long log. Some followers have fewer of its entries than others. */
const TWELVE_ENTRIES_SCRIPT = `
  ${elect("n1", "n2", "n3")}
  ${replicate("n1", "n2 n3 n4 n5", "1")}
  ${replicate("n1", "n2 n3", "2")}
  ${
    [3, 4, 5, 6, 7, 8, 9, 10, 11].map((number) => `command n1 "${number}"\nexchange n1 n2\n`).join(
      "",
    )
  }
  ${heartbeat("n1", "n2")}
`;

/** An isolated leader keeps accepting commands, while the others elect another leader. */
const ISOLATED_LEADER_SCRIPT = `
  ${elect("n1", "n2", "n3")}
  ${replicate("n1", "n2 n3", "a")}
  partition n1 | n2 n3
  ${proposeUnreplicated("n1", "n2 n3", "lost")}
  ${proposeUnreplicated("n1", "n2 n3", "lost too")}
  ${elect("n2", "n3")}
  ${replicate("n2", "n3", "b")}
  ${replicate("n2", "n3", "c")}
  ${replicate("n2", "n3", "d")}
  heal
  ${heartbeat("n2", "n1 n3")}
  ${heartbeat("n2", "n1 n3")}
  ${heartbeat("n2", "n1 n3")}
`;

/** A follower with a long log of its own refuses, since it has none of the leader's entries yet. */
const LONGER_FOLLOWER_LOG_SCRIPT = `
  ${elect("n1", "n2")}
  ${proposeUnreplicated("n1", "n2 n3", "a")}
  ${proposeUnreplicated("n1", "n2 n3", "b")}
  ${proposeUnreplicated("n1", "n2 n3", "c")}
  ${elect("n2", "n3")}
  ${replicate("n2", "n3", "x")}
  ${dropInFlight("n2", "n1")}
  ${elect("n3", "n2")}
  command n3 "y"
  ${dropInFlight("n3", "n2")}
  exchange n3 n1
`;

/**
 * n1 and n2 have two entries, which are committed. n1 leads next, and repairs n3's log. If it sends
 * one entry at a time, n3 may have only the first. Then n3 must not become leader: its log has the
 * same last term as n2's, but is shorter.
 */
const SHORTER_LOG_SCRIPT = `
  ${elect("n2", "n3")}
  ${replicate("n2", "n1", "a")}
  ${replicate("n2", "n1", "b")}
  ${dropInFlight("n2", "n1 n3")}
  ${elect("n1", "n3")}
  ${dropInFlight("n1", "n2 n3")}
  ${dropInFlight("n3", "n1 n2")}
  ${electIfAllowed("n3", "n2")}
`;

/** n1's log is longer than n3's, but lacks a committed entry of a later term. */
const LONGER_OLD_LOG_SCRIPT = `
  ${elect("n1", "n2", "n3")}
  ${["a", "b", "c"].map((body) => proposeUnreplicated("n1", "n2 n3", body)).join("")}
  ${elect("n2", "n3")}
  ${replicate("n2", "n3", "x")}
  ${dropInFlight("n2", "n1")}
  ${electIfAllowed("n1", "n3")}
`;

/** Commands whose bodies a program might treat as missing. */
const EMPTY_COMMANDS_SCRIPT = `
  ${elect("n1", "n2", "n3")}
  ${['""', "0", "false"].map((body) => `command n1 ${body}\nexchange n1 n2 n3\n`).join("")}
  ${heartbeat("n1", "n2 n3")}
`;

/** Two clients send the same command, and a third one sends another. */
const SAME_COMMAND_SCRIPT = `
  ${elect("n1", "n2", "n3")}
  ${["10", "10", "20"].map((amount) => replicate("n1", "n2 n3", `deposit ${amount}`)).join("")}
  ${heartbeat("n1", "n2 n3")}
`;

/** Returns script lines in which n1 gets `count` commands, numbered from `first`. */
function scriptCommands(count: number, first = 1): string {
  return Array.from({ length: count }, (_, number) => `command n1 "${first + number}"\n`).join("");
}

/** A log with more than a hundred entries. */
const LONG_LOG_SCRIPT = `
  ${elect("n1", "n2", "n3")}
  ${
    [1, 36, 71].map((first) =>
      scriptCommands(35, first) + dropInFlight("n1", "n2 n3") + heartbeat("n1", "n2 n3")
    ).join("")
  }
  ${elect("n2", "n1", "n3")}
  ${replicate("n2", "n1 n3", "last")}
`;

/** Followers must get as many entries at once as there can be open commands. */
const MISSING_LONG_LOG_SCRIPT = `
  ${elect("n1", "n2", "n3")}
  ${scriptCommands(WORLD.commands.backlogMax)}
  ${dropInFlight("n1", "n2 n3")}
`;

/**
 * n2 asks n3 for its vote. If n3 answers with a delay, the leader's next entry reaches it first and
 * is committed. A vote that was decided before that must not be based on the old log.
 */
const ENTRY_BEFORE_VOTE_SCRIPT = `
  ${elect("n1", "n2", "n3")}
  urge n2 > n3
  drop n2>n1 all ?
  deliver n2>n3 all
  command n1 "a"
  deliver n1>n3 all
  deliver n3>n1 all ?
  drop n1>n2 all ?
  run 40ms
`;

/**
 * n1 leads again, with old entries that nobody else has. If it sends them in batches, the first
 * ones have no entry of its new term.
 */
const scriptManyOldEntries = (count: number, reign = elect("n1", "n2") + heartbeat("n1", "n2")) => `
  ${campaign("n1", "n2")}
  ${scriptCommands(count)}
  ${dropInFlight("n1", "n2 n3")}
  ${campaign("n3", "n2")}
  ${dropInFlight("n3", "n1 n2")}
  ${reign}
`;

/** n2 gets only n1's oldest message, so a leader that sends ahead has one batch confirmed at a time. */
const ONE_ROUND_TRIP_SCRIPT = `
  urge n1 > n2 ?
  deliver n1>n2 ?
  drop n1>n2 all ?
  await n2 > n1
  deliver n2>n1 all ?
  await n1
`;

/**
 * n1's second reign ends early. Unless n2 has an entry of that term by then, n3 wins, and overwrites the
 * old entries.
 */
const OLD_ENTRIES_OVERWRITTEN_SCRIPT = `
  ${scriptManyOldEntries(6, campaign("n1", "n2") + ONE_ROUND_TRIP_SCRIPT.repeat(12))}
  ${dropInFlight("n1", "n2 n3")}
  partition n1 | n2 n3
  ${electIfAllowed("n3", "n2")}
  run 200ms
`;

/** n2 replaces three entries whose clients wait at n1. Then n1 leads, and fills their places. */
const REPLACED_COMMANDS_SCRIPT = `
  ${elect("n1", "n2", "n3")}
  ${["a", "b", "c"].map((body) => proposeUnreplicated("n1", "n2 n3", body)).join("")}
  ${elect("n2", "n3")}
  command n2 "x"
  ${heartbeat("n2", "n1")}
  ${elect("n1", "n2", "n3")}
  ${replicate("n1", "n2 n3", "y")}
`;

/** The reverse of `ENTRY_BEFORE_VOTE_SCRIPT`: n3 votes while it may still be storing an entry. */
const VOTE_BEFORE_ENTRY_SCRIPT = `
  ${elect("n1", "n2", "n3")}
  urge n2 > n3
  partition n1 | n2
  command n1 "a"
  await n1
  deliver n1>n3 all ?
  deliver n2>n3 all
  run 60ms
  command n2 "b"
  run 120ms
`;

/** n3 gets a new leader while it may still be storing the entries of the old one. */
const LEADER_BEFORE_ANSWER_SCRIPT = `
  ${elect("n1", "n2", "n3", "n4", "n5")}
  ${scriptCommands(3)}
  urge n1 > n3
  ${dropInFlight("n1", "n2 n4 n5")}
  ${elect("n2", "n4", "n5")}
  deliver n1>n3 all
  deliver n2>n3 all
  partition n1 | n2 n3 n4 n5
  cut n2 > n3 n5
  command n2 "x"
  run 120ms
`;

/**
 * n2 has confirmed an entry that n3 lacks, and loses an election to n3. Its answer to a heartbeat must
 * not claim the entry at that index, or n3 commits its own with only two copies.
 */
const STALE_MATCH_SCRIPT = `
  ${elect("n1", "n2", "n3", "n4", "n5")}
  ${replicate("n1", "n2 n3 n4 n5", "a")}
  ${replicate("n1", "n2", "b")}
  partition n1 | n2 n3 n4 n5
  urge n2 > n3
  ${dropInFlight("n2", "n3 n4 n5")}
  ${elect("n3", "n4", "n5")}
  ${heartbeat("n3", "n2")}
  ${replicate("n3", "n4", "x")}
`;

/** The next leader has term 9, which is larger than 10 and 11 as text. */
const EIGHT_TERMS_SCRIPT =
  (elect("n4", "n1", "n2", "n3", "n5") + elect("n5", "n1", "n2", "n3", "n4")).repeat(4);

/** Plans in which the nodes' logs differ. */
const UNEQUAL_LOG_PLANS: readonly Plan[] = [
  scriptedPlan("figure 8 in three nodes", threeNodeScenario, FIGURE_8_WITH_THREE_SCRIPT),
  scriptedPlan("figure 8", fiveNodeScenario, FIGURE_8_SCRIPT),
  scriptedPlan(
    "an answer comes two terms late",
    fiveNodeScenario,
    scriptOverwrittenEntries("", "deliver n2>n1 all"),
  ),
  // A reply that waits must keep the term of its request.
  scriptedPlan(
    "entries come two terms late, together with newer ones",
    fiveNodeScenario,
    scriptOverwrittenEntries("", `${ARRIVAL_AT_N2}exchange n1 n2`, "await n1"),
  ),
  scriptedPlan(
    "what a follower had two terms ago",
    fiveNodeScenario,
    scriptOverwrittenEntries("deliver n2>n1 all", ""),
  ),
  scriptedPlan(
    "answers to five entries come two terms late",
    fiveNodeScenario,
    scriptManyOverwrittenEntries("", "deliver n2>n1 all ?"),
  ),
  scriptedPlan(
    "a follower had five more entries two terms ago",
    fiveNodeScenario,
    scriptManyOverwrittenEntries("exchange n1 n2", ""),
  ),
  scriptedPlan(
    "a follower had five more entries, and its leader has led twice before",
    fiveNodeScenario,
    (elect("n1", "n2", "n3", "n4", "n5") + elect("n3", "n1", "n2", "n4", "n5")).repeat(2) +
      scriptManyOverwrittenEntries("exchange n1 n2", ""),
  ),
  scriptedPlan("a longer log of an old term", threeNodeScenario, LONGER_OLD_LOG_SCRIPT),
  scriptedPlan("twenty entries of an old term", threeNodeScenario, scriptManyOldEntries(20)),
  scriptedPlan("waiting clients lose their entries", threeNodeScenario, REPLACED_COMMANDS_SCRIPT),
  scriptedPlan("ten entries", threeNodeScenario, TEN_ENTRIES_SCRIPT),
  scriptedPlan("twelve entries", fiveNodeScenario, TWELVE_ENTRIES_SCRIPT),
  scriptedPlan("an isolated leader", threeNodeScenario, ISOLATED_LEADER_SCRIPT),
  scriptedPlan("a follower with a long log refuses", threeNodeScenario, LONGER_FOLLOWER_LOG_SCRIPT),
  scriptedPlan(
    "the first of two entries",
    threeNodeScenario,
    `${SHORTER_LOG_SCRIPT}command n3 "c"\n${"exchange n3 n2\nurge n3 > n2 ?\n".repeat(3)}`,
  ),
];

const NINTH_TERM_PLAN = scriptedPlan(
  "answers of term nine come two terms late",
  fiveNodeScenario,
  EIGHT_TERMS_SCRIPT + scriptManyOverwrittenEntries("", "deliver n2>n1 all ?"),
);

/**
 * A cluster whose messages keep their order. A leader that sends each entry in a message of its own
 * would otherwise get most of a long log refused, and send all of it again for each refusal.
 */
const inOrderScenario: Scenario = { ...threeNodeScenario, faults: { delayMs: [5, 5] } };

export const CLUSTER_PLANS: readonly Plan[] = [
  scriptedPlan("two clients ask for the same", threeNodeScenario, SAME_COMMAND_SCRIPT),
  scriptedPlan("a long log", threeNodeScenario, LONG_LOG_SCRIPT),
  scriptedPlan(
    "an entry comes between a decision and its vote",
    threeNodeScenario,
    ENTRY_BEFORE_VOTE_SCRIPT,
  ),
  scriptedPlan("commands that look like nothing", threeNodeScenario, EMPTY_COMMANDS_SCRIPT),
  ...UNEQUAL_LOG_PLANS,
  ...UNEQUAL_LOG_PLANS.map(withMoreHeartbeats),
  scriptedPlan(
    "a vote comes between an entry and its answer",
    threeNodeScenario,
    VOTE_BEFORE_ENTRY_SCRIPT,
  ),
  scriptedPlan(
    "a new leader comes between entries and their answer",
    fiveNodeScenario,
    LEADER_BEFORE_ANSWER_SCRIPT,
  ),
  scriptedPlan(
    "a follower with a longer log loses an election",
    fiveNodeScenario,
    STALE_MATCH_SCRIPT,
  ),
  scriptedPlan(
    "six entries of an old term, one message at a time",
    threeNodeScenario,
    OLD_ENTRIES_OVERWRITTEN_SCRIPT,
  ),
  NINTH_TERM_PLAN,
  withMoreHeartbeats(NINTH_TERM_PLAN),
  // The last heartbeats give a leader time to go back and send its first batch.
  scriptedPlan(
    "over a hundred entries of an old term",
    inOrderScenario,
    scriptManyOldEntries(105) + heartbeat("n1", "n2").repeat(2),
  ),
];

const createRepairPlan = (name: string, script: string, scenario = threeNodeScenario): Plan =>
  scriptedPlan(name, scenario, `${script}\nsettle`);

/**
 * n2 and n3 continue without n1, whose log is behind or has other entries. Then n3 leads, and knows
 * nothing about n1's log.
 */
const N1_FALLS_BEHIND_SCRIPT = `
  ${replicate("n2", "n3", "6")}
  ${replicate("n2", "n3", "6, too")}
  ${replicate("n2", "n3", "6, three")}
  drop n1>n2 all ?
  drop n1>n3 all ?
  drop n2>n1 all ?
  ${elect("n3", "n2")}
`;

/** Number of commands that arrive together in `planMostCommands`. */
const BURST_SIZE = 10;

/** Creates a plan in which two nodes get as many commands as a run can have. */
export function planMostCommands(twoNodes: Scenario, faults = ""): Plan {
  const count = WORLD.commands.countMax - twoNodes.nodes.length;
  const lines = Array.from({ length: count }, (_, index) => `command n1 "x = ${index + 1}"\n`);
  const commands = Array.from(
    { length: Math.ceil(count / BURST_SIZE) },
    (_, burst) => lines.slice(burst * BURST_SIZE, (burst + 1) * BURST_SIZE).join(""),
  );
  // Messages that overtake each other would make some leaders send their entries many times.
  return planLongHistory(
    "hundreds of commands",
    { ...twoNodes, faults: { delayMs: [5, 5] } },
    {
      commands: commands.with(0, `${elect("n1", "n2")}run 200ms\n${commands[0]}`),
      waitMsMax: DONE_WITHIN_MS,
      ending: faults + "settle",
    },
  );
}

/** Clients send commands to a leader that has led for a while. */
export const EQUAL_LOGS_PLAN = createRepairPlan("nothing to repair", elect("n1", "n2", "n3"));

/**
 * n1 and n2 win in turn, and nobody gets their entries: n1 has terms 1 and 3, and n2 has 2 and 4. A
 * refusal that describes n1's last entry, and not the one that was asked for, never gets past them.
 */
const TWO_STALE_TERMS_PLAN = createRepairPlan(
  "the follower has entries of two terms that the leader has not",
  ["n1", "n2", "n1", "n2"].map((leader, turn) =>
    campaign(leader, "n3") +
    proposeUnreplicated(leader, "n1 n2 n3", `${turn + 1}`)
  ).join("") + heartbeat("n2", "n3"),
);

/**
 * Three cases for fast log backtracking (MIT 6.824, "Raft (2)"). The terms in the logs of follower
 * and leader are: 4 5 5 and 4 6 6 6; 4 4 4 and 4 6 6 6; 4 and 4 6 6 6.
 */
export const REPAIR_PLANS: readonly Plan[] = [
  createRepairPlan(
    "the follower has a term that the leader has not",
    `
    ${elect("n2", "n3", "n1")}
    ${replicate("n2", "n1 n3", "4")}
    ${elect("n1", "n3")}
    ${proposeUnreplicated("n1", "n2 n3", "5")}
    ${proposeUnreplicated("n1", "n2 n3", "5, too")}
    ${elect("n2", "n3")}
    ${N1_FALLS_BEHIND_SCRIPT}
    `,
  ),
  createRepairPlan(
    "the follower has more of a term that both have",
    `
    ${elect("n1", "n2", "n3")}
    ${replicate("n1", "n2 n3", "4")}
    ${proposeUnreplicated("n1", "n2 n3", "4, too")}
    ${proposeUnreplicated("n1", "n2 n3", "4, three")}
    ${elect("n2", "n3")}
    ${N1_FALLS_BEHIND_SCRIPT}
    `,
  ),
  TWO_STALE_TERMS_PLAN,
  createRepairPlan(
    "the follower's log is shorter",
    `
    ${elect("n2", "n1", "n3")}
    ${replicate("n2", "n1 n3", "4")}
    ${N1_FALLS_BEHIND_SCRIPT}
    `,
  ),
  createRepairPlan(
    "the new leader holds an entry that was never committed",
    `
    ${elect("n1", "n2", "n3")}
    ${proposeUnreplicated("n1", "n3", "4")}
    deliver n1>n2 all ?
    urge n1 > n2
    deliver n1>n2 all ?
    drop n2>n1 all ?
    drop n1>n3 all ?
    ${elect("n2", "n3")}
    `,
  ),
  createRepairPlan("one holds the first of two entries", SHORTER_LOG_SCRIPT),
  // n3 has accepted one entry and missed the next. The same leader must go back for it.
  createRepairPlan(
    "a follower that kept up misses an entry",
    `
    ${elect("n1", "n2", "n3")}
    ${replicate("n1", "n2 n3", "a")}
    command n1 "b"
    ${dropInFlight("n1", "n3")}
    exchange n1 n2
    `,
  ),
  // n1 must not go on waiting for n3's answer from its first term.
  createRepairPlan(
    "a leader returns, and a follower still lacks its entry",
    `
    ${elect("n1", "n2", "n3")}
    ${replicate("n1", "n2", "a")}
    ${elect("n2", "n1")}
    ${replicate("n2", "n1", "b")}
    ${dropInFlight("n1", "n3")}
    ${dropInFlight("n2", "n3")}
    ${elect("n1", "n2")}
    ${heartbeat("n1", "n2")}
    `,
  ),
  // n2 has a higher term but a shorter log. Unless the old leader n1 starts another election, there
  // will be no leader.
  scriptedPlan(
    "a leader of two steps down, and the other may not lead",
    twoNodeScenario,
    `
    ${elect("n1", "n2")}
    ${proposeUnreplicated("n1", "n2", "a")}
    urge n2 > n1
    deliver n2>n1 all
    settle
    `,
  ),
  createRepairPlan("two followers lack a long log", MISSING_LONG_LOG_SCRIPT, inOrderScenario),
  // n2 leads, and at first assumes that n3 has all 40 entries.
  createRepairPlan(
    "a new leader must go back forty entries",
    `
    ${elect("n1", "n2", "n3")}
    ${scriptCommands(40)}
    ${dropInFlight("n1", "n3")}
    exchange n1 n2
    ${elect("n2", "n1")}
    `,
    inOrderScenario,
  ),
  // As text, the index of the conflict is below that of the last applied entry.
  createRepairPlan(
    "a follower has applied two entries, and a conflict up to the eleventh",
    `
    ${elect("n1", "n2", "n3")}
    ${replicate("n1", "n2 n3", "a")}
    ${replicate("n1", "n2 n3", "b")}
    ${scriptCommands(9)}
    ${dropInFlight("n1", "n2 n3")}
    ${elect("n2", "n3")}
    ${[..."stuvwx"].map((body) => replicate("n2", "n3", body)).join("")}
    ${N1_FALLS_BEHIND_SCRIPT}
    `,
  ),
  EQUAL_LOGS_PLAN,
  planMostCommands(twoNodeScenario),
];

const createOneFaultPlan = (name: string, script: string): Plan =>
  scriptedPlan(name, threeNodeScenario, `${elect("n1", "n2", "n3")}\n${script}\nsettle 13000ms`);

/** A message is lost. Only a retry by the leader can repair that. */
export const LOST_MESSAGE_PLANS: readonly Plan[] = [
  createOneFaultPlan("an entry is lost", `command n1 "a"\n${dropInFlight("n1", "n2 n3")}`),
  createOneFaultPlan("an entry is lost to one", `command n1 "a"\n${dropInFlight("n1", "n3")}`),
  createOneFaultPlan(
    "the answers to an entry are lost",
    `command n1 "a"\ndeliver n1>n2 all ?\ndeliver n1>n3 all ?\n${dropInFlight("n2", "n1")}${
      dropInFlight("n3", "n1")
    }`,
  ),
];

/** The leader's first messages are lost, so it commits several entries at once. */
export const SEVERAL_CLIENTS_PLAN = createOneFaultPlan(
  "three clients ask at once",
  `command n1 "a"\ncommand n1 "b"\ncommand n1 "c"\n${dropInFlight("n1", "n2 n3")}`,
);

/** The leader keeps its followers, but hears nothing from them while a client waits. */
export const LONG_WAIT_PLAN = createRepairPlan(
  "a client waits for over a minute",
  `${elect("n1", "n2", "n3")}cut n2 n3 > n1\ncommand n1 "a"\n${passSeconds("run", 65)}`,
);

/**
 * Each node is cut off in turn, while clients keep sending commands to all of them. The script uses
 * time instead of events, so that it also suits programs whose voters ignore requests while they
 * hear from a leader.
 */
export const CUT_OFF_IN_TURN_PLAN = createRepairPlan(
  "each node is cut off in turn",
  "run 1000ms\n" + ["n1", "n2", "n3"].map((cutOff, turn) => {
    const others = threeNodeScenario.nodes.filter((node) => node !== cutOff);
    const scriptCommandToAll = (text: string) =>
      threeNodeScenario.nodes.map((node) => `command ${node} "${node} ${text} ${turn}"`).join("\n");
    return `
    partition ${cutOff} | ${others.join(" ")}
    ${scriptCommandToAll("cut off")}
    run 900ms
    ${scriptCommandToAll("later")}
    run 50ms
    heal
  `;
  }).join("\n"),
);
