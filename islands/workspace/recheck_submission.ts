/** Keeps a hidden failure in the results of Run until it is fixed. */
import { sortChecks } from "@/explanations/results/sort_checks.ts";
import type { ReplayOutcome, RunCheckResult, SavedCounterexample } from "../run/protocol.ts";
import type { ClientRunOutcome } from "../run/run_client.ts";
import { readSubmission, replayOnServer } from "./api_client.ts";
import { RECHECK_PREFIX } from "./list_checks.ts";
import { addResults, type HiddenTest, replayHiddenTest } from "./run_saved_tests.ts";
import { isSameTest, toSavedTest } from "./saved_tests.ts";

/** Maximum number of failed checks that one Run repeats. Each counts against a rate limit. */
const RECHECKS_MAX = 3;

const NO_RUN_MESSAGE = "It has no run to replay, so submit again.";

export interface RecheckOptions {
  readonly source: string;
  /** The learner's last failed submission, unless a later one has passed. */
  readonly failedSubmission: string | undefined;
  /** The tests that the outcome already has. */
  readonly savedTests: readonly SavedCounterexample[];
  /** Returns false once the result is no longer needed. */
  readonly isLatest: () => boolean;
  /** Overridable for tests. */
  readonly server?: { read: typeof readSubmission; replay: typeof replayOnServer<ReplayOutcome> };
}

/** Once all stages pass, adds how the submission's failing runs end with this program. */
export async function recheckSubmission(
  outcome: ClientRunOutcome,
  options: RecheckOptions,
): Promise<ClientRunOutcome> {
  const { failedSubmission } = options;
  const hasPassed = outcome.kind === "done" && outcome.verdict === "passed" &&
    !outcome.stages?.hasMore;
  if (!hasPassed || failedSubmission === undefined) return outcome;
  const results = await replayFailures(failedSubmission, options)
    .catch((error: Error) => [createUnjudged("A hidden check.", error.message)]);
  const named = results.map((each, index) => ({ ...each, name: `${RECHECK_PREFIX}${index + 1}` }));
  return addResults(outcome, named);
}

/** Stops at the first run that still fails, since one failure is enough to work on. */
async function replayFailures(id: string, options: RecheckOptions): Promise<RunCheckResult[]> {
  const { source, savedTests, isLatest } = options;
  const { read, replay } = options.server ?? { read: readSubmission, replay: replayOnServer };
  const { verdict, firstFailure } = await read(id);
  const checks = verdict?.checks ?? (firstFailure ? [firstFailure] : []);
  const failures = sortChecks(checks).filter((each) => each.verdict === "failed");
  const results: RunCheckResult[] = [];
  for (const { promise, message, counterexample } of failures.slice(0, RECHECKS_MAX)) {
    if (!isLatest()) break;
    if (counterexample === null) {
      results.push(createUnjudged(promise, NO_RUN_MESSAGE));
      continue;
    }
    const test: HiddenTest = {
      ...toSavedTest({ promise, message, counterexample }, id),
      submission: id,
    };
    if (savedTests.some((each) => each.submission === id && isSameTest(each, test))) continue;
    const result = await replayHiddenTest(test, { source, replay, failedSubmission: id });
    results.push(result);
    if (result.verdict === "failed" || result.verdict === "ran out") break;
  }
  return results;
}

function createUnjudged(promise: string, message: string): RunCheckResult {
  return { name: "", promise, verdict: "not run", message, counterexample: null, coverage: "" };
}
