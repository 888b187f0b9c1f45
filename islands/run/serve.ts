import "@/sandbox/inner/lockdown.ts";
import type { Guest } from "@/engine/world/guest.ts";
import { recordDemo } from "@/engine/counterexamples/record_demo.ts";
import { OutputBuffer } from "@/engine/counterexamples/output_buffer.ts";
import { recordSampleOutput } from "@/engine/counterexamples/record_output.ts";
import { handleReplayRequest } from "@/engine/counterexamples/replay_request.ts";
import { recordWalk } from "@/engine/schedulers/run_scenario.ts";
import { runSuite, type SuiteResult, summarizeResults } from "@/engine/run_suite.ts";
import type { Suite } from "@/engine/suite.ts";
import type { CheckResult, Output, Stats } from "@/engine/types.ts";
import { createLineGuest } from "@/languages/create_line_guest.ts";
import type { Program } from "@/languages/language.ts";
import { PUBLIC_CHECK_SEED } from "@/lib/public_check_seed.ts";
import { toErrorOutcome } from "./to_error_outcome.ts";
import type {
  ClusterRequest,
  DemoOutcome,
  DemoRequest,
  ReplayOutcome,
  ReplayRunRequest,
  RunAnswer,
  RunOutcome,
  RunRequest,
  TraceRequest,
} from "./protocol.ts";
import type { Runtime } from "./runtime.ts";
import { replaySavedTest } from "./saved_test_replay.ts";
import { runCluster } from "./serve_cluster.ts";

/** Time limit for the additional random runs, if no check fails. */
export const RANDOM_RUNS_MS_MAX = 2_000;

/** Time limit for finding failures of the other checks, once a check has failed. */
const TIME_AFTER_FAILURE_MS_MAX = 500;

/** Interval between progress messages. */
const PROGRESS_INTERVAL_MS = 100;

type AnyRequest = RunRequest | TraceRequest | ReplayRunRequest | DemoRequest | ClusterRequest;

/** The part of the worker's global scope that is used, so that tests can replace it. */
export interface RunWorkerScope {
  onmessage: ((event: MessageEvent<AnyRequest>) => void) | null;
  postMessage(answer: RunAnswer): void;
}

export interface ServeOptions {
  /** Default: the worker's global scope. */
  readonly scope?: RunWorkerScope;
  /** Returns the time in milliseconds. Default: the real time. */
  readonly now?: () => number;
}

/**
 * Answers the page's requests in the worker. To check a program, it runs the public checks of the
 * exercise: first with a fixed seed, and then with as many other seeds as `RANDOM_RUNS_MS_MAX`
 * allows.
 */
export function serveRuns(
  suite: Suite,
  runtime: Runtime,
  { scope = globalThis as unknown as RunWorkerScope, now = () => performance.now() }: ServeOptions =
    {},
): void {
  const post = (answer: RunAnswer) =>
    scope.postMessage(runtime.language.translate(answer, runtime.api));
  scope.onmessage = ({ data }) => {
    const { id } = data;
    if (data.kind === "trace") return post(recordTrace(suite, runtime, data));
    if (data.kind === "play") return post({ ...replayCounterexample(suite, runtime, data), id });
    if (data.kind === "demo") return post({ ...runDemo(suite, runtime, data), id });
    // The lab's monitors read the messages of a cluster, so these keep the engine's names.
    if (data.kind === "cluster") return scope.postMessage({ ...runCluster(runtime, data), id });
    post({ ...runPublicChecks({ suite, runtime, request: data, post, now }), id });
  };
  scope.postMessage({ kind: "ready" });
}

/**
 * Records a random run. The server records the same trace for this program, plan and seed, byte for
 * byte.
 */
function recordTrace(
  suite: Suite,
  runtime: Runtime,
  { id, source, plan: name, seed }: TraceRequest,
): RunAnswer {
  const plan = suite.checks.flatMap(({ plans }) => plans).find((each) => each.name === name);
  if (plan === undefined) return { kind: "our fault", id, reason: `There is no plan "${name}"` };
  const guest = runtime.createGuest({ source, exports: suite.exports });
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest, seed, slug: suite.slug, stats };
  const { scenario } = plan;
  return {
    kind: "trace",
    id,
    trace: recordWalk({ runContext, scenario, seed, monitors: [] }).trace,
  };
}

/** Replays a counterexample's schedule, as the server does for hidden checks. */
function replayCounterexample(
  suite: Suite,
  runtime: Runtime,
  { source, replay }: ReplayRunRequest,
): ReplayOutcome {
  try {
    const guest = runtime.createGuest({ source, exports: suite.exports });
    guest.instantiate();
    const runSetup = { suite, guest, seed: replay.claim.seed };
    const result = handleReplayRequest(replay, {
      ...runSetup,
      createLineGuest: () =>
        createLineGuest(runtime.createGuest, { source, exports: suite.exports }),
    });
    return { kind: "played", ...result };
  } catch (error) {
    return toErrorOutcome(error);
  }
}

function runDemo(suite: Suite, runtime: Runtime, { source, name }: DemoRequest): DemoOutcome {
  const demos = (suite.demos ?? []).map(({ about, plan }) => ({
    name: plan.name,
    about: runtime.language.translateText?.(about, runtime.api) ?? about,
  }));
  if (name === undefined) return { kind: "demo", demos, run: null };
  try {
    const guest = runtime.createGuest({ source, exports: suite.exports });
    guest.instantiate();
    return {
      kind: "demo",
      demos,
      run: recordDemo({ suite, guest, seed: PUBLIC_CHECK_SEED }, name),
    };
  } catch (error) {
    return toErrorOutcome(error);
  }
}

