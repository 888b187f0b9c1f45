import type { BreakTaskName } from "@/lib/raft_lab/break_tasks.ts";
import type { RaftMistake } from "./raft_mistake.ts";
import type { TaskRecord } from "./task_runs.ts";

/** The mistake in a task's program, and a short run that breaks it, for learners who ask. */
export type BreakSolution = Pick<RaftMistake, "run" | "mistake">;

/** The solutions of all "Break it" tasks, except for the task of the day. */
export const BREAK_SOLUTIONS: Readonly<Record<BreakTaskName, BreakSolution>> = {
  "two-leaders-one-term": {
    run: "160t5",
    mistake: "Each server votes for every candidate that asks, even in one term.",
  },
  "a-server-that-lies": {
    run: "0t1.0t2",
    mistake: "n3 votes for every candidate that asks, even in one term.",
  },
  "two-leaders-of-four": {
    run: "172t2",
    mistake: "Half of the servers count as a majority.",
  },
  "leader-deletes": {
    run: "218m1.251t3",
    mistake: "A new leader deletes all entries after its commit index.",
  },
  "leader-without-write": {
    run: "199c13.239m1",
    mistake: "Servers vote without comparing logs.",
  },
  "gap-in-log": {
    run: "0t3.51m3.51m3.93m3",
    mistake: "A follower accepts entries even if it lacks the ones before them.",
  },
  "vote-after-restart": {
    run: "0c12.220x3.250r3",
    mistake: "After a crash, a server has forgotten whom it voted for.",
  },
  "term-after-restart": {
    run: "0c12.0t2.45x3.63r3",
    mistake: "After a crash, a server has forgotten its term, and votes in it again.",
  },
  "write-lost-in-crash": {
    run: "0c12.57t2.97m2.338x3.370r3",
    mistake: "After a crash, a server starts with an empty log.",
  },
  "clocks-that-disagree": {
    run: "0k1-200.100c13.150t1.198c12.200t2",
    mistake: "Servers take the numbers of their terms from their clocks. If a clock is slow, " +
      "a server stands again in a term in which it has voted.",
  },
  "late-replies": {
    run: "0c12.0t1.0t2.0t2.14t1",
    mistake: "A candidate also counts the votes that it got in earlier terms.",
  },
  "executed-too-early": {
    run: "234m1.234t2",
    mistake: "A follower executes an entry before the leader has committed it.",
  },
  "two-different-commands": {
    run: "0t1.66t5.67m1.124m5",
    mistake: "A follower keeps its own entry if the leader's differs.",
  },
  "leader-with-short-log": {
    run: "262m1.319m1.324c12",
    mistake: "Voters compare the terms of the last entries, but not the lengths of logs.",
  },
  "leader-with-long-log": {
    run: "0t2.108c23.108t3.116m2.150m3",
    mistake: "Voters compare the lengths of logs, but not the terms of the last entries.",
  },
  "hasty-leader": {
    run: "234t4.430c14.435m4.640m4",
    mistake: "A new leader treats its whole log as committed.",
  },
  "entries-of-different-leaders": {
    run: "0t3.14c23.45t2.66m3.88m2",
    mistake: "A follower checks that it has an entry before the new ones, but not from which " +
      "term.",
  },
  "messages-out-of-order": {
    run: "0t1.40c13.216m3.249c23",
    mistake: "Every message shortens a follower's log, even an old one.",
  },
  "figure-8": {
    run: "0t1.57m1.57c13.57c14.57c15.57m1.87t5.146c35.146c45.146m5.146x5.146r5.160h13." +
      "160h14.160h35",
    mistake: "A leader commits entries of earlier terms as soon as most servers have them.",
  },
};

/**
 * Returns the record for a task: the fewest steps of any learner's run or of the site's own
 * solution.
 */
export function findFewestSteps(
  { name, run }: { readonly name: string; readonly run: string },
  records: readonly TaskRecord[],
): number {
  const recordSteps = records.find(({ task }) => task === name)?.fewest ?? Infinity;
  return Math.min(countSteps(run), recordSteps);
}

/** Levels of difficulty, easy first, by the number of steps in the site's own solution. */
export const DIFFICULTIES = [
  { title: "Easy", about: "One or two steps are enough.", stepsMax: 2 },
  { title: "Medium", about: "Our solutions have three or four steps.", stepsMax: 4 },
  { title: "Hard", about: "Our solutions have five steps or more.", stepsMax: Infinity },
] as const;

/** Returns a task's level. Learners' records do not change it, so the list keeps its order. */
export function findDifficulty(task: BreakTaskName): typeof DIFFICULTIES[number] {
  return DIFFICULTIES.find(({ stepsMax }) => countSteps(BREAK_SOLUTIONS[task].run) <= stepsMax)!;
}

function countSteps(run: string): number {
  return run.split(".").length;
}
