/** The public runs in which n1 runs the learner's program, and its leader follows a script. */
import { type NodeId, type Plan, scriptedPlan, scriptPeerMessage } from "@/engine/mod.ts";
import { crashInHandler, withoutWaiting } from "@/engine/raft/mod.ts";
import { createAssignment, executeCommand, oneNodeScenario } from "./state_machine.ts";

/** Writes the script lines of n2's messages to one follower. */
export class ScriptedLeader {
  /** @param logTerms the term of each entry in the leader's log. */
  constructor(readonly term: number, readonly logTerms: number[], readonly to: NodeId = "n1") {}

  /** Sends the entries after `prevLogIndex`, up to `lastIndex`. */
  append(prevLogIndex: number, lastIndex: number, leaderCommit = 0): string {
    const entries = this.logTerms.map((term, place) => ({
      term,
      command: { id: `c${place + 1}`, client: "client", body: createAssignment(place + 1) },
    })).slice(prevLogIndex, lastIndex);
    const prevLogTerm = this.logTerms[prevLogIndex - 1] ?? 0;
    return this.send({ type: "AppendEntries", prevLogIndex, prevLogTerm, entries, leaderCommit });
  }

  snapshot(lastIncludedIndex: number): string {
    const data = Array.from(
      { length: lastIncludedIndex },
      (_, place) => createAssignment(place + 1),
    )
      .reduce(executeCommand, {});
    const lastIncludedTerm = this.logTerms[lastIncludedIndex - 1];
    return this.send({ type: "InstallSnapshot", lastIncludedIndex, lastIncludedTerm, data });
  }

  private send(message: object): string {
    return scriptPeerMessage("n2", this.to, { term: this.term, leaderId: "n2", ...message });
  }
}

// The leaders' terms differ from those of their entries, so that a mix-up shows.
const leader = new ScriptedLeader(2, [1, 1, 1, 1, 1, 1, 1, 1, 1]);
const laterLeader = new ScriptedLeader(5, [1, 1, 1, 3, 4, 4]);
const lastLeader = new ScriptedLeader(6, [1, 1, 1, 3, 4, 6]);

const POWER_CUT = "power off n1\nrestart n1\n";

function createPlan(name: string, ...lines: readonly string[]): Plan {
  return scriptedPlan(name, oneNodeScenario, `${lines.join("")}settle 100ms`);
}

/** The deadline for an answer counts only in a calm period, so one must follow at once. */
function answerInCalm(messageScript: string): string {
  return `${withoutWaiting(messageScript)}settle 60ms\n`;
}

/** No message here is an InstallSnapshot, or starts before an entry that n1 has applied. */
export const OWN_SNAPSHOT_PLANS: readonly Plan[] = [
  createPlan(
    "entries after a snapshot",
    leader.append(0, 5, 4),
    leader.append(5, 9, 8),
    leader.append(9, 9, 9),
  ),
  createPlan("the term of a snapshot", laterLeader.append(0, 5, 4), laterLeader.append(4, 5, 5)),
  createPlan(
    "a conflict after a snapshot",
    laterLeader.append(0, 6, 4),
    lastLeader.append(5, 6),
    lastLeader.append(6, 6, 6),
  ),
  createPlan(
    "a crash before the first snapshot",
    leader.append(0, 1),
    POWER_CUT,
    leader.append(1, 2, 2),
  ),
  createPlan(
    "six entries, then a crash",
    leader.append(0, 6, 5),
    POWER_CUT,
    leader.append(6, 7, 7),
  ),
  createPlan(
    "the term of a saved snapshot",
    laterLeader.append(0, 5, 4),
    POWER_CUT,
    laterLeader.append(4, 5, 5),
  ),
];

/** A follower may need the first `settle` to apply. */
export const APPLIED_SNAPSHOT_PLAN: Plan = createPlan(
  "a snapshot of entries that are applied",
  leader.append(0, 3, 3),
  "settle 60ms\n",
  answerInCalm(leader.snapshot(2)),
  leader.append(3, 4, 4),
);

export const FIRST_SNAPSHOT_PLAN: Plan = createPlan(
  "a snapshot for an empty log",
  "settle 10ms\n",
  answerInCalm(leader.snapshot(4)),
  leader.append(4, 5, 5),
);

/** Lasts longer than the longest election timeout. */
export const ONLY_SNAPSHOTS_PLAN: Plan = createPlan(
  "one snapshot after another",
  ...[1, 2, 3, 4, 5, 6, 7, 8].map((index) => `${leader.snapshot(index)}run 90ms\n`),
  leader.snapshot(9),
);

export const OLD_LEADER_PLAN: Plan = createPlan(
  "a snapshot from an older term",
  laterLeader.append(0, 0),
  leader.snapshot(3),
);

export const OLD_ENTRIES_PLAN: Plan = createPlan(
  "late entries from an older term",
  laterLeader.append(0, 4, 4),
  leader.append(2, 5),
);

export const FOLLOWER_PLANS: readonly Plan[] = [
  ...OWN_SNAPSHOT_PLANS,
  // Each crash comes one effect later. The first effects set timers and apply the entries.
  createPlan(
    "crashes while taking a snapshot",
    leader.append(0, 5),
    ...[6, 7, 8, 9].map((count) => crashInHandler(leader.append(5, 5, 4), count)),
    leader.append(5, 6, 6),
  ),
  FIRST_SNAPSHOT_PLAN,
  createPlan(
    "a snapshot for a short log",
    leader.append(0, 2),
    leader.snapshot(4),
    leader.append(4, 5, 5),
  ),
  createPlan(
    "a snapshot, then a crash",
    leader.append(0, 2),
    leader.snapshot(4),
    POWER_CUT,
    leader.append(4, 5, 5),
  ),
  createPlan(
    "crashes while installing snapshots",
    leader.append(0, 1),
    ...[2, 3, 4, 5].map((count) =>
      crashInHandler(leader.snapshot(count), count) + leader.append(count, count)
    ),
  ),
  createPlan("a late snapshot", leader.append(0, 3), leader.snapshot(2), leader.append(3, 4, 4)),
  createPlan(
    "a second snapshot comes late",
    leader.snapshot(2),
    leader.append(2, 5, 3),
    leader.snapshot(4),
    POWER_CUT,
    leader.append(5, 6, 6),
  ),
  APPLIED_SNAPSHOT_PLAN,
  createPlan("an old snapshot after a restart", leader.snapshot(4), POWER_CUT, leader.snapshot(2)),
  createPlan(
    "a snapshot that conflicts",
    leader.append(0, 4),
    laterLeader.snapshot(4),
    laterLeader.append(4, 5, 5),
  ),
  createPlan("late entries", leader.snapshot(4), leader.append(0, 2), leader.append(4, 5, 5)),
  createPlan(
    "old and new entries together",
    leader.snapshot(4),
    leader.append(2, 6),
    leader.append(6, 6, 6),
  ),
];
