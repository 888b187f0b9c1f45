import assert from "node:assert/strict";
import { deleteLearnerRows } from "@/server/accounts/learner_record.ts";
import { openArchiveServices } from "@/server/archives/archive_imports.ts";
import { createApp } from "@/server/site/app.ts";
import { createAccessTokenService } from "@/server/accounts/access_tokens.ts";
import { createAccountService } from "@/server/accounts/accounts.ts";
import { createClientInfo } from "@/server/http/client_info.ts";
import { createRateLimiter } from "@/server/http/rate_limiter.ts";
import { createAnonymousLearnerLimiter } from "@/server/accounts/anonymous_learner_limiter.ts";
import { createPasskeyService } from "@/server/accounts/passkeys.ts";
import { createResetLinkService } from "@/server/accounts/reset_links.ts";
import { createSessionService, type SessionService } from "@/server/accounts/sessions.ts";
import { createTicketService } from "@/server/http/tickets.ts";
import { readRoster } from "@/server/classes/roster/read_roster.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import { cheapenPasswordHashes } from "@/tests/support/cheapen_password_hashes.ts";
import { createTestStorage } from "../support/storage/test_storage.ts";
import type { Database } from "@/server/db/schema.ts";
import type { GradingService, Submission } from "@/server/submissions/grading_service.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { mergeIntoDraft } from "@/server/submissions/save_draft.ts";
import { createShareService } from "@/server/submissions/shares/shares.ts";
import { createProgressService } from "@/server/accounts/account_progress.ts";
import { createTaskRunService } from "@/server/practice/task_runs.ts";
import { createMetrics } from "@/server/site/metrics.ts";
import type { Services } from "@/server/site/state.ts";

const HOST = "http://localhost:8000";
const CONNECTION: Deno.ServeHandlerInfo = {
  remoteAddr: { transport: "tcp", hostname: "127.0.0.1", port: 0 },
  completed: Promise.resolve(),
};
/** The current time for all rate limits, which never advances. */
export const FAKE_TIME_MS = Date.UTC(2026, 10, 25);
/** The token for /metrics. */
export const METRICS_TOKEN = "metrics-token-of-the-tests";
/** The only exercise for which the fake site accepts submissions. */
export const FAKE_EXERCISE = {
  slug: "vector-clock",
  title: "Vector clocks",
  unit: "Clocks",
  order: 2,
  summary: "Tell which of two events came first.",
  minutes: 30,
  needs: [],
} as const;

const FAKE_STATS = {
  running: 0,
  oldestWaitMs: 1_500,
  followers: 3,
  children: { started: 5, died: 1, notStarted: 0 },
  databaseBytes: 4_096,
  journalBytes: 0,
};

/** Stores submissions in memory, and grades nothing. */
export function createFakeGrading(): GradingService & { readonly all: Submission[] } {
  const submissions: Submission[] = [];
  const find = (keep: (submission: Submission) => boolean) =>
    Promise.resolve(
      submissions.filter(keep).toReversed().map((submission) => ({ ...submission, comments: 0 })),
    );
  return {
    all: submissions,
    sandboxLayers: "none",
    noteOutsideVisit: () => {},
    findHoldReason: () => Promise.resolve(undefined),
    submit(learnerId, slug, source, { language = "typescript" } = {}) {
      const text = typeof source === "string" ? source : new TextDecoder().decode(source);
      if (slug !== FAKE_EXERCISE.slug) {
        throw new RequestError(404, "unknown-exercise", "No such exercise.");
      }
      const id = `s${submissions.length + 1}`;
      const createdAt = "2026-11-24T00:00:00.000Z";
      const learnerName = "Quiet Heron 42";
      const commonFields = { createdAt, state: "queued", verdict: null } as const;
      const program = { slug, language, source: text };
      submissions.push({ id, learnerId, learnerName, ...program, ...commonFields });
      return Promise.resolve({ id });
    },
    submission: async (id) => (await find((submission) => submission.id === id))[0],
    attempts: (learnerId, slug) =>
      find((submission) => submission.learnerId === learnerId && submission.slug === slug),
    newest: () => find(() => true),
    follow: (_, follower) => {
      queueMicrotask(() => follower({ state: "queued", place: 1 }));
      return () => {};
    },
    currentGraders: () => [{
      slug: FAKE_EXERCISE.slug,
      graderHash: "grader 2",
      engineHash: "engine 2",
    }],
    wake: () => {},
    followCohort: (_, onRevision) => {
      queueMicrotask(() => onRevision(""));
      return () => {};
    },
    followRegrade: (_, onProgress) => {
      queueMicrotask(() => onProgress({ state: "running", all: 2, tried: 1, decided: 0 }));
      return () => {};
    },
    endSubscriptions: () => {},
    draft: () => Promise.resolve({ source: "", version: 0, updatedAt: null }),
    saveDraft: (_, __, { source }) => Promise.resolve({ source, version: 1, updatedAt: "" }),
    mergeDraft: (_, sent) => Promise.resolve(sent),
    replay: () => Promise.resolve({ kind: "played", played: null, choices: [] }),
    replaySolution: () => Promise.resolve({ events: [] }),
    gradeSamples: () => Promise.resolve([]),
    makeQuestions: () => Promise.resolve([]),
    exercises: () => Promise.resolve([FAKE_EXERCISE]),
    exercise: (slug) =>
      Promise.resolve(
        slug === FAKE_EXERCISE.slug
          ? { ...FAKE_EXERCISE, starter: "let a = 1;", api: "" }
          : undefined,
      ),
    stats: () => Promise.resolve({ queued: submissions.length, ...FAKE_STATS }),
    ready: () => Promise.resolve({ ok: true, waiting: 0 }),
    close: () => Promise.resolve(),
  };
}

