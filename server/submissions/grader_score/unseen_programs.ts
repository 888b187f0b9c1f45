import type { PartOfTotal } from "./score.ts";

/** The first verdicts on programs whose writers had seen no grader. */
export interface UnseenRates {
  readonly caught: PartOfTotal;
  readonly accepted: PartOfTotal;
}

/**
 * The latest blind trial. Never raise a count when a grader improves: a new rate needs new programs.
 * `docs/contributing/blind_trial.tsv` lists the programs, and `/about/grader` describes the method.
 */
export const UNSEEN_TRIAL = {
  version: "2.0",
  raft: { caught: { count: 23, of: 24 }, accepted: { count: 8, of: 8 } },
  others: { caught: { count: 22, of: 22 }, accepted: { count: 12, of: 12 } },
  miss: "They missed a Raft follower that answers a heartbeat at once, and so confirms entries " +
    "that it has not synced yet.",
};

export function describeRates({ caught, accepted }: UnseenRates): string {
  return `caught ${caught.count} of ${caught.of} wrong programs, ` +
    `and accepted ${accepted.count} of ${accepted.of} correct ones`;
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
