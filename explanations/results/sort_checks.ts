import type { CheckResult } from "@/engine/types.ts";
import { describeFailure } from "./describe_failure.ts";

const VERDICT_ORDER: readonly CheckResult["verdict"][] = ["failed", "ran out", "not run", "passed"];

/**
 * Sorts the checks of a result for a list: failed ones first, passed ones last. Adds to the
 * messages how each result relates to the other checks.
 */
export function sortChecks(checks: readonly CheckResult[]): CheckResult[] {
  return addSharedCauseCounts(checks).map(addLimitNote).toSorted((one, other) =>
    VERDICT_ORDER.indexOf(one.verdict) - VERDICT_ORDER.indexOf(other.verdict)
  );
}

/** Says that a limit belongs to no check: the grader reports it for those that happened to run. */
function addLimitNote(check: CheckResult): CheckResult {
  if (check.verdict !== "ran out") return check;
  return appendNote(
    check,
    "The limit applies to your whole program, so the cause may have nothing to do with this check.",
  );
}

/** Appends a note to a check's message, and to the sentence that pages show in its place. */
function appendNote<Check extends CheckResult>(check: Check, note: string): Check {
  const { counterexample } = check;
  const sentence = counterexample?.sentence && [...counterexample.sentence, ` ${note}`];
  return {
    ...check,
    message: `${describeFailure(check)} ${note}`,
    ...sentence && { counterexample: { ...counterexample, sentence } },
  };
}

/** Labels of a learner's monitor that reported a failure in a correct run, or missed one. */
const MONITOR_MISTAKE_LABELS = ["false alarm", "not reported"];

/**
 * Adds to each failed check's message how many other checks probably fail for the same reason. A
 * single mistake in a learner's monitor makes most checks fail, since they show it similar runs.
 */
function addSharedCauseCounts<Check extends CheckResult>(
  checks: readonly Check[],
): readonly Check[] {
  const mistakeKindOf = ({ counterexample }: Check) =>
    MONITOR_MISTAKE_LABELS.find((label) => label === counterexample?.label);
  return checks.map((check) => {
    const kind = mistakeKindOf(check);
    const otherCount = checks.filter((other) =>
      other !== check && mistakeKindOf(other) === kind
    ).length;
    if (kind === undefined || otherCount === 0) return check;
    const otherChecks = otherCount === 1 ? "1 other check" : `${otherCount} other checks`;
    return appendNote(check, `The same mistake probably fails ${otherChecks}.`);
  });
}
