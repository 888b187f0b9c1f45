import { ROOT } from "@/files/root.ts";
import { DEFAULT_LANGUAGE, type LanguageName, LANGUAGES } from "@/languages/languages.ts";
import { generateLearnerName } from "@/server/learners/learner_name.ts";
import type { RateLimiter } from "@/server/http/rate_limiter.ts";
import { StartError } from "../start_error.ts";
import { enqueueSubmission } from "./queue/queue.ts";
import type { PeerConnection, PeerConnectionOptions } from "@/server/db/peer_connection.ts";
import { readCohortRevision } from "@/server/classes/grades/matrix.ts";
import type { GraderVersion } from "./regrades/stale_verdicts.ts";
import { readRegradeProgress, type RegradeProgress } from "./regrades/regrades.ts";
import type { Database } from "@/server/db/schema.ts";
import { findStorageFault } from "@/server/db/storage_fault.ts";
import {
  findSubmission,
  listAttempts,
  type ListedSubmission,
  listNewestSubmissions,
  type NewestSubmissionsQuery,
  type StoredSubmission,
} from "./submissions.ts";
import { type Arrival, chooseSubmissionId, chooseSubmissionTime, stampArrival } from "./arrival.ts";
import { GRADING_NICENESS } from "@/sandbox/wrap_command.ts";
import { startRegradeApplier } from "./regrades/apply_regrades.ts";
import { assertLanguageAllowed, assertSubmissionsOpen } from "@/server/classes/cohort_rules.ts";
import type { Draft } from "@/lib/draft.ts";
import { isLessonDraft } from "@/lib/draft_name.ts";
import { type DraftKey, type DraftSummary, readDraft } from "./drafts.ts";
import { mergeIntoDraft, replaceDraft } from "./save_draft.ts";
import { type ExerciseCatalog, listExercises, readExercise } from "@/server/exercises/exercises.ts";
import { type GradingStats, readGradingStats } from "./queue/grading_stats.ts";
import { startGraderHeartbeat } from "./queue/heartbeats.ts";
import { createReadinessCheck, type Readiness } from "./queue/readiness.ts";
import { type Grader, type GraderOptions, openGrader } from "./grader/grader.ts";
import { type ProgressFollower, SubmissionProgressHub } from "./queue/submission_progress_hub.ts";
import { createReplayService, type ReplayService } from "./grader/replays.ts";
import {
  createSandboxGuard,
  type SandboxGuard,
  type SandboxGuardOptions,
} from "./grader/sandbox_guard.ts";
import { readFamilies } from "./mistakes/families.ts";
import { NamingWorker } from "./mistakes/naming_worker.ts";
import { DeepCheckWorker } from "./deep_checks/deep_check_worker.ts";
import { type DeepCheck, readDeepCheck } from "./deep_checks/read_deep_check.ts";
import { type BackgroundWork, startBackgroundWork } from "./queue/background_jobs.ts";
import { openQuestionMaker } from "./questions/question_maker.ts";
import {
  createLearnerLimiter,
  DEFAULT_LEARNER_RATES,
  type LearnerLimiter,
  type LearnerRates,
} from "./rates.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { decodeSource } from "./decode_source.ts";
import { assertLanguageOffered } from "./read_language.ts";
import { handlePeerMessage, withChangeFeed, withPeerBroadcast } from "./queue/peer_messages.ts";
import type { FirstFailure, SubmissionVerdict } from "./grader/verdict.ts";
import { ChangeFeed } from "./queue/change_feed.ts";
import { startGradingWorkers } from "./queue/worker.ts";
import { createSampleGrader, type GradedSample } from "./sample/sample_grader.ts";

/** A submission with its verdict, once it has one. */
export interface Submission {
  readonly id: string;
  readonly learnerId: string;
  readonly learnerName: string;
  readonly slug: string;
  readonly language: LanguageName;
  readonly source: string;
  /** ISO 8601, UTC. */
  readonly createdAt: string;
  readonly state: "queued" | "running" | "done";
  readonly verdict: SubmissionVerdict | null;
  /** Only until there is a verdict. */
  readonly firstFailure?: FirstFailure;
  /** Only if the verdict is "passed". */
  readonly deepCheck?: DeepCheck;
}

/** A submission in a list, with only the outcome of its verdict. */
export interface Attempt
  extends Omit<Submission, "source" | "verdict" | "firstFailure" | "deepCheck"> {
  readonly verdict: Pick<SubmissionVerdict, "verdict" | "score"> | null;
  /** The first check that failed, if any. */
  readonly failed?: string;
  /** Number of comments. */
  readonly comments: number;
}

