import { formatCount } from "./format_count.ts";

/** Progress of the deep check for a submission that has passed. */
export interface DeepCheckState {
  /** "inconclusive": no slice could finish, or the exercise has no random runs. */
  readonly state: "under way" | "survived" | "failed" | "inconclusive";
  /** Number of runs so far, beyond those of the verdict. */
  readonly runs: number;
}

/** Describes a deep check in a sentence or two. */
export function describeDeepCheck({ state, runs }: DeepCheckState): string {
  switch (state) {
    case "under way":
      return "The deep check is under way: it tries many more runs whenever the server is idle.";
    case "survived":
      return `This program also survived ${formatCount(runs, "more run")} in the deep check.`;
    case "failed":
      return "The deep check tried more runs, and one of them breaks this program.";
    case "inconclusive":
      return "The deep check has no result for this program. That doesn't count against you.";
  }
}

/** Tells a learner what a finding means for them. */
export function describeFindingEffect(showsPoints: boolean): string {
  return showsPoints
    ? "You have still passed, and your points have not changed."
    : "You have still passed.";
}
