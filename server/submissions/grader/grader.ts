import type { CheckResult, Stats } from "@/engine/types.ts";
import { sha256 } from "@/files/hash_files.ts";
import {
  DEFAULT_LANGUAGE,
  getLanguage,
  type LanguageName,
  LANGUAGES,
} from "@/languages/languages.ts";
import type { Stage } from "@/lib/stages/stage.ts";
import { buildChildBundle, readChildHashes } from "@/sandbox/child_bundle.ts";
import type { ChildCounts } from "@/sandbox/child_pool.ts";
import type { ChildHooks, JobOutcome } from "@/sandbox/child.ts";
import { describeMissingSandbox, describeOsSandbox } from "@/sandbox/describe_os_sandbox.ts";
import { detectOsSandbox, requireOsSandbox } from "@/sandbox/os_sandbox.ts";
import type { ChildJob, ChildReplay } from "@/sandbox/protocol.ts";
import { holdFile, removeUnusedBuilds } from "@/server/assets/remove_unused_builds.ts";
import { MistakeNamer, type SignatureJob } from "../mistakes/mistake_namer.ts";
import {
  type FirstLook,
  gradeAndVerify,
  type GradingCpuMs,
  type PhaseTimes,
  type VerificationRequest,
  type VerifiedOutcome,
} from "./verify_verdict.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { BackgroundRuns } from "./background_runs.ts";
import type { GradingJob } from "./confirm_failures.ts";
import { type DeepSlice, runSlice, toDeepSlice } from "./deep_check.ts";
import { type GraderHashes, hashGraders } from "./hash_graders.ts";
import { type LanguageGrader, openLanguageGrader } from "./language_grader.ts";
import { readSuiteSummary, selectChecks, type SuiteSummary } from "./suite_summary.ts";
import type { FirstFailure, SubmissionVerdict } from "./verdict.ts";

/** Random seed for the runs of every hidden suite. Recorded in each verdict. */
export const HIDDEN_SUITE_SEED = 20_130_311;

/** The language whose child processes get the most CPU time. */
const SLOWEST_LANGUAGE = LANGUAGES.map(({ name }) => getLanguage(name))
  .reduce((one, other) => other.cpuFactor > one.cpuFactor ? other : one).name;

/** Thrown if grading ended without a verdict, probably not because of the learner's program. */
export class GradingAbortedError extends Error {
  override name = "GradingAbortedError";
  constructor(readonly kind: "died" | "not started" | "abandoned", message: string) {
    super(message);
  }
}

export interface GraderOptions {
  readonly root: string;
  /** Exercises that the grader will grade. Default: all. */
  readonly slugs?: readonly string[];
  /** Number of child processes started in advance. */
  readonly warmCount?: number;
  /** Number of programs that are graded at once. Background work gives way to the last one. */
  readonly workerCount?: number;
  /** Niceness of the child processes, from 0 to 19. Unless it is 0, it rises while all workers grade. */
  readonly niceness?: number;
  /** Niceness of those that name mistakes or run the deep check. Default: 19. */
  readonly backgroundNiceness?: number;
  readonly requiresOsSandbox?: boolean;
  /** Folder in which `buildChildBundle` caches its result. */
  readonly cacheDir?: string;
  /** Receives errors that the operator must fix. */
  readonly log?: (line: Record<string, unknown>) => void;
}

/** Progress of one grading. */
export interface GradingProgress {
  readonly checks: { readonly done: number; readonly all: number };
  /** The first check that failed. */
  readonly failed?: { readonly name: string; readonly promise: string };
}

/** The hooks apply to all child processes of the grading. */
export interface GradeOptions extends Pick<ChildHooks, "signals" | "onChild"> {
  /** Default: TypeScript. */
  readonly language?: LanguageName;
  readonly seed?: number;
  /** Names of the checks to run. Default: all. */
  readonly only?: readonly string[];
  /** If true, judges all checks. Default: stops once the points are settled. */
  readonly judgesAllChecks?: boolean;
  /** Called when a check has ended, before its result is confirmed. */
  readonly onProgress?: (progress: GradingProgress) => void;
  /**
   * Called with the CPU time of the grading, which does not depend on how busy the machine is. Not
   * called if grading was interrupted.
   */
  readonly onCpu?: (cpuMs: GradingCpuMs) => void;
  /**
   * Called with the first failure as soon as it is confirmed, and with the CPU time that this took,
   * unless the verdict is just as quick. It must not reject.
   */
  readonly onFirstFailure?: (failure: FirstFailure, cpuMs: GradingCpuMs) => Promise<void>;
  /** Its CPU time is scaled by the language's `cpuFactor`. */
  readonly firstLook?: FirstLook;
}