/** Gives the fake exercise the programs of a larger one, whose similar pairs are listed. */
export function enlargeFakeExercise({ grading }: FakeSite): void {
  const exercise = { ...FAKE_EXERCISE, slug: "raft-election", starter: "", api: "" };
  grading.exercise = () => Promise.resolve(exercise);
}

export interface FakeSite {
  readonly get: (path: string, init?: RequestInit) => Promise<Response>;
  readonly post: (path: string, init: RequestInit) => Promise<Response>;
  readonly grading: ReturnType<typeof createFakeGrading>;
  /** A real database, which is empty at first. */
  readonly db: Database;
  readonly services: Services;
  readonly sessions: SessionService;
  readonly dataDir: string;
  readonly log: Record<string, unknown>[];
}

/** Asserts that a page that refuses a form, or asks about it, opens with the focus on its alert. */
async function assertRefusalHasFocus(path: string, response: Response): Promise<void> {
  if (!response.headers.get("content-type")?.startsWith("text/html")) return;
  const html = await response.clone().text();
  if (response.ok && !/role="alert"|(saved|stored) yet/.test(html)) return;
  const [focused = ""] = html.match(/<[^<>]* autofocus[ >][^<>]*/) ?? [];
  assert.match(focused, /role="alert"/, `${path} answers ${response.status}, but focuses no alert`);
}

/**
 * Runs a test with the complete site, a real database and fake grading. Requests go directly to the
 * site, without a socket.
 */
export async function withFakeSite(body: (site: FakeSite) => Promise<void>): Promise<void> {
  using _hashes = cheapenPasswordHashes();
  const scratch = await createTestStorage();
  const { dataDir, url } = scratch;
  const db = await openDatabase(dataDir, url);
  try {
    const grading = createFakeGrading();
    grading.mergeDraft = (key, sent) => mergeIntoDraft(db, key, sent);
    const log: Record<string, unknown>[] = [];
    const sessions = await createSessionService({ db, dataDir });
    const metrics = createMetrics();
    // The time never advances, so that limits do not depend on the speed of the tests.
    const limits = createRateLimiter({ db, dataDir, now: () => FAKE_TIME_MS });
    const services: Services = {
      db,
      limits,
      grading,
      sessions,
      sendsMail: false,
      operator: { name: "The <b>Lamp</b> School", helpUrl: "mailto:help@example.org" },
      anonymousLearnerLimiter: createAnonymousLearnerLimiter({
        db,
        limits,
        now: () => FAKE_TIME_MS,
      }),
      accounts: createAccountService(db, limits, () => FAKE_TIME_MS),
      clientInfo: createClientInfo(),
      passkeys: createPasskeyService(db),
      resetLinks: createResetLinkService(db),
      tickets: await createTicketService({ db, dataDir, isSecure: () => false }),
      tokens: createAccessTokenService(db, limits),
      shares: createShareService(db, limits),
      readRoster,
      taskRuns: createTaskRunService(db, limits),
      progress: createProgressService(db, limits),
      ...await openArchiveServices({
        db,
        dataDir,
        deleteLearner: deleteLearnerRows,
        log: (line) => log.push(line),
      }),
      metrics,
      metricsToken: METRICS_TOKEN,
      log: (line) => {
        metrics.countLogLine(line);
        log.push(line);
      },
    };
    const handler = createApp(services).handler();
    const get = (path: string, init?: RequestInit) =>
      handler(new Request(HOST + path, init), CONNECTION);
    const post = async (path: string, init: RequestInit) => {
      const response = await get(path, { method: "POST", ...init });
      if (path.startsWith("/teach")) await assertRefusalHasFocus(path, response);
      return response;
    };
    await body({ get, post, grading, db, services, sessions, dataDir, log });
  } finally {
    await db.destroy();
    await scratch.remove();
  }
}