export type { GradingStats };

/** Everything that the site and the tools use for grading. */
export interface GradingService extends ExerciseCatalog, SandboxGuard {
  /**
   * Stores a submission for grading. Once it resolves, the submission cannot be lost. Throws
   * RequestError.
   *
   * @param options Default: in TypeScript, and arriving now.
   */
  submit(
    learnerId: string,
    slug: string,
    source: Uint8Array | string,
    options?: { readonly language?: LanguageName; readonly arrival?: Arrival },
  ): Promise<{ id: string }>;
  submission(id: string): Promise<Submission | undefined>;
  /**
   * Calls back with a submission's progress, at once and after every change, until it is done.
   * Calls `onEnd` if the site stops before that. Returns a function that ends the subscription.
   */
  follow(id: string, follower: ProgressFollower, onEnd: () => void): () => void;
  /** Calls back with a cohort's revision, at once and after every change. */
  followCohort(id: string, onRevision: (revision: string) => void, onEnd: () => void): () => void;
  /**
   * Calls back with the progress of a regrade, at once and after every change, even if another
   * process runs it.
   */
  followRegrade(
    id: string,
    onProgress: (progress: RegradeProgress) => void,
    onEnd: () => void,
  ): () => void;
  /** Ends all subscriptions, so that they do not keep the site from stopping. */
  endSubscriptions(): void;
  /** Returns the learner's latest draft for an exercise in a language. Default: TypeScript. */
  draft(learnerId: string, slug: string, language?: LanguageName): Promise<DraftSummary>;
  /**
   * Saves a draft. If `base` is given, but another version has been stored since, saves nothing.
   * Throws RequestError.
   *
   * @returns the stored draft, which differs if another page saved first.
   */
  saveDraft(
    learnerId: string,
    slug: string,
    draft: { readonly source: string; readonly base?: number; readonly language?: LanguageName },
  ): Promise<DraftSummary>;
  /** Merges a page's copy into a draft, and returns the result. Throws RequestError. */
  mergeDraft(key: Required<DraftKey>, sent: Draft): Promise<Draft>;
  /** Replays a counterexample of a submission. */
  readonly replay: ReplayService["replay"];
  /** Replays a counterexample of a submission with the reference solution. */
  readonly replaySolution: ReplayService["replaySolution"];
  readonly makeQuestions: ReplayService["makeQuestions"];
  /**
   * Lists a learner's submissions for an exercise, newest first. Omits the oldest if there are very
   * many.
   */
  attempts(learnerId: string, slug: string): Promise<Attempt[]>;
  /** Lists submissions of all learners, or of those in a staff member's cohorts, newest first. */
  newest(options: NewestSubmissionsQuery): Promise<Attempt[]>;
  /** Grades the programs of the sample class, outside the queue. Only the first call takes time. */
  gradeSamples(): Promise<GradedSample[]>;
  /** Returns the current version of each exercise's grader. */
  currentGraders(): readonly GraderVersion[];
  /**
   * Call this when there is work in the queue, or when a regrade has changed. Notifies other
   * processes, too.
   */
  wake(): void;
  /** Names of the sandbox's layers. */
  readonly sandboxLayers: string;
  /** Missing programs that the operator should install for the sandbox, if any. */
  readonly sandboxAdvice?: string;
  ready(): Promise<Readiness>;
  stats(): Promise<GradingStats>;
  /** Stops grading. Running submissions return to the queue, and the database stays open. */
  close(): Promise<void>;
}

export interface GradingServiceOptions extends SandboxGuardOptions {
  readonly dataDir: string;
  /** Rate limiter for submissions, drafts and replays. */
  readonly limits: RateLimiter;
  /** The project's folder. Default: the current folder. */
  readonly root?: string;
  /** Number of submissions graded at the same time in this process; 0: other processes grade. */
  readonly workers?: number;
  /** True if passing programs get the deep check. Default: false. */
  readonly hasDeepCheck?: boolean;
  /** Rate limits for learners. Default: `DEFAULT_LEARNER_RATES`. */
  readonly rates?: LearnerRates;
  /** Connects to other processes that share the database. Undefined if there can be none. */
  readonly connectPeers?: (
    onMessage: PeerConnectionOptions["onMessage"],
  ) => Promise<PeerConnection>;
}