type SeededReplay = ChildReplay & Pick<GradeOptions, "seed">;

export interface SliceOptions extends Pick<GradeOptions, "language" | "seed"> {
  /** From 0 to `DEEP_SLICE_COUNT - 1`. */
  readonly slice: number;
  /** The results in the program's verdict. A finding repeats those that are not judged. */
  readonly checks?: readonly CheckResult[];
  /** If true, the slice is abandoned as soon as all workers grade, or a program has failed. */
  readonly givesWay?: boolean;
}

/** Grades programs in sandboxed child processes, without a queue or database. */
export interface Grader {
  /** The active and inactive layers of the sandbox, for operators. */
  readonly sandboxLayers: string;
  /** Advice on installing the missing parts of the sandbox, if any. */
  readonly sandboxAdvice?: string;
  readonly slugs: readonly string[];
  /** Hashes of the graders and the engine, for TypeScript. */
  readonly hashes: GraderHashes;
  /** Returns the hashes for a language, with only the exercises that can be solved in it. */
  hashesOf(language: LanguageName): GraderHashes;
  /**
   * Grades a program for an exercise.
   *
   * @throws GradingAbortedError if the child process crashed for an unknown reason, could not
   * start, or was stopped.
   */
  grade(slug: string, source: string, options?: GradeOptions): Promise<SubmissionVerdict>;
  /**
   * Runs one slice of the deep check, for a program that has passed.
   *
   * @throws GradingAbortedError like `grade`.
   */
  checkSlice(slug: string, source: string, options: SliceOptions): Promise<DeepSlice>;
  /** Replays one schedule with a program, without a verdict. */
  replay(
    slug: string,
    source: string,
    request: SeededReplay,
    language?: LanguageName,
  ): Promise<JobOutcome>;
  /**
   * Returns the id of the family of mutants that a program fails like: see `readFamilies`. Undefined
   * if no family clearly fits, or if the program throws, does not load or exceeds a limit.
   *
   * @throws GradingAbortedError like `grade`, and also "abandoned" as soon as all workers grade.
   */
  nameMistake(slug: string, source: string, language?: LanguageName): Promise<string | undefined>;
  /**
   * Returns the first stage whose public checks a program fails: see `findStage`. Undefined if the
   * program does not load, or its process exceeds a limit.
   *
   * @throws GradingAbortedError like `nameMistake`.
   */
  findStage(program: SignatureJob, stages: readonly Stage[]): Promise<number | undefined>;
  /** Returns a "not gradable" verdict with a reason, for a program that could not be graded. */
  createUngradedVerdict(
    slug: string,
    source: string,
    reason: string,
    language?: LanguageName,
  ): Promise<SubmissionVerdict>;
  /**
   * Returns how many child processes were started, how many crashed, and how many could not start.
   */
  childCounts(): ChildCounts;
  /** Tries a child process with the highest limits. Returns why it failed, if it did. */
  findFault(): Promise<string | undefined>;
  /** Returns why child processes cannot start at the moment; undefined if they can. */
  fault(): string | undefined;
  close(): Promise<void>;
}

/**
 * Opens a grader: builds the bundle for the child processes if it is stale, detects the sandbox,
 * and starts the first child processes.
 */
