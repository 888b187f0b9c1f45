import type { PartOfTotal } from "./score.ts";

/** The first verdicts on programs that the graders' authors had not seen. */
export interface UnseenRound {
  readonly caught: PartOfTotal;
  readonly accepted: PartOfTotal;
  readonly note?: string;
}

/**
 * The latest round, which covered all exercises. A round cannot be repeated, since the graders are
 * improved after its first grading. `/about/grader` describes the method.
 */
export const LATEST_UNSEEN_ROUND = {
  caught: { count: 96, of: 100 },
  caughtWithDeepCheck: { count: 99, of: 100 },
  accepted: { count: 29, of: 30 },
  note: "The run of the rejected program shows a real mistake, and the program passes once that " +
    "is corrected. Four wrong programs shared the mistake, and also fail without it. The deep " +
    "check rejected none of the other 29.",
} as const;

/** The earlier rounds of 22 exercises, oldest first. */
export const UNSEEN_ROUNDS: readonly UnseenRound[] = [
  {
    caught: { count: 84, of: 100 },
    accepted: { count: 40, of: 40 },
    note:
      "Before they drew their runs from each task's limits, the graders caught 62 of the same programs.",
  },
  { caught: { count: 76, of: 100 }, accepted: { count: 40, of: 40 } },
  {
    caught: { count: 88, of: 100 },
    accepted: { count: 39, of: 40 },
    note:
      "The rejected program turned out to be wrong. One of the wrong programs was caught only " +
      "because it shared that mistake.",
  },
  {
    caught: { count: 94, of: 100 },
    accepted: { count: 40, of: 40 },
    note: "With each of three other seeds, the same graders caught 94 and accepted 40.",
  },
];

/** The rounds of primary-backup, paxos, gossip-membership and sharded-store, oldest first. */
export const UNSEEN_ROUNDS_OF_LATER_EXERCISES: readonly UnseenRound[] = [
  { caught: { count: 58, of: 60 }, accepted: { count: 19, of: 20 } },
  {
    caught: { count: 47, of: 60 },
    accepted: { count: 20, of: 20 },
    note: "From here on, the model was asked for mistakes that need rare or long runs.",
  },
  {
    caught: { count: 44, of: 45 },
    accepted: { count: 15, of: 15 },
    note: "Without gossip, whose grader had judged all programs of round 2 correctly.",
  },
];

/** The first verdicts on public programs that people wrote. Each is in one of the first three groups. */
export interface PeopleRound {
  readonly passed: number;
  readonly hadBugs: number;
  /** Programs that failed only because they assume something other than the task. */
  readonly assumedOtherwise: number;
  /** Programs that failed, and also failed a check whose promise they keep. */
  readonly hadFalseAlarm: number;
}

/** Oldest first. */
export const PEOPLE_ROUNDS: readonly PeopleRound[] = [
  { passed: 6, hadBugs: 13, assumedOtherwise: 6, hadFalseAlarm: 5 },
  { passed: 4, hadBugs: 5, assumedOtherwise: 3, hadFalseAlarm: 7 },
];
