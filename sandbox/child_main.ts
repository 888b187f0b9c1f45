import { readPositionField } from "@/languages/load_error.ts";
import { reproduceFailure } from "@/engine/counterexamples/reproduce_failure.ts";
import { GuestError, LimitExceededError, readWarningsField } from "@/engine/world/guest.ts";
import { handleReplayRequest } from "@/engine/counterexamples/replay_request.ts";
import { runSuite } from "@/engine/run_suite.ts";
import { doesBasicWorkWithinLimit } from "@/engine/scoring/does_basic_work.ts";
import type { Suite } from "@/engine/suite.ts";
import type { CheckResult } from "@/engine/types.ts";
import { withPublicPlans } from "@/engine/with_public_plans.ts";
import { createLineGuest } from "@/languages/create_line_guest.ts";
import type { CreateGuest, OpenRuntime, Program } from "@/languages/language.ts";
import { DEFAULT_LANGUAGE } from "@/languages/languages.ts";
import { computeSignature } from "./compute_signature.ts";
import { findStage } from "./find_stage.ts";
import { RUNTIME_LOADERS } from "./runtime_loaders.ts";
import type { ChildJob, ChildMessage } from "./protocol.ts";

// References to Deno's functions, taken before any program runs. Programs cannot reach them, so
// only this module can write results.
const { stdin, stdout, exit } = Deno;
// `Deno.cpuUsage` is missing in Deno's type definitions.
const { cpuUsage } = Deno as unknown as { cpuUsage(): { user: number; system: number } };
const encoder = new TextEncoder();
/** Number of bytes to read at once, which is the capacity of a pipe. */
const READ_BYTES = 65_536;
const NEWLINE = 10;
const readTimeMs = performance.now.bind(performance);
const REASON_LENGTH_MAX = 8_000;

/** Graders by slug, loaded only when needed. */
export type Graders = Readonly<
  Record<string, () => Promise<{ suite: Suite; examples?: { suite: Suite } }>>
>;

type AnswerFields<Kind extends ChildMessage["kind"]> = Omit<
  Extract<ChildMessage, { kind: Kind }>,
  "nonce" | "kind"
>;

/** Loads all graders, languages and the debugger, so that Deno caches their compiled code. */
export async function loadEverything(graders: Graders): Promise<void> {
  const loaders = [...Object.values(graders), ...Object.values(RUNTIME_LOADERS), loadDebugJob];
  await Promise.allSettled(loaders.map((load) => load()));
}

/**
 * Main function of a child process: reads one job, grades it, and writes one result per line. Exits
 * at the end, before any promise of the program can run.
 */
export async function serveOneJob(graders: Graders): Promise<void> {
  const job = await readJob();
  // The parent closed stdin without sending a job: it no longer needs this process.
  if (job === undefined) return exit(0);
  const send: SendAnswer = (kind, fields) => writeAnswer({ nonce: job.nonce, kind, ...fields });
  send("accepted", {});
  try {
    const loadGrader = graders[job.slug];
    if (loadGrader === undefined) throw new Error(`No grader for ${job.slug}`);
    const { suite: hidden, examples } = await loadGrader();
    const isPublic = job.play?.isPublic || job.stages !== undefined;
    const suite = isPublic ? examples!.suite : withPublicPlans(hidden, examples?.suite);
    const openRuntime = await RUNTIME_LOADERS[job.language ?? DEFAULT_LANGUAGE.name]();
    const loadedJob = { ...job, openRuntime };
    if (job.wantsSignature) signatureJob(suite, loadedJob, send);
    else if (job.stages) stageJob(suite, loadedJob, send);
    else if (job.play?.debug) (await loadDebugJob())(suite, loadedJob, send);
    else if (job.play !== undefined) replayJob(suite, loadedJob, send);
    else gradeJob(suite, loadedJob, send);
  } catch (error) {
    if (error instanceof GuestError) {
      send("not gradable", { reason: shortenReason(error.message), ...readPositionField(error) });
    } else if (error instanceof LimitExceededError) {
      const reason = `The file cannot be loaded. ${error.message}`;
      send("ran out", { limit: error.limit, reason, ...readPositionField(error) });
    } else {
      send("our fault", {
        reason: shortenReason(error instanceof Error ? error.message : String(error)),
      });
    }
  }
  exit(0);
}

type SendAnswer = <Kind extends ChildMessage["kind"]>(
  kind: Kind,
  fields: AnswerFields<Kind>,
) => void;

/** A job with the code that runs its language. */
interface LoadedJob extends ChildJob {
  readonly openRuntime: OpenRuntime;
}

function openProgram(suite: Suite, job: LoadedJob): [CreateGuest, Program] {
  const { openRuntime, image, source, api } = job;
  return [openRuntime(image), { source, api, exports: suite.exports }];
}

