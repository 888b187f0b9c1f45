/** Number of questions about their own program that a learner gets, and that a checkoff has. */
export const QUESTION_COUNTS = { learner: 3, checkoff: 5 } as const;

/** Returns whether an exercise has such questions. A monitor is no node, so it sends nothing. */
export function hasQuestions({ unit }: { readonly unit: string }): boolean {
  return unit !== "Judge it";
}
