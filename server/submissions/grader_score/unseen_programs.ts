/**
 * The first verdicts on programs whose writers had seen no grader. Once a grader is improved to catch
 * one of them, a new round needs new programs. `/about/grader` describes the method.
 */
export const LATEST_UNSEEN_ROUND = {
  version: "1.5.0",
  caught: { count: 58, of: 60 },
  caughtWithDeepCheck: { count: 59, of: 60 },
  accepted: { count: 20, of: 20 },
  note: "Only the deep check caught a checker that confuses two open writes of the same value. " +
    "Nothing caught a Raft leader that starts an election too soon after stepping down.",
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
