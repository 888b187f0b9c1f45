/**
 * The first verdicts on programs whose writers had seen no grader. Once a grader is improved to catch
 * one of them, a new round needs new programs. `/about/grader` describes the method.
 */
export const LATEST_UNSEEN_ROUND = {
  version: "1.6.0",
  repositoryCount: 33,
  exerciseCount: 13,
  caught: { count: 38, of: 40 },
  accepted: { count: 15, of: 15 },
  note: "They missed a store that serves a stale read after a retry and a late reply, and a " +
    "Raft node that saves a new term with its old vote. So did the deep check, which gives a " +
    "passing program up to 20 times the random runs.",
} as const;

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
