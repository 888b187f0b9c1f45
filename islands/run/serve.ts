import "@/sandbox/inner/lockdown.ts";
import { debugRun } from "@/debugger/debug_run.ts";
import { listPlans } from "@/engine/check_plans.ts";
import { recordDemo } from "@/engine/counterexamples/record_demo.ts";
import { OutputBuffer } from "@/engine/counterexamples/output_buffer.ts";
import { recordSampleOutput } from "@/engine/counterexamples/record_output.ts";
import { handleReplayRequest } from "@/engine/counterexamples/replay_request.ts";
import { PUBLIC_CHECK_SEED } from "@/engine/public_check_seed.ts";
import { recordWalk } from "@/engine/schedulers/run_scenario.ts";
import { runSuite } from "@/engine/run_suite.ts";
import { scoreResults } from "@/engine/scoring/score_results.ts";
import type { Suite } from "@/engine/suite.ts";
import type { CheckResult, Output } from "@/engine/types.ts";
import { readWarningsField } from "@/engine/world/guest.ts";
import { createLineGuest } from "@/languages/create_line_guest.ts";
import type { Program } from "@/languages/language.ts";
import { translateResult } from "@/languages/translate_result.ts";
import { withdrawPasses } from "@/explanations/results/withdraw_passes.ts";
import { toErrorOutcome } from "./to_error_outcome.ts";
import type {
  ClusterRequest,
  DebugOutcome,
  DebugRunRequest,
  DemoOutcome,
  DemoRequest,
  ReplayOutcome,
  ReplayRunRequest,
  RunAnswer,
  RunOutcome,
  RunRequest,
  StagesResult,
  StopRequest,
  TraceRequest,
} from "./protocol.ts";
import { runStages } from "./run_stages.ts";
import type { Runtime } from "./runtime.ts";
import { replaySavedTest } from "./saved_test_replay.ts";
import { runCluster } from "./serve_cluster.ts";
import {
  type PausingRun,
  type SeedOptions,
  type SeedsResult,
  tryOtherSeeds,
} from "./try_other_seeds.ts";

type AnyRequest =
  | RunRequest
  | StopRequest
  | TraceRequest
  | ReplayRunRequest
  | DebugRunRequest
  | DemoRequest
  | ClusterRequest;

/** The part of the worker's global scope that is used, so that tests can replace it. */
export interface RunWorkerScope {
  onmessage: ((event: MessageEvent<AnyRequest>) => void) | null;
  postMessage(answer: RunAnswer): void;
}

export interface ServeOptions {
  readonly scope: RunWorkerScope;
  /** Returns the time in milliseconds. Default: the real time. */
  readonly now?: () => number;
  /** Calls `resume` after the messages that are waiting. Default: a run goes on at once. */
  readonly pause?: (resume: () => void) => void;
}

/**
 * Answers the page's requests in the worker. To check a program, it runs the public checks of the
 * exercise: first with a fixed seed, and then with others. Any message ends these checks.
 */
export function serveRuns(
  suite: Suite,
  runtime: Runtime,
  { scope, pause, now = () => performance.now() }: ServeOptions = createWorkerOptions(),
): void {
  const post = (answer: RunAnswer) =>
    scope.postMessage(translateResult(answer, runtime.language, runtime.api));
  let currentRun: PausingRun<RunOutcome> | undefined;
  const advance = (run: PausingRun<RunOutcome>, id: number): void => {
    while (run === currentRun) {
      const { done, value } = run.next();
      if (done) return post({ ...value, id });
      post({ kind: "progress", id, isPassing: value });
      if (pause !== undefined) return pause(() => advance(run, id));
    }
  };
  scope.onmessage = ({ data }) => {
    currentRun = undefined;
    if (data.kind === "stop") return scope.postMessage({ kind: "ready" });
    const { id } = data;
    if (data.kind === "trace") return post(recordTrace(suite, runtime, data));
    if (data.kind === "play") return post({ ...replayCounterexample(suite, runtime, data), id });
    if (data.kind === "demo") return post({ ...runDemo(suite, runtime, data), id });
    // The debugger's replies are already in the program's language.
    if (data.kind === "debug") {
      return scope.postMessage({ ...askDebugger(suite, runtime, data), id });
    }
    // The lab's monitors read the messages of a cluster, so these keep the engine's names.
    if (data.kind === "cluster") return scope.postMessage({ ...runCluster(runtime, data), id });
    currentRun = runPublicChecks({ suite, runtime, request: data, post, now });
    advance(currentRun, id);
  };
  scope.postMessage({ kind: "ready" });
}

function createWorkerOptions(): ServeOptions {
  // Browsers delay a repeated `setTimeout` by 4 ms, which would leave time for fewer seeds.
  const channel = new MessageChannel();
  const paused: (() => void)[] = [];
  channel.port1.onmessage = () => paused.shift()!();
  return {
    scope: globalThis as unknown as RunWorkerScope,
    pause(resume) {
      paused.push(resume);
      channel.port2.postMessage(null);
    },
  };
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
  const plan = listPlans(suite.checks).find((each) => each.name === name);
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
      createLineGuest: (tellsLines) =>
        createLineGuest(runtime.createGuest, { source, exports: suite.exports }, tellsLines),
    });
    return { kind: "played", ...result };
  } catch (error) {
    return toErrorOutcome(error);
  }
}

function askDebugger(
  suite: Suite,
  runtime: Runtime,
  { source, debug }: DebugRunRequest,
): DebugOutcome {
  try {
    const reply = debugRun(debug, {
      suite,
      seed: debug.claim.seed,
      load: (listeners) => runtime.createGuest({ source, exports: suite.exports }, listeners),
    });
    return { kind: "debugged", reply: reply ?? null };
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

function* runPublicChecks(
  { suite, runtime, request, post, now }: PublicCheckOptions,
): PausingRun<RunOutcome> {
  const { id, source, savedTests = [], firstSeed, staging } = request;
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
    const options: SeedOptions = {
      guest,
      now,
      firstSeed,
      // A slower language has used much of the time already, and learners should not wait longer.
      startMs: runtime.language.cpuFactor > 1 ? requestMs : undefined,
    };
    const firstOptions = { seed: PUBLIC_CHECK_SEED, onCheck, showsEndlessRun: true };
    const result: SeedsResult & { readonly stages?: StagesResult } = staging === undefined
      ? yield* tryOtherSeeds(suite, runSuite(suite, guest, firstOptions), options)
      : yield* runStages(suite, staging, options);
    const stage = result.stages && { stage: result.stages.passedCount + 1 };
    const checks = withdrawPasses([...savedResults, ...result.checks]).map((check) => ({
      ...check,
      ...stage,
    }));
    const stats = { schedules: 0, events: 0, states: 0 };
    const output = checks.some(({ counterexample }) => counterexample !== null)
      ? undefined
      : recordSampleOutput(suite, { guest, seed: PUBLIC_CHECK_SEED, slug: suite.slug, stats });
    const scored = scoreResults({}, { checks });
    // A stage in which no check could judge has not passed, although none has failed.
    const isStuck = staging !== undefined && result.stages!.passedCount < staging.current;
    const verdict = isStuck && scored.verdict === "passed" ? "ran out" : scored.verdict;
    return {
      kind: "done",
      ...output && { output },
      ...result,
      ...readWarningsField(guest, verdict),
      verdict,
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
