import type { PartOfTotal } from "./score.ts";

/** The first verdicts on programs whose writers had seen no grader. */
interface UnseenTrial {
  readonly caught: PartOfTotal;
  readonly accepted: PartOfTotal;
  /** Names the wrong verdicts. */
  readonly note: string;
}

/** The version whose graders all of `UNSEEN_TRIALS` measured. */
export const UNSEEN_TRIALS_VERSION = "1.6.0";

/**
 * Oldest first. Never raise a count when a grader improves: a rate for a newer version needs new
 * programs. `/about/grader` describes the method.
 */
export const UNSEEN_TRIALS: readonly UnseenTrial[] = [
  {
    caught: { count: 38, of: 40 },
    accepted: { count: 15, of: 15 },
    note: "The fixes came from 33 repositories, and fit 13 exercises. The graders missed a store " +
      "that serves a stale read after a retry and a late reply, and a Raft node that saves a new " +
      "term with its old vote. So did the deep check, which gives a passing program up to 20 " +
      "times the random runs.",
  },
  {
    caught: { count: 34, of: 39 },
    accepted: { count: 15, of: 16 },
    note: "It covered 16 exercises. Ten of the mistakes were adapted to the task. The graders " +
      "missed three in Raft, one in a lock and one in a quorum register. They also rejected a " +
      "correct Raft whose followers apply entries a moment later.",
  },
];

export const UNSEEN_TOTAL = { caught: sumTrials("caught"), accepted: sumTrials("accepted") };

function sumTrials(figure: "caught" | "accepted"): PartOfTotal {
  return UNSEEN_TRIALS.map((trial) => trial[figure])
    .reduce((sum, part) => ({ count: sum.count + part.count, of: sum.of + part.of }));
}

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
