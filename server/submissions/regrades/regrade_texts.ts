import type { StoredRegrade } from "./regrades.ts";
import type { RegradePolicy, VerdictChange } from "@/lib/verdict_change.ts";

/** Labels of the options for which submissions to regrade. */
export const REGRADE_SCOPE_TEXTS: Readonly<Record<StoredRegrade["scope"], string>> = {
  best: "Each learner's best",
  latest: "Each learner's latest",
  all: "All of them",
  findings: "Findings of the deep check",
};

/** Descriptions of the changes between two verdicts. */
export const VERDICT_CHANGE_TEXTS: Readonly<Record<VerdictChange, string>> = {
  "loses pass": "Would lose a pass",
  "lower": "Fewer points",
  "gains pass": "Would pass",
  "higher": "More points",
  "other verdict": "Other verdict, same points",
  "not judged": "Grader error",
  "same": "No change",
};

export const REGRADE_POLICY_TEXTS: Readonly<
  Record<RegradePolicy, { name: string; description: string }>
> = {
  "never lower": {
    name: "Never lower",
    description: "Applies only verdicts that improve or stay equal.",
  },
  "keep passes": {
    name: "Lower points, keep passes",
    description: "Scores may drop, but nobody loses a pass.",
  },
  "take passes": {
    name: "Everything",
    description: "Learners who passed only with the old grader lose their pass.",
  },
};

/** Describes the progress of a regrade. */
export function describeRegradeProgress(
  { state, all, tried, applied, decided }: StoredRegrade,
): string {
  switch (state) {
    case "running":
      return tried < all ? `Dry run: ${tried} of ${all}` : "Ready for approval";
    case "cancelled":
      return `Cancelled after ${tried} of ${all}`;
    case "applying":
      return `Applying: ${decided} of ${all}`;
    case "applied":
      return `Applied to ${applied} of ${all}`;
    case "undoing":
      return `Undoing: ${decided} of ${all}`;
    case "undone":
      return "Undone";
  }
}