export async function openGrader(options: GraderOptions): Promise<Grader> {
  const { root, warmCount = 0, workerCount = Infinity, niceness, log = () => {} } = options;
  const [osSandbox, bundle, slugs] = await Promise.all([
    detectOsSandbox(),
    buildChildBundle(root, undefined, options.cacheDir),
    options.slugs ?? listExerciseSlugs(root),
  ]);
  const hashes = await hashGraders(root, slugs, { child: await readChildHashes(bundle) });
  requireOsSandbox(osSandbox, options.requiresOsSandbox ?? false);
  const heldBundle = await holdBundle(bundle, options.cacheDir);
  const child = { osSandbox, deno: Deno.execPath(), bundle, niceness };
  const { backgroundNiceness } = options;
  const languages = await Promise.all(
    LANGUAGES.map(({ name }) =>
      openLanguageGrader(name, { root, hashes, child, warmCount, backgroundNiceness })
    ),
  );
  const pools = languages.flatMap((language) => Object.values(language.pools));
  const summaryOf = cacheSummaries(root);
  // Load all summaries now: an upgrade may replace the files while the grader runs, but its child
  // processes keep using the old bundle.
  if (warmCount > 0) await Promise.all(slugs.map(summaryOf));
  const find = (name = DEFAULT_LANGUAGE.name) => languages.find((each) => each.name === name)!;
  const background = new BackgroundRuns(languages, workerCount);
  return {
    sandboxLayers: describeOsSandbox(osSandbox),
    sandboxAdvice: describeMissingSandbox(osSandbox),
    slugs,
    hashes,
    hashesOf: (language) => find(language).hashes,
    grade(slug, source, options = {}) {
      const language = find(options.language);
      const run: GradingJob["run"] = (job, hooks) =>
        language.run(workerCount > 1 && background.areAllGrading ? "rush" : "verdict", job, hooks);
      const runs = { run, runSpare: background.createSpareRun(language) };
      const grade = () => gradeProgram({ slug, source, language, summaryOf, log }, runs, options);
      return background.makeWayFor(grade, options.signals?.lowerPriority);
    },
    checkSlice(slug, source, options) {
      const language = find(options.language);
      const run = options.givesWay
        ? background.createSliceRun(language)
        : language.run.bind(null, "verdict");
      return checkSlice({ slug, source, language, summaryOf, log }, run, options);
    },
    replay: (slug, source, play, language) =>
      replayProgram({ slug, source, language: find(language) }, play, log),
    ...createMistakeFinders(root, (language) => background.createRun(find(language)), log),
    async createUngradedVerdict(slug, source, reason, language) {
      const times = { start: 0, prepare: 0, run: 0, shrink: 0, confirm: 0 };
      const header = await createHeader({ slug, source, language: find(language) });
      return toVerdict({ kind: "not gradable", reason, times }, header);
    },
    childCounts: () => pools.map(({ counts }) => counts).reduce(addCounts),
    findFault: () => find(SLOWEST_LANGUAGE).findFault(),
    fault: () => pools.find(({ fault }) => fault !== undefined)?.fault,
    async close() {
      await Promise.all(pools.map((pool) => pool.close()));
      heldBundle.dispose();
    },
  };
}

/** Keeps a long-running grader's bundle from being removed, and removes older ones from its cache. */
async function holdBundle(bundle: string, cacheDir?: string): Promise<DisposableStack> {
  const held = new DisposableStack();
  if (cacheDir === undefined) return held;
  held.use(await holdFile(bundle));
  // The cache may be missing, or another process may be removing the same files.
  await removeUnusedBuilds(cacheDir).catch(() => {});
  return held;
}

interface GradedProgram {
  readonly slug: string;
  readonly source: string;
  readonly language: LanguageGrader;
}

interface GradingContext extends GradedProgram {
  readonly summaryOf: (slug: string) => Promise<SuiteSummary>;
  readonly log: NonNullable<GraderOptions["log"]>;
}

async function gradeProgram(
  { slug, source, language, summaryOf, log }: GradingContext,
  { run, runSpare }: Pick<VerificationRequest, "run" | "runSpare">,
  options: GradeOptions,
): Promise<SubmissionVerdict> {
  const { seed = HIDDEN_SUITE_SEED, only, judgesAllChecks } = options;
  const { onProgress, onCpu, onFirstFailure, firstLook, signals, onChild } = options;
  const startMs = performance.now();
  let pausedMs = 0;
  const header = await createHeader({ slug, source, language });
  const selectedSummary = selectChecks(await summaryOf(slug), only);
  const verifiedOutcome = await gradeAndVerify({
    run: (job, hooks) => run(job, { ...hooks, signals, onChild }),
    runSpare,
    job: { slug, source, seed, only, judgesAllChecks },
    firstLook: firstLook && {
      cpuMs: firstLook.cpuMs * getLanguage(language.name).cpuFactor,
      async onEnd(pause) {
        const beginMs = performance.now();
        await firstLook.onEnd(pause);
        pausedMs = performance.now() - beginMs;
      },
    },
    summary: selectedSummary,
    onFirstFailure: onFirstFailure && ((check, cpuMs) => {
      const place = selectedSummary.allChecks.findIndex(({ name }) => name === check.name);
      return onFirstFailure({ place, check: language.translate(slug, check) }, cpuMs);
    }),
    onCheck: onProgress && createProgressCounter(
      selectedSummary,
      (progress) => onProgress(language.translate(slug, progress)),
    ),
  });
  logFault(verifiedOutcome, header, log);
  if (verifiedOutcome.kind === "done") onCpu?.(verifiedOutcome.cpuMs);
  const milliseconds = performance.now() - startMs - pausedMs;
  // The child's clock goes on while it is paused.
  const times = {
    ...verifiedOutcome.times,
    run: Math.max(0, verifiedOutcome.times.run - pausedMs),
  };
  const verdict = toVerdict({ ...verifiedOutcome, times }, { ...header, seed, milliseconds });
  return language.translate(slug, verdict);
}

