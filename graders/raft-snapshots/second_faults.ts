// hidden: truthlab-hidden-7f3a
/** Runs with a second fault while a node catches up, or while it installs a snapshot. */
import { type Plan, scriptedPlan, scriptPeerMessage } from "@/engine/mod.ts";
import {
  crashInHandler,
  dropInFlight,
  elect,
  heartbeat,
  withoutWaiting,
} from "@/engine/raft/mod.ts";
import { ScriptedLeader } from "@/exercises/raft-snapshots/follower_plans.ts";
import {
  cluster,
  oneNodeScenario,
  scriptCommands,
} from "@/exercises/raft-snapshots/state_machine.ts";
import { spawnAmongPeers } from "@/graders/raft-election/inherit_election_checks.ts";
import { SPEAKER } from "./one_node.ts";

const scriptEntries = (followers: string, first: number, count: number, leader = "n1"): string =>
  `${scriptCommands(leader, first, count)}exchange ${leader} ${followers}\n` +
  heartbeat(leader, followers);

/** n3 has two entries, and the others a snapshot of more. Their new leader does not know that. */
const LEAVE_N3_BEHIND = elect("n1", "n2", "n3") + scriptEntries("n2 n3", 1, 2) +
  `partition n1 n2 | n3\n${scriptEntries("n2", 3, 6)}${heartbeat("n1", "n2")}` +
  `crash n1\nrestart n1\n${elect("n2", "n1")}heal\n` + dropInFlight("n1", "n3") +
  dropInFlight("n2", "n3");

const HEAR_LEADER = "urge n2 > n3\ndeliver n2>n3 all\nawait n3 > n2\n";
const ROUND_TRIP = `${HEAR_LEADER}deliver n3>n2 all?\nawait n2\n`;

/** By name: how far n3 gets. Leaders go back to their snapshots in one step, or in several. */
const STAGES: Readonly<Record<string, string>> = {
  "its refusal is lost": HEAR_LEADER + dropInFlight("n3", "n2"),
  "the answer to its refusal is lost": ROUND_TRIP + dropInFlight("n2", "n3"),
  "the answer to its refusal arrives": `${ROUND_TRIP}deliver n2>n3 all?\n`,
};

const SECOND_FAULTS: Readonly<Record<string, string>> = {
  "it times out": "partition n1 n2 | n3\nrun 700ms\n",
  "it loses power": "power off n3\n",
  "its leader loses power": "power off n2\n",
};

/** Each ends without faults, so that the engine adds none that could undo the damage. */
export const CATCH_UP_PLANS: readonly Plan[] = Object.entries(STAGES).flatMap(([stage, lines]) =>
  Object.entries(SECOND_FAULTS).map(([fault, faultLines]) =>
    scriptedPlan(
      `n3 catches up, ${stage}, and ${fault}`,
      cluster(3),
      `${LEAVE_N3_BEHIND}${lines}${faultLines}settle 100ms`,
    )
  )
);

/** n3 has missed five entries, which both others have in a snapshot. */
const ISOLATE_N3 = elect("n1", "n2", "n3") + scriptEntries("n2 n3", 1, 3) +
  `partition n1 n2 | n3\n${scriptEntries("n2", 4, 5)}${heartbeat("n1", "n2")}heal\n` +
  dropInFlight("n1", "n3");

/** By name: what leads to n1's snapshot. Some leaders send it at once, others after a refusal. */
const SNAPSHOT_CAUSES: Readonly<Record<string, string>> = {
  "a snapshot": "urge n1 > n3\n",
  "a snapshot after a refusal": "urge n1 > n3\ndeliver n1>n3 all\nawait n3 > n1\n" +
    "deliver n3>n1 all?\nurge n1 > n3\n",
};

/** Runs in which a transfer is interrupted. No trace of it may block either node afterwards. */
export const INTERRUPTED_TRANSFER_PLANS: readonly Plan[] = Object.entries(SNAPSHOT_CAUSES).flatMap((
  [what, lines],
) =>
  Object.entries({
    ...Object.fromEntries([1, 2, 3, 4].map((count) => [
      `crashes after effect ${count}`,
      `${lines}deliver n1>n3, crash after ${count}`,
    ])),
    "hears of a later term": `urge n2 > n3\n${lines}deliver n1>n3\ndeliver n2>n3 all`,
    "answers after the leader's next snapshot": `${lines}deliver n1>n3 all\nawait n3 > n1
      ${scriptEntries("n2", 9, 4)}${dropInFlight("n1", "n3")}deliver n3>n1 all?`,
  }).map(([event, script]) =>
    scriptedPlan(`n3 gets ${what}, and ${event}`, cluster(3), `${ISOLATE_N3}${script}\nsettle`)
  )
);

