import { EVENTS_SHOWN } from "@/engine/counterexamples/events_shown.ts";
import type { CheckOutcome, ReplayedRun } from "@/engine/counterexamples/replay_request.ts";
import { NO_EXCEPTION } from "@/engine/no_exception.ts";
import type { FirstAnswer } from "@/explanations/results/first_answers.ts";
import {
  type ReplayOutcome,
  type RunCheckResult,
  SAVED_TEST_PREFIX,
  type SavedCounterexample,
  type Staging,
} from "../run/protocol.ts";
import type { ClientRunOutcome, RunClient } from "../run/run_client.ts";
import { listShownNodes } from "../trace_viewer/list_shown_nodes.ts";
import { replayOnServer } from "./api_client.ts";

const SKIPPED_ACTIONS_MESSAGE = "Its run no longer applies, so submit again. " +
  "Your program now sends other messages or sets other timers, and the replay had to skip steps. " +
  "The rest of the run does not show whether the mistake is fixed.";

/** A saved test from a submission. Its plan is hidden, so the browser cannot run it. */
export type HiddenTest = SavedCounterexample & { readonly submission: string };

type Failure = Pick<CheckOutcome, "failedAt" | "message">;

type DoneOutcome = Extract<ClientRunOutcome, { kind: "done" }>;

interface ReplayOptions {
  readonly source: string;
  /** The submission whose failure is still open. Its runs pass only if no action is skipped. */
  readonly failedSubmission?: string;
  /** Replays a failed check of a submission. Overridable for tests. */
  readonly replay?: typeof replayOnServer<ReplayOutcome>;
}

export interface SavedTestsRunOptions extends ReplayOptions {
  /** Runs the program in the browser. */
  readonly client: Pick<RunClient, "run">;
  readonly savedTests: readonly SavedCounterexample[];
  readonly firstSeed: number | undefined;
  readonly staging?: Staging;
  /** Returns false once the result is no longer needed. */
  readonly isLatest: () => boolean;
  /** Called once if all saved tests have run, while the public checks are passing so far. */
  readonly onFirstAnswer: (answer: FirstAnswer) => void;
}

/**
 * Runs the public checks and the saved tests. Meanwhile, the server replays the saved tests from
 * submissions.
 */
export async function runWithSavedTests(
  {
    client,
    source,
    savedTests,
    firstSeed,
    staging,
    isLatest,
    failedSubmission,
    replay,
    onFirstAnswer,
  }: SavedTestsRunOptions,
): Promise<ClientRunOutcome> {
  let isNeeded = true;
  const hiddenTestReplays = replayHiddenTests(savedTests.filter(isHidden), {
    source,
    failedSubmission,
    replay,
  }, () => isNeeded && isLatest());
  const browserTests = savedTests.filter((test) => !isHidden(test));
  let hasEnded = false;
  const earlyResults: RunCheckResult[] = [];
  const passing = Promise.withResolvers<void>();
  Promise.all([hiddenTestReplays, passing.promise]).then(([replayed]) => {
    const hasFailed = findFailedVerdict([...earlyResults, ...replayed]) !== undefined;
    if (!hasEnded) onFirstAnswer(hasFailed ? "saved test failed" : "no failures");
  });
  const outcome = await client.run(source, {
    onCheck: (check) => earlyResults.push(check),
    onProgress: (isPassing) => isPassing && passing.resolve(),
  }, {
    savedTests: browserTests,
    firstSeed,
    staging,
  });
  hasEnded = true;
  isNeeded = outcome.kind === "done";
  if (outcome.kind !== "done") return outcome;
  const replayedTests = [...await hiddenTestReplays];
  const browserResults = outcome.checks.slice(0, browserTests.length);
  const results = savedTests.map((test, index) => ({
    ...(isHidden(test) ? replayedTests : browserResults).shift()!,
    name: `${SAVED_TEST_PREFIX}${index + 1}`,
  }));
  return addResults({ ...outcome, checks: outcome.checks.slice(browserTests.length) }, results);
}