async function checkSlice(
  { slug, source, language, summaryOf, log }: GradingContext,
  run: GradingJob["run"],
  { slice, checks, seed = HIDDEN_SUITE_SEED }: SliceOptions,
): Promise<DeepSlice> {
  const startMs = performance.now();
  const header = await createHeader({ slug, source, language });
  const summary = await summaryOf(slug);
  const outcome = await runSlice({ run, job: { slug, source, seed }, summary }, slice, checks);
  logFault(outcome, header, log);
  const milliseconds = performance.now() - startMs;
  const verdict = toVerdict(outcome, { ...header, seed, milliseconds });
  return toDeepSlice(language.translate(slug, verdict));
}

function logFault(
  outcome: VerifiedOutcome,
  { slug, hashes: { submission } }: VerdictHeader,
  log: GradingContext["log"],
): void {
  if (outcome.kind !== "our fault") return;
  const event = outcome.incident === undefined ? "our-fault" : "incident";
  log({ level: "error", event, slug, submission, reason: outcome.reason });
}

async function createHeader({ slug, source, language }: GradedProgram): Promise<VerdictHeader> {
  const { engine, graders } = language.hashes;
  const hashes = { submission: await sha256(source), grader: graders.get(slug) ?? "", engine };
  return { slug, language: language.name, hashes, seed: HIDDEN_SUITE_SEED, milliseconds: 0 };
}

/** Reads the summary of each exercise's hidden suite once, when it is first needed. */
function cacheSummaries(root: string): (slug: string) => Promise<SuiteSummary> {
  const summaries = new Map<string, Promise<SuiteSummary>>();
  return (slug) => {
    const summary = summaries.get(slug) ?? readSuiteSummary(root, slug);
    summaries.set(slug, summary);
    return summary;
  };
}

function addCounts(one: ChildCounts, other: ChildCounts): ChildCounts {
  return {
    started: one.started + other.started,
    died: one.died + other.died,
    notStarted: one.notStarted + other.notStarted,
  };
}

async function replayProgram(
  { slug, source, language }: GradedProgram,
  { seed = HIDDEN_SUITE_SEED, ...play }: SeededReplay,
  log: NonNullable<GraderOptions["log"]>,
): Promise<JobOutcome> {
  const job = { slug, source, play, nonce: crypto.randomUUID(), seed };
  const outcome = await language.run("short", job);
  if (outcome.kind === "our fault" || outcome.kind === "died") {
    log({ level: "error", event: "not-played", slug, reason: outcome.reason });
  }
  // The debugger's replies are already in the program's language.
  return outcome.kind === "debugged" ? outcome : language.translate(slug, outcome);
}

function createMistakeFinders(
  root: string,
  createRun: (language: LanguageName) => GradingJob["run"],
  log: NonNullable<GraderOptions["log"]>,
): Pick<Grader, "nameMistake" | "findStage"> {
  const run = async ({ slug, source, language }: SignatureJob, wanted: Partial<ChildJob>) => {
    const job = { slug, source, nonce: crypto.randomUUID(), seed: HIDDEN_SUITE_SEED };
    const outcome = await createRun(language)({ ...job, ...wanted });
    if (outcome.kind === "abandoned" || outcome.kind === "died" || outcome.kind === "not started") {
      throw createAbortedError(outcome);
    }
    if (outcome.kind === "our fault") {
      log({ level: "error", event: "not-named", slug, reason: outcome.reason });
    }
    return outcome;
  };
  const readSignature = async (program: SignatureJob) => {
    const outcome = await run(program, { wantsSignature: true });
    return outcome.kind === "signature" ? outcome.failures : undefined;
  };
  const namer = new MistakeNamer({ root, log, readSignature });
  return {
    nameMistake: (slug, source, language = DEFAULT_LANGUAGE.name) =>
      namer.name(slug, source, language),
    async findStage(program, stages) {
      const outcome = await run(program, { stages });
      return outcome.kind === "stage" ? outcome.stage : undefined;
    },
  };
}