function gradeJob(suite: Suite, job: LoadedJob, send: SendAnswer): void {
  const startMs = readTimeMs();
  const [createGuest, program] = openProgram(suite, job);
  const guest = createGuest(program);
  const readyMs = readTimeMs();
  let shrinkMs = 0;
  const timeShrinking = <Result>(body: () => Result): Result => {
    const beginMs = readTimeMs();
    const result = body();
    shrinkMs += readTimeMs() - beginMs;
    return result;
  };
  const { confirm, seed, only, moreRuns, judgesAllChecks, workMax } = job;
  const onCheck = (check: CheckResult) => send("check", { check, cpuMs: readCpuMs() });
  const readyCpuMs = readCpuMs();
  let planCount = 0;
  const onPlan = () => planCount++ > 0 && send("plan", { checksCpuMs: readCpuMs() - readyCpuMs });
  const stopsWhenSettled = !judgesAllChecks && moreRuns === undefined;
  const options = confirm === undefined
    ? { seed, only, moreRuns, stopsWhenSettled, workMax, onCheck, onPlan, timeShrinking }
    : { seed, only: confirm.passed, sample: confirm.sample };
  for (const claim of confirm?.failures ?? []) {
    onCheck(reproduceFailure(suite, guest, { seed, claim }));
  }
  const result = runSuite(suite, guest, options);
  const basicWork = confirm?.doesBasicWork &&
    { doesBasicWork: doesBasicWorkWithinLimit(suite, guest, job) };
  const runMs = readTimeMs() - readyMs - shrinkMs;
  send("done", {
    ...result,
    ...basicWork,
    ...confirm === undefined && readWarningsField(guest, result.verdict),
    cpuMs: readCpuMs(),
    times: { prepare: readyMs - startMs, run: runMs, shrink: shrinkMs },
  });
}

function replayJob(suite: Suite, job: LoadedJob, send: SendAnswer): void {
  const { seed, play } = job;
  const [createGuest, program] = openProgram(suite, job);
  const guest = createGuest(program);
  guest.instantiate();
  try {
    const options = {
      suite,
      guest,
      seed,
      createLineGuest: (tellsLines: boolean) => createLineGuest(createGuest, program, tellsLines),
    };
    send("played", handleReplayRequest(play!, options));
  } catch (error) {
    if (!(error instanceof LimitExceededError)) throw error;
    send("not gradable", { reason: error.message });
  }
}

/** Loads the debugger, which a verdict never needs. The returned job runs without waiting. */
async function loadDebugJob(): Promise<typeof replayJob> {
  const { debugRun } = await import("@/debugger/debug_run.ts");
  return (suite, job, send) => {
    const { claim, debug } = job.play!;
    const [createGuest, program] = openProgram(suite, job);
    const load = createGuest.bind(null, program);
    const reply = debugRun({ ...debug!, claim }, { suite, seed: job.seed, load });
    send("debugged", { reply: reply ?? null });
  };
}

function signatureJob(suite: Suite, job: LoadedJob, send: SendAnswer): void {
  const [createGuest, program] = openProgram(suite, job);
  const guest = createGuest(program);
  guest.instantiate();
  send("signature", { failures: computeSignature(suite, guest, job.seed) });
}

function stageJob(suite: Suite, job: LoadedJob, send: SendAnswer): void {
  const [createGuest, program] = openProgram(suite, job);
  send("stage", { stage: findStage(suite, job.stages!, createGuest(program)) });
}

/**
 * Shortens an error message. A parser's message repeats the offending name, which may be as long as
 * the file.
 */
function shortenReason(reason: string): string {
  return reason.length > REASON_LENGTH_MAX
    ? `${reason.slice(0, REASON_LENGTH_MAX)}…`.toWellFormed()
    : reason;
}

/** Returns the CPU time of this process since its start, including all threads. */
function readCpuMs(): number {
  const { user, system } = cpuUsage();
  return Math.round((user + system) / 1_000);
}

/**
 * Reads the job without Deno's streams, which are slow to load. While it waits, Deno caches the
 * compiled code. Returns undefined if the input ends before the job does.
 */
async function readJob(): Promise<ChildJob | undefined> {
  const decoder = new TextDecoder();
  const buffer = new Uint8Array(READ_BYTES);
  let line = "";
  for (;;) {
    const count = await stdin.read(buffer);
    if (count === null) return undefined;
    const bytes = buffer.subarray(0, count);
    const end = bytes.indexOf(NEWLINE);
    line += decoder.decode(end < 0 ? bytes : bytes.subarray(0, end), { stream: true });
    if (end < 0) continue;
    const job = JSON.parse(line);
    if (job.image === undefined) return job;
    const image = readImage(job.image, bytes.subarray(end + 1));
    return image && { ...job, image };
  }
}

function readImage(length: number, firstBytes: Uint8Array): Uint8Array | undefined {
  const image = new Uint8Array(length);
  image.set(firstBytes);
  for (let offset = firstBytes.length; offset < length;) {
    const count = stdin.readSync(image.subarray(offset));
    if (count === null) return undefined;
    offset += count;
  }
  return image;
}

function writeAnswer(answer: unknown): void {
  const bytes = encoder.encode(JSON.stringify(answer) + "\n");
  for (let offset = 0; offset < bytes.length;) offset += stdout.writeSync(bytes.subarray(offset));
}
