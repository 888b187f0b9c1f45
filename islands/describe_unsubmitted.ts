/** Reminds a learner in a class that they have worked on an exercise, and submitted nothing. */
export function describeUnsubmitted(hasPassedRun: boolean): string {
  return hasPassedRun
    ? "You've passed the public checks, but Run doesn't count. Submit your program to have it graded."
    : "Not submitted yet. Run doesn't count for your grade: only Submit does.";
}