/** Puts results before those of an outcome, and updates its verdict. */
export function addResults(outcome: DoneOutcome, results: readonly RunCheckResult[]): DoneOutcome {
  const checks = [...results, ...outcome.checks];
  return { ...outcome, verdict: findFailedVerdict(checks) ?? outcome.verdict, checks };
}

function findFailedVerdict(checks: readonly RunCheckResult[]): "failed" | "ran out" | undefined {
  return (["failed", "ran out"] as const).find((failure) =>
    checks.some(({ verdict }) => verdict === failure)
  );
}

function isHidden(test: SavedCounterexample): test is HiddenTest {
  return test.submission !== undefined;
}

/** Replays one test after another, since the server limits concurrent replays. Never rejects. */
async function replayHiddenTests(
  tests: readonly HiddenTest[],
  options: ReplayOptions,
  isNeeded: () => boolean,
): Promise<readonly RunCheckResult[]> {
  const results: RunCheckResult[] = [];
  for (const test of tests) {
    if (!isNeeded()) break;
    results.push(await replayHiddenTest(test, options));
  }
  return results;
}

/** Replays a failed check of a submission with another program. Never rejects. */
export async function replayHiddenTest(
  test: HiddenTest,
  { source, failedSubmission, replay = replayOnServer }: ReplayOptions,
): Promise<RunCheckResult> {
  const { submission, check, schedule } = test;
  const outcome = await replay(submission, { check, schedule, source })
    .catch((error: Error): ReplayOutcome => ({ kind: "our fault", reason: error.message }));
  const result = toCheckResult(test, outcome);
  // A replay has only the actions that were possible.
  const performed = outcome.kind === "played" ? outcome.played?.counterexample.schedule : undefined;
  const isInconclusive = result.verdict === "passed" && performed!.length < schedule.length;
  return isInconclusive && submission === failedSubmission
    ? { ...result, verdict: "not run", message: SKIPPED_ACTIONS_MESSAGE }
    : result;
}

function toCheckResult(test: HiddenTest, outcome: ReplayOutcome): RunCheckResult {
  const { check: name, promise, submission } = test;
  const emptyResult = {
    name,
    promise,
    submission,
    message: "",
    counterexample: null,
    coverage: "",
  };
  if (outcome.kind !== "played") {
    const verdict = outcome.kind === "ran out" ? "ran out" : "not run";
    return { ...emptyResult, verdict, message: outcome.reason };
  }
  if (outcome.played === null) {
    return {
      ...emptyResult,
      verdict: "not run",
      message: "The exercise no longer has this check.",
    };
  }
  const failure = findFailure(outcome.played);
  return failure === undefined ? { ...emptyResult, verdict: "passed" } : {
    ...emptyResult,
    verdict: "failed",
    message: failure.message,
    counterexample: toShownRun(test, outcome.played, failure),
  };
}

/**
 * Returns the outcome of the test's own check if it failed. Otherwise, returns the exception that
 * ended the run, if any, since the check can no longer fail after it.
 */
function findFailure(
  { judgements: [own, ...others], counterexample: { trace } }: ReplayedRun,
): Failure | undefined {
  // If a class hides the names of checks, only the trace has the exception.
  const { step, threw = "" } = trace.events.find((event) => event.threw !== undefined) ?? {};
  const thrown = others.find(({ name }) => name === NO_EXCEPTION.name) ??
    { failedAt: step, message: threw };
  return [own, thrown].find(({ failedAt }) => failedAt !== undefined);
}

/** Returns as much of the run as a new counterexample would show, with the nodes that take part. */
function toShownRun(
  test: HiddenTest,
  { counterexample }: ReplayedRun,
  { failedAt: culprit = 0 }: Failure,
) {
  const { trace } = counterexample;
  const events = trace.events.slice(0, Math.max(culprit, EVENTS_SHOWN));
  const nodes = listShownNodes({ nodes: trace.nodes, events }, test.nodes);
  const shownTrace = { ...trace, nodes, events };
  return { ...counterexample, culprit, schedule: test.schedule, trace: shownTrace };
}
