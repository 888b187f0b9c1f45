import type { PartOfTotal } from "./score.ts";

/** The first verdicts on programs that the graders' authors had not seen. */
export interface UnseenRound {
  readonly caught: PartOfTotal;
  readonly accepted: PartOfTotal;
  readonly note?: string;
}

/**
 * All rounds, oldest first. A round cannot be repeated: after its first grading, the graders were
 * improved, and nearly all its programs became part of `solutions/`. `/about/grader` describes the method.
 */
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