/** Starts the grading workers, and returns the interface that the site uses. */
export async function startGradingService(options: GradingServiceOptions): Promise<GradingService> {
  const { db, dataDir, root = ROOT, log = () => {} } = options;
  const { workers: workerCount = defaultWorkerCount(), rates = DEFAULT_LEARNER_RATES } = options;
  const grader = await openWorkingGrader(options, workerCount);
  const guard = createSandboxGuard(options, grader.sandboxAdvice);
  const mayRun = async () => await guard.findHoldReason() === undefined;
  const { hub, regradeFeed, subscriptions } = openFeeds(db, log);
  const localHub = withChangeFeed(hub, regradeFeed);
  // A message may arrive before there are workers.
  let wakeWorkers = (): void => {};
  const peers = await options.connectPeers?.((text) =>
    handlePeerMessage(text, { hub: localHub, wake: wakeWorkers })
  );
  const sharedHub = withPeerBroadcast(localHub, peers);
  const gradingWorkers = startGradingWorkers({
    db,
    grader,
    hub: sharedHub,
    workerCount,
    mayRun,
    log,
  });
  wakeWorkers = gradingWorkers.wake;
  const heartbeat = startGraderHeartbeat(
    db,
    async () => workerCount > 0 && grader.fault() === undefined && await mayRun(),
  );
  const onProgress = () => regradeFeed.reportChange();
  const regradeApplier = startRegradeApplier({ db, onProgress, log });
  const limits = createLearnerLimiter(options.limits, rates);
  const onStored = () => {
    gradingWorkers.wake();
    sharedHub.reportChange();
  };
  const { isReplaying, ...replays } = openReplays(options, grader, limits, mayRun);
  const background = workerCount > 0
    ? startBackgroundWork(listBackgroundWork(options, grader, isReplaying), log, mayRun)
    : undefined;
  return {
    ...createReadMethods(db, root, options.hasDeepCheck),
    ...createWriteMethods({ db, grader, limits, log, onStored }),
    ...replays,
    ...guard,
    gradeSamples: createSampleGrader(db, toGraderOptions(options, workerCount)),
    sandboxLayers: grader.sandboxLayers,
    sandboxAdvice: grader.sandboxAdvice,
    currentGraders: () => listGraderVersions(grader),
    wake: () => {
      regradeApplier.wake();
      onStored();
    },
    ...subscriptions,
    ready: createReadinessCheck({
      db,
      slugs: grader.slugs,
      findChildFault: workerCount > 0 ? grader.fault : undefined,
      findHoldReason: guard.findHoldReason,
      findVerdictFault: gradingWorkers.findVerdictFault,
    }),
    stats: () => readGradingStats({ db, hub, grader, dataDir }),
    async close() {
      subscriptions.endSubscriptions();
      const loops = [background, gradingWorkers, regradeApplier, heartbeat];
      await Promise.all(loops.map((loop) => loop?.stop()));
      await peers?.close();
    },
  };
}

/** Opens the feeds that pages subscribe to. */
function openFeeds(db: Database, log: NonNullable<GradingServiceOptions["log"]>) {
  const hub = new SubmissionProgressHub({ db, log });
  const cohortFeed = new ChangeFeed({ read: (id) => readCohortRevision(db, id), log });
  const readRegrade = async (id: string) => JSON.stringify(await readRegradeProgress(db, id));
  const regradeFeed = new ChangeFeed({ read: readRegrade, log });
  const subscriptions: Pick<
    GradingService,
    "follow" | "followCohort" | "followRegrade" | "endSubscriptions"
  > = {
    follow: (id, follower, onEnd) => hub.follow(id, follower, onEnd),
    followCohort: (id, onRevision, onEnd) => cohortFeed.follow(id, onRevision, onEnd),
    followRegrade: (id, onProgress, onEnd) =>
      regradeFeed.follow(id, (text) => onProgress(JSON.parse(text)), onEnd),
    endSubscriptions: () => [hub, cohortFeed, regradeFeed].forEach((each) => each.close()),
  };
  return { hub, regradeFeed, subscriptions };
}

function toGraderOptions(
  { dataDir, root = ROOT, requiresOsSandbox, log }: GradingServiceOptions,
  workerCount: number,
): GraderOptions {
  return {
    root,
    warmCount: workerCount,
    workerCount,
    niceness: GRADING_NICENESS,
    requiresOsSandbox,
    cacheDir: `${dataDir}/cache`,
    log,
  };
}