/** A leader may keep its log while it waits for a follower, but not once it has stepped down. */
export const DEPOSED_SENDER_PLAN: Plan = scriptedPlan(
  "the snapshot is never confirmed, and its sender follows another leader",
  cluster(3),
  `${ISOLATE_N3}urge n1 > n3\n${dropInFlight("n1", "n3")}${elect("n2", "n1")}
  ${scriptEntries("n1 n3", 9, 5, "n2")}settle`,
);

/**
 * A snapshot replaces entries that n2 had confirmed to n1. When n1 leads again, they must not count. No
 * entry follows the snapshot, and leaders that begin with an entry of their own need one command less.
 */
export const STALE_CONFIRMATION_PLANS: readonly Plan[] = [3, 4].map((count) =>
  scriptedPlan(
    `a snapshot of ${count} commands replaces a leader's entries, and it leads again`,
    cluster(5),
    `${elect("n1", "n2", "n3", "n4", "n5")}partition n1 n2 | n3 n4 n5
    ${scriptEntries("n2", 50, 8)}${elect("n3", "n4", "n5")}${scriptEntries("n4 n5", 1, count, "n3")}
    ${dropInFlight("n3", "n1 n2")}${dropInFlight("n1", "n3 n4 n5")}heal\npartition n2 | n1 n3 n4 n5
    ${heartbeat("n3", "n1").repeat(2)}${elect("n1", "n3", "n4")}${scriptEntries("n3", 9, 1)}`,
  )
);

/**
 * Copies of n3's refusal arrive when it has long caught up, and send its leader back to a snapshot. n3 has
 * applied more than that, and has taken a newer snapshot if it applied its entries together.
 */
export const LATE_REFUSAL_PLANS: readonly Plan[] = [3, 4, 5].map((count) =>
  scriptedPlan(
    `n3 catches up, and its refusals arrive ${count} commands later`,
    cluster(3),
    `${elect("n1", "n2", "n3")}${scriptEntries("n2", 1, 1)}${dropInFlight("n1", "n3")}
    ${elect("n2", "n1")}${dropInFlight("n2", "n3")}${HEAR_LEADER}
    ${"duplicate n3>n2?\nhold n3>n2?\n".repeat(3)}${heartbeat("n2", "n1 n3")}
    ${scriptEntries("n1 n3", 2, count, "n2")}settle`,
  )
);

const leader = new ScriptedLeader(2, Array(8).fill(1));
const votingScenario = { ...oneNodeScenario, spawn: spawnAmongPeers(SPEAKER) };

/** Its log has only the first of the two entries that n1 has confirmed. */
const POOR_CANDIDATE = scriptPeerMessage("n3", "n1", {
  type: "RequestVote",
  term: 3,
  candidateId: "n3",
  lastLogIndex: 1,
  lastLogTerm: 1,
});

const laterLeader = new ScriptedLeader(4, Array(5).fill(3));

/** A snapshot shortens n1's log. An entry at an index that it had saved before is new all the same. */
export const SHORTENED_LOG_PLAN: Plan = scriptedPlan(
  "a snapshot replaces a longer log, an entry follows, and the power fails",
  votingScenario,
  `${leader.append(0, 8)}${laterLeader.snapshot(4)}${laterLeader.append(4, 5)}
  power off n1\nrestart n1\n${laterLeader.append(5, 5)}settle 100ms`,
);

/** n1 has confirmed two entries, and must keep them until a snapshot beyond its log is installed. */
export const INTERRUPTED_INSTALL_PLANS: readonly Plan[] = Object.entries({
  ...Object.fromEntries([1, 2, 3, 4].map((count) => [
    `a crash after effect ${count}`,
    crashInHandler(leader.snapshot(6), count) + leader.append(2, 3),
  ])),
  // The install must not delete what n1 has confirmed in the meantime.
  "more entries": `${withoutWaiting(leader.snapshot(6))}${leader.append(2, 8)}run 60ms
    ${leader.append(8, 8)}`,
  "a poor candidate": withoutWaiting(leader.snapshot(6)) + POOR_CANDIDATE,
}).map(([event, lines]) =>
  scriptedPlan(
    `${event} while n1 installs a snapshot beyond its log`,
    votingScenario,
    `${leader.append(0, 2)}${lines}settle 100ms`,
  )
);
