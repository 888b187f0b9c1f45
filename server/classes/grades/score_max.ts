/** Maximum score of a submission, and of an exercise in a gradebook. */
export const SCORE_MAX = 100;
