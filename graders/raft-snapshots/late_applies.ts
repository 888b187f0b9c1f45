// hidden: truthlab-hidden-7f3a
/** Runs for programs that apply entries a moment after they commit them. */
import { scriptedPlan } from "@/engine/mod.ts";
import { type Backstop, elect, heartbeat } from "@/engine/raft/mod.ts";
import { ScriptedLeader } from "@/exercises/raft-snapshots/follower_plans.ts";
import {
  cluster,
  oneNodeScenario,
  scriptCommands,
} from "@/exercises/raft-snapshots/state_machine.ts";

const leader = new ScriptedLeader(2, Array(12).fill(1));
const nextLeader = new ScriptedLeader(5, Array(12).fill(1).fill(3, 6));

const INTERRUPTIONS = {
  "a snapshot of some of them": leader.snapshot(3),
  "a snapshot of all of them": leader.snapshot(6),
  "a snapshot of more of its log": leader.snapshot(7),
  "a snapshot beyond its log": leader.snapshot(10),
  "a snapshot that conflicts": nextLeader.snapshot(7),
  "a new leader's heartbeat": nextLeader.append(0, 0),
  "a new leader's entries after a gap": nextLeader.append(9, 10),
  "an old heartbeat": leader.append(2, 2, 1),
};

/** A message arrives before n1 has applied its six committed entries. No heartbeat follows. */
const INTERRUPTED_PLANS = Object.entries(INTERRUPTIONS).map(([name, lines]) =>
  scriptedPlan(
    `entries are committed, and n1 gets ${name}`,
    oneNodeScenario,
    `${leader.append(0, 8, 6)}${lines}settle 110ms`,
  )
);

/** n1 and n2 apply five commands, and n3 hears of none. */
const LEAVE_N3_BEHIND = `${elect("n1", "n2")}${scriptCommands("n1", 1, 5)}exchange n1 n2
  ${heartbeat("n1", "n2").repeat(3)}`;

/** Unlike `exchange`, these lines leave n2's short timers running. */
const ASK_N1 = "deliver n2>n1 all?\nawait n1 > n2\n";

/**
 * n2 commits the first entry of its term. Before it applies that entry, a refusal, an overdue
 * heartbeat and a command each give it a reason to send n3 a snapshot. Pre-votes take a second round.
 */
const SENDING_PLANS = [1, 2].map((roundCount) =>
  scriptedPlan(
    `a leader sends a snapshot right after a commit${roundCount > 1 ? ", with pre-votes" : ""}`,
    cluster(3),
    `${LEAVE_N3_BEHIND}crash n1\nrestart n1\ndrop n1>n3 all?\nurge n2 > n1
    ${`${ASK_N1}deliver n1>n2 all?\n`.repeat(roundCount)}${scriptCommands("n2", 6, 1)}urge n2 > n1
    ${ASK_N1}deliver n2>n3 all?\nawait n3 > n2\nwait 100ms\ndeliver n1>n2 all?\ndeliver n3>n2 all?
    urge n2 > n3\n${scriptCommands("n2", 7, 1)}deliver n2>n3 all?\nrun 100ms`,
  )
);

export const INTERRUPTED_APPLIES: Backstop = {
  plans: INTERRUPTED_PLANS,
  names: ["apply-in-order", "snapshot-fits", "keeps-its-log"],
};

export const FRESH_SNAPSHOTS: Backstop = {
  plans: SENDING_PLANS,
  names: ["message-shape", "apply-in-order", "snapshot-fits"],
};