/** @throws StartError if this process is to grade, but cannot. */
async function openWorkingGrader(
  options: GradingServiceOptions,
  workerCount: number,
): Promise<Grader> {
  const grader = await openGrader(toGraderOptions(options, workerCount));
  const fault = workerCount > 0 ? await grader.findFault() : undefined;
  if (fault === undefined) return grader;
  await grader.close();
  const reason = /temporarily unavailable|unable to create worker threads/.test(fault)
    ? "this user may start no more processes or threads: raise that limit (ulimit -u), or lower GRADERS"
    : fault;
  throw new StartError(`No submission could be graded: ${reason}`);
}

function openReplays(
  { root = ROOT, requiresOsSandbox, log }: GradingServiceOptions,
  grader: Grader,
  limits: LearnerLimiter,
  mayRun: () => Promise<boolean>,
): ReturnType<typeof createReplayService> {
  return createReplayService({
    root,
    mayRun,
    log,
    run: grader.replay,
    makeQuestions: openQuestionMaker({ root, niceness: GRADING_NICENESS, requiresOsSandbox }),
    countReplay: (learnerId) => ignoreFullDisk(() => limits.countAction("plays", learnerId)),
  });
}

/** Lists the work for idle times. Naming comes first, since a learner may be waiting for the hint. */
function listBackgroundWork(
  { db, root = ROOT, hasDeepCheck, log = () => {} }: GradingServiceOptions,
  grader: Grader,
  isReplaying: () => boolean,
): BackgroundWork[] {
  const namer = new NamingWorker({
    db,
    root,
    grader,
    readFamilies: (slug) => readFamilies(slug, root),
    log,
  });
  const naming = { errorEvent: "naming-failed", runNext: namer.nameNext.bind(namer) };
  if (!hasDeepCheck) return [naming];
  const versions = listGraderVersions(grader);
  const checker = new DeepCheckWorker({ db, grader, versions, isReplaying, log });
  return [naming, { errorEvent: "deep-check-failed", runNext: checker.checkNext.bind(checker) }];
}

function listGraderVersions(grader: Grader): GraderVersion[] {
  return grader.slugs.map((slug) => {
    const [version, ...otherLanguages] = listLanguages(grader, slug).map((language) => {
      const { graders, engine } = grader.hashesOf(language);
      return { graderHash: graders.get(slug)!, engineHash: engine };
    });
    return { slug, ...version, otherLanguages };
  });
}

/** Lists the languages in which a grader can grade an exercise, the default one first. */
function listLanguages(grader: Grader, slug: string): LanguageName[] {
  return LANGUAGES.map(({ name }) => name).filter((name) =>
    grader.hashesOf(name).graders.has(slug)
  );
}

/**
 * Returns the default number of workers: one per core, but at least two, since a single submission
 * can occupy a worker for a while.
 */
function defaultWorkerCount(): number {
  return Math.max(2, navigator.hardwareConcurrency);
}

interface WriteOptions {
  readonly db: Database;
  readonly grader: Grader;
  readonly limits: LearnerLimiter;
  readonly log: (line: Record<string, unknown>) => void;
  /** Called when a submission is stored. */
  readonly onStored: () => void;
}

function createWriteMethods(
  options: WriteOptions,
): Pick<GradingService, "submit" | "saveDraft" | "mergeDraft"> {
  const { db, grader, limits, onStored } = options;
  const assertExerciseExists = (slug: string, language: LanguageName) => {
    if (!grader.slugs.includes(slug)) throw createUnknownExerciseError(slug);
    assertLanguageOffered(language, listLanguages(grader, slug));
  };
  const save = <Saved>(learnerId: string, write: () => Promise<Saved>) =>
    rejectIfDiskFull(options, NOT_SAVED_MESSAGE, async () => {
      await limits.countAction("drafts", learnerId);
      return await write();
    });
  return {
    async submit(learnerId, slug, source, { language = DEFAULT_LANGUAGE.name, arrival } = {}) {
      arrival ??= stampArrival();
      const atMs = await chooseSubmissionTime(db, { learnerId, slug }, arrival);
      assertExerciseExists(slug, language);
      const text = decodeSource(source);
      await assertSubmissionsOpen(db, { learnerId, slug }, atMs);
      const offered = listLanguages(grader, slug);
      await assertLanguageAllowed(db, { learnerId, slug, offered }, language);
      await rejectIfDiskFull(
        options,
        NOT_SUBMITTED_MESSAGE,
        () => limits.countAction("submissions", learnerId),
      );
      const id = await chooseSubmissionId(db, { learnerId, slug }, arrival);
      const learnerName = await generateLearnerName(learnerId);
      const createdAt = new Date(atMs).toISOString();
      const submission = { id, learnerId, learnerName, slug, language, source: text, createdAt };
      const missingLanguages = LANGUAGES.map(({ name }) => name).filter((name) =>
        !offered.includes(name)
      );
      await rejectIfDiskFull(
        options,
        NOT_SUBMITTED_MESSAGE,
        () => enqueueSubmission(db, { ...submission, missingLanguages }),
      );
      onStored();
      return { id };
    },
    async saveDraft(learnerId, slug, { language = DEFAULT_LANGUAGE.name, ...draft }) {
      assertExerciseExists(slug, language);
      return await save(learnerId, () => replaceDraft(db, { learnerId, slug, language }, draft));
    },
    async mergeDraft(key, sent) {
      if (!isLessonDraft(key.slug)) assertExerciseExists(key.slug, key.language);
      return await save(key.learnerId, () => mergeIntoDraft(db, key, sent));
    },
  };
}

