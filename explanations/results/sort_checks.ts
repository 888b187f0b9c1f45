import { RETRY_LABEL } from "@/engine/monitors/mention_retry.ts";
import { NO_EXCEPTION } from "@/engine/no_exception.ts";
import type { CheckResult } from "@/engine/types.ts";
import { runsProgram } from "@/engine/world/provided_code.ts";
import { isFault } from "../story/is_fault.ts";
import { describeFailure } from "./describe_failure.ts";

const ENDLESS_RUN_TITLE = "A run reaches its limit before it can finish.";

/** Kinds of results, from the likeliest cause to the likeliest symptom. */
const RESULT_ORDER = [
  // It names its line, and keeps other checks from being judged.
  "exception",
  // One node goes wrong without any fault, while the test plays the others.
  "local failure",
  "broken rule",
  // If the check for repeated writes fails too, that is the cause.
  "write missed after a retry",
  // Almost any mistake can keep a cluster from making progress.
  "stalled cluster",
  "failure without a run",
  "ran out",
  "not run",
  "passed",
] as const;

/**
 * Sorts checks so that the first is the most useful to fix. Results of one kind keep the order of
 * their suite, which lists a rule before the properties that rest on it. Adds to the messages how
 * each result relates to the other checks.
 */
export function sortChecks(checks: readonly CheckResult[]): CheckResult[] {
  const rank = (check: CheckResult) => RESULT_ORDER.indexOf(classifyResult(check));
  return addSharedCauseCounts(checks).map(addLimitNote)
    .toSorted((one, other) => rank(one) - rank(other));
}

function classifyResult(
  { name, verdict, counterexample: run }: CheckResult,
): typeof RESULT_ORDER[number] {
  if (verdict !== "failed") return verdict;
  // A class can hide the names of checks.
  if (name === NO_EXCEPTION.name || run?.exception || run?.position) return "exception";
  if (run === null) return "failure without a run";
  if (run.label === RETRY_LABEL) return "write missed after a retry";
  const { nodes, events, provided } = run.trace;
  const actors = nodes.filter((id) =>
    runsProgram(provided?.[id]) && events.some(({ node }) => node === id)
  );
  if (actors.length > 1) return run.stall ? "stalled cluster" : "broken rule";
  const hasTestPeers = nodes.some((id) => !runsProgram(provided?.[id]));
  return hasTestPeers && !events.some(isFault) ? "local failure" : "broken rule";
}

/** Says that a limit belongs to no check: the grader reports it for those that happened to run. */
function addLimitNote(check: CheckResult): CheckResult {
  if (check.verdict !== "ran out") return check;
  // The run is about the limit alone, and so is its title.
  if (check.counterexample?.isEndless) return { ...check, promise: ENDLESS_RUN_TITLE };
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
    const otherCount =
      checks.filter((other) => other !== check && mistakeKindOf(other) === kind).length;
    if (kind === undefined || otherCount === 0) return check;
    const otherChecks = otherCount === 1 ? "1 other check" : `${otherCount} other checks`;
    return appendNote(check, `The same mistake probably fails ${otherChecks}.`);
  });
}
