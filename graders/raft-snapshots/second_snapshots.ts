// hidden: truthlab-hidden-7f3a
/** Runs in which n1 has a snapshot, or is still working on one, when newer state arrives. */
import { type Plan, scriptedPlan } from "@/engine/mod.ts";
import { crashInHandler, withoutWaiting } from "@/engine/raft/mod.ts";
import { ScriptedLeader } from "@/exercises/raft-snapshots/follower_plans.ts";
import { oneNodeScenario } from "@/exercises/raft-snapshots/state_machine.ts";

const LOG_LENGTH = 13;
const first = new ScriptedLeader(2, Array(LOG_LENGTH).fill(1));
/** Its log differs from the first leader's after entry 4. */
const second = new ScriptedLeader(5, Array(LOG_LENGTH).fill(1).fill(3, 4));

const POWER_CUT = "power off n1\nrestart n1\n";
/** Together with the wait for an answer, this is still shorter than an election timeout. */
const FINISH_WORK = "run 90ms\n";

/** Messages that lead to a snapshot of ten entries. As text, that is fewer than four. */
const SECOND_SNAPSHOTS = [
  { name: "a snapshot over a long conflicting log", leader: second, held: 11, effects: 6 },
  { name: "a snapshot over a short conflicting log", leader: second, held: 6, effects: 6 },
  { name: "a snapshot over a matching log", leader: first, held: 11, effects: 6 },
  { name: "a commit", leader: first, held: 11, effects: 12, lines: first.append(11, 11, 10) },
];

/** n1 has a snapshot of four entries, and crashes at each point while it stores the next one. */
const TORN_PLANS = SECOND_SNAPSHOTS.flatMap((snapshot) => {
  const { name, leader, held, effects, lines = leader.snapshot(10) } = snapshot;
  const before = first.append(0, held, 4) + FINISH_WORK + leader.append(4, 4, 4);
  const after = lines + leader.append(10, 12, 11) + POWER_CUT + leader.append(12, 13, 13);
  return Array.from({ length: effects }, (_, place) =>
    createPlan(
      `a snapshot, and a crash after effect ${place + 1} of ${name}`,
      before + crashInHandler(lines, place + 1) + after,
    ));
});

/** Each ends with a log of ten entries, and leaves n1 no time to finish its first snapshot. */
const OVERTAKING_MESSAGES: Readonly<Record<string, string>> = {
  "a snapshot arrives while n1 takes one": first.append(0, 5, 5) + first.snapshot(10),
  "a snapshot arrives while n1 installs one": first.snapshot(5) + first.snapshot(10),
  "a snapshot arrives while n1 stores entries": withoutWaiting(first.append(0, 5, 5)) +
    first.snapshot(10),
  "entries arrive while n1 takes a snapshot": first.append(0, 5, 5) + first.append(5, 10, 5),
  "a commit arrives while n1 takes a snapshot": first.append(0, 5, 5) + first.append(5, 10, 10),
  "entries arrive while n1 installs a snapshot": withoutWaiting(first.snapshot(2)) +
    first.append(0, 10, 3),
};

const OVERTAKEN_PLANS = Object.entries(OVERTAKING_MESSAGES).flatMap(([name, lines]) => {
  // Heartbeats keep n1 from starting an election during longer work.
  const wait = (FINISH_WORK + first.append(10, 10)).repeat(3);
  const probe = first.append(10, 11, 11);
  return [
    createPlan(name, lines + wait + probe),
    createPlan(`${name}, and the power fails later`, lines + FINISH_WORK + POWER_CUT + probe),
  ];
});

export const SECOND_SNAPSHOT_PLANS: readonly Plan[] = [...OVERTAKEN_PLANS, ...TORN_PLANS];

function createPlan(name: string, script: string): Plan {
  return scriptedPlan(name, oneNodeScenario, `${script}settle 100ms`);
}