interface PublicCheckOptions {
  readonly suite: Suite;
  readonly runtime: Runtime;
  readonly request: RunRequest;
  readonly post: (answer: RunAnswer) => void;
  readonly now: () => number;
}

function runPublicChecks(
  { suite, runtime, request, post, now }: PublicCheckOptions,
): RunOutcome {
  const { id, source, savedTests = [], firstSeed } = request;
  const requestMs = now();
  try {
    const guest = runtime.createGuest({ source, exports: suite.exports });
    const onCheck = (check: CheckResult) => post({ kind: "check", id, check });
    // Throws if the program cannot be loaded, so that no check gets a verdict.
    guest.instantiate();
    const savedResults = savedTests.map((each, index) => {
      const result = replaySavedTest(suite, guest, { test: each, number: index + 1 });
      onCheck(result);
      return result;
    });
    const firstResult = runSuite(suite, guest, { seed: PUBLIC_CHECK_SEED, onCheck });
    const onProgress = (stats: Stats) => post({ kind: "progress", id, stats });
    const resultWithOtherSeeds = tryOtherSeeds({
      suite,
      guest,
      firstResult,
      now,
      onProgress,
      firstSeed,
      // A slower language has used much of the time already, and learners should not wait longer.
      startMs: runtime.language.cpuFactor > 1 ? requestMs : undefined,
    });
    const checks = [...savedResults, ...resultWithOtherSeeds.checks];
    const stats = { schedules: 0, events: 0, states: 0 };
    const output = checks.some(({ counterexample }) => counterexample !== null)
      ? undefined
      : recordSampleOutput(suite, { guest, seed: PUBLIC_CHECK_SEED, slug: suite.slug, stats });
    return {
      kind: "done",
      ...output && { output },
      ...resultWithOtherSeeds,
      verdict: summarizeResults([], checks).verdict,
      checks,
    };
  } catch (error) {
    const output = recordLoadOutput(runtime, { source, exports: suite.exports });
    return { ...toErrorOutcome(error, "The file cannot be loaded. "), ...output && { output } };
  }
}

/** Returns what a file prints before its loading fails. */
function recordLoadOutput({ createGuest }: Runtime, program: Program): Output | undefined {
  const buffer = new OutputBuffer();
  try {
    createGuest(program, { onLog: (...values) => buffer.add(values) }).instantiate();
  } catch {
    // The first attempt has reported this error.
  }
  return buffer.output;
}

/**
 * Returns the results of checks from two runs. If a check passed in the first run but failed in the
 * second, returns that failure.
 */
function addFailures(
  results: readonly CheckResult[],
  otherResults: readonly CheckResult[],
): readonly CheckResult[] {
  return results.map((check) =>
    check.verdict === "passed"
      ? otherResults.find(({ name, verdict }) =>
        name === check.name && isFailedOrRanOut(verdict)
      ) ?? check
      : check
  );
}

function isFailedOrRanOut(verdict: CheckResult["verdict"]): boolean {
  return verdict === "failed" || verdict === "ran out";
}

/**
 * Runs the checks with one seed after the other, until the time is up. A check that has failed is
 * not run again. The others get a little more time, so that learners see most of their mistakes at
 * once.
 */
function tryOtherSeeds({ suite, guest, firstResult, now, onProgress, firstSeed, startMs }: {
  readonly suite: Suite;
  readonly guest: Guest;
  readonly firstResult: SuiteResult;
  readonly now: () => number;
  readonly onProgress: (stats: Stats) => void;
  readonly firstSeed: number | undefined;
  /** Time from which the limit counts. Default: now. */
  readonly startMs: number | undefined;
}): Pick<SuiteResult, "checks" | "stats"> & { readonly failedSeed?: number } {
  let { checks, stats } = firstResult;
  let failedSeed: number | undefined;
  let nowMs = now();
  let lastProgressMs = nowMs;
  let endMs = (startMs ?? nowMs) + RANDOM_RUNS_MS_MAX;
  for (let round = 0;; round++) {
    const passed = checks.filter(({ verdict }) => verdict === "passed");
    const hasFailed = passed.length < checks.length;
    if (hasFailed) endMs = Math.min(endMs, nowMs + TIME_AFTER_FAILURE_MS_MAX);
    // The program threw an exception or exceeded a limit. It would probably do so with other seeds,
    // too, so trying them would find nothing new.
    const isStopped = checks.some(({ verdict }) => verdict === "not run" || verdict === "ran out");
    // The first round may have the seed that failed last time, so it runs even if the time is up.
    const isOver = round > 0 && nowMs >= endMs;
    if (isStopped || passed.length === 0 || isOver) return { checks, stats, failedSeed };
    // Start with the seed that failed last time.
    const seed = firstSeed === undefined
      ? PUBLIC_CHECK_SEED + 1 + round
      : round === 0
      ? firstSeed
      : PUBLIC_CHECK_SEED + round;
    const newResult = runSuite(suite, guest, { seed, only: passed.map(({ name }) => name) });
    stats = addStats(stats, newResult.stats);
    if (newResult.verdict !== "passed") failedSeed ??= seed;
    checks = addFailures(checks, newResult.checks);
    nowMs = now();
    if (hasFailed || nowMs - lastProgressMs < PROGRESS_INTERVAL_MS) continue;
    lastProgressMs = nowMs;
    onProgress(stats);
  }
}

function addStats(one: Stats, other: Stats): Stats {
  return {
    schedules: one.schedules + other.schedules,
    events: one.events + other.events,
    states: one.states + other.states,
  };
}