export function createUnknownExerciseError(slug: string): RequestError {
  return new RequestError(404, "unknown-exercise", `There is no exercise named "${slug}".`);
}

/** If the connection is lost during a commit, the submission may still have been stored. */
const NOT_SUBMITTED_MESSAGE =
  "The server cannot store data at the moment. Your submission was not confirmed, but your " +
  "program is still here. Submit it again in a few minutes.";
const NOT_SAVED_MESSAGE =
  "The server cannot store data at the moment. This draft is only saved in your browser.";
/** Time after which clients may retry if the disk is full. */
const FULL_DISK_RETRY_SECONDS = 60;

/**
 * Runs a write. If the disk is full, logs it for the operator and throws a RequestError for the
 * learner.
 */
async function rejectIfDiskFull<Result>(
  { log }: Pick<WriteOptions, "log">,
  message: string,
  store: () => Promise<Result>,
): Promise<Result> {
  try {
    return await store();
  } catch (error) {
    const fault = findStorageFault(error);
    if (fault === undefined) throw error;
    log({ level: "error", event: "cannot-store", fault, error: String(error) });
    throw new RequestError(503, `storage-${fault}`, message, FULL_DISK_RETRY_SECONDS);
  }
}

/**
 * Counts a replay against the rate limit. If the disk is full, allows it without counting, since the
 * number of concurrent replays is limited anyway.
 */
async function ignoreFullDisk(count: () => Promise<void>): Promise<void> {
  try {
    await count();
  } catch (error) {
    if (findStorageFault(error) === undefined) throw error;
  }
}

/** Returns the methods that only read, and so need no grader. */
export function createReadMethods(
  db: Database,
  root: string,
  hasDeepCheck = false,
): Pick<
  GradingService,
  "submission" | "attempts" | "draft" | "newest" | "exercises" | "exercise"
> {
  const toAttempts = (rows: readonly ListedSubmission[]) => rows.map(toAttempt);
  return {
    async submission(id) {
      const row = await findSubmission(db, id);
      const submission = row && toSubmission(row);
      if (submission?.verdict?.verdict !== "passed") return submission;
      const deepCheck = await readDeepCheck(db, id, hasDeepCheck);
      return { ...submission, ...deepCheck && { deepCheck } };
    },
    attempts: async (learnerId, slug) => toAttempts(await listAttempts(db, learnerId, slug)),
    draft: async (learnerId, slug, language) =>
      (await readDraft(db, { learnerId, slug, language })).summary,
    newest: async (page) => toAttempts(await listNewestSubmissions(db, page)),
    exercises: () => listExercises(root),
    exercise: (slug) => readExercise(root, slug),
  };
}

function toAttempt(row: ListedSubmission): Attempt {
  const { id, slug, language, state, verdict, score } = row;
  return {
    id,
    learnerId: row.learner_id,
    learnerName: row.learner_name,
    slug,
    language,
    createdAt: row.created_at,
    state,
    verdict: verdict === null
      ? null
      : { verdict: verdict as SubmissionVerdict["verdict"], score: Number(score) },
    ...row.failed !== null && { failed: row.failed },
    comments: Number(row.comments),
  };
}

function toSubmission(row: StoredSubmission): Submission {
  return {
    id: row.id,
    learnerId: row.learner_id,
    learnerName: row.learner_name,
    slug: row.slug,
    language: row.language,
    source: row.source,
    createdAt: row.created_at,
    state: row.state,
    verdict: row.json === null ? null : JSON.parse(row.json) as SubmissionVerdict,
    ...row.first_failure !== null && { firstFailure: JSON.parse(row.first_failure) },
  };
}
