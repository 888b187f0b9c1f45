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

const scriptEntries = (followers: string, first: number, count: number): string =>
  `${scriptCommands("n1", first, count)}exchange n1 ${followers}\n${heartbeat("n1", followers)}`;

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

/** The leader will send the same snapshot again, so no trace of the first install may block it. */
export const REPEATED_INSTALL_PLANS: readonly Plan[] = Object.entries(SNAPSHOT_CAUSES).flatMap((
  [what, lines],
) =>
  Object.entries({
    ...Object.fromEntries([1, 2, 3, 4].map((count) => [
      `crashes after effect ${count}`,
      `${lines}deliver n1>n3, crash after ${count}`,
    ])),
    "hears of a later term": `urge n2 > n3\n${lines}deliver n1>n3\ndeliver n2>n3 all`,
  }).map(([event, script]) =>
    scriptedPlan(`n3 gets ${what}, and ${event}`, cluster(3), `${ISOLATE_N3}${script}\nsettle`)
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