function createAbortedError(
  outcome: Extract<JobOutcome, { kind: "abandoned" | "died" | "not started" }>,
): GradingAbortedError {
  const reason = outcome.kind === "abandoned" ? "The grader ended the job" : outcome.reason;
  return new GradingAbortedError(outcome.kind, reason);
}

/**
 * Returns a callback that counts finished checks and reports the progress. Names and promises come
 * from the suite, since the child process is not trusted yet.
 */
function createProgressCounter(
  { allChecks }: SuiteSummary,
  onProgress: (progress: GradingProgress) => void,
): VerificationRequest["onCheck"] {
  const finishedChecks = new Set<string>();
  let firstFailure: GradingProgress["failed"];
  return ({ name, verdict }) => {
    const definition = allChecks.find((check) => check.name === name);
    if (definition === undefined || finishedChecks.has(name)) return;
    finishedChecks.add(name);
    if (verdict === "failed") firstFailure ??= { name, promise: definition.promise };
    onProgress({
      checks: { done: finishedChecks.size, all: allChecks.length },
      ...firstFailure && { failed: firstFailure },
    });
  };
}

interface VerdictHeader {
  readonly slug: string;
  readonly language: LanguageName;
  readonly hashes: SubmissionVerdict["hashes"];
  readonly seed: number;
  readonly milliseconds: number;
}

type GradingResult =
  & Pick<SubmissionVerdict, "verdict" | "reason" | "position" | "score" | "scoreReason" | "checks">
  & Pick<SubmissionVerdict, "warnings">
  & {
    readonly stats: Stats;
  };

function toVerdict(verified: VerifiedOutcome, header: VerdictHeader): SubmissionVerdict {
  const { slug, language, hashes, seed, milliseconds } = header;
  const { verdict, reason, position, score, scoreReason, checks, warnings, stats } =
    toGradingResult(
      verified,
    );
  return {
    version: 1,
    slug,
    ...language !== DEFAULT_LANGUAGE.name && { language },
    verdict,
    reason,
    ...position && { position },
    score,
    ...scoreReason !== undefined && { scoreReason },
    checks,
    ...warnings && { warnings },
    hashes,
    seeds: [seed],
    stats: { ...stats, milliseconds: Math.round(milliseconds), times: roundTimes(verified.times) },
  };
}

function roundTimes(times: PhaseTimes): PhaseTimes {
  const entries = Object.entries(times).map(([name, ms]) => [name, Math.round(ms)]);
  return Object.fromEntries(entries) as unknown as PhaseTimes;
}

const NOTHING_JUDGED = "The program does too little for the checks to judge it.";

function toGradingResult(outcome: VerifiedOutcome): GradingResult {
  const emptyResult = { score: 0, checks: [], stats: { schedules: 0, events: 0, states: 0 } };
  switch (outcome.kind) {
    case "done": {
      const { verdict, score, scoreReason, checks, warnings, stats } = outcome;
      const stoppedCheck = checks.find((check) => check.verdict === "ran out");
      const reason = verdict === "ran out" ? stoppedCheck?.message ?? NOTHING_JUDGED : "";
      return { verdict, reason, score, scoreReason, checks, warnings, stats };
    }
    case "not gradable": {
      const { kind, reason, position } = outcome;
      return { ...emptyResult, verdict: kind, reason, position };
    }
    case "ran out": {
      const { kind, reason, position, keptChecks: checks } = outcome;
      if (checks !== undefined) return { ...emptyResult, verdict: "failed", reason, checks };
      return { ...emptyResult, verdict: kind, reason, position };
    }
    case "our fault":
      // The error may reveal hidden checks, so it only goes to the log.
      return { ...emptyResult, verdict: outcome.kind, reason: GRADER_ERROR_MESSAGE };
    case "abandoned":
    case "died":
    case "not started":
      throw createAbortedError(outcome);
  }
}

const GRADER_ERROR_MESSAGE =
  "The grader had an error with this program. This is not your fault. Your submission is " +
  "stored, and the instructors can see it.";
