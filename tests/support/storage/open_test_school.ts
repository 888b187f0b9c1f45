import { createAccessTokenService } from "@/server/accounts/access_tokens.ts";
import { createAccountService } from "@/server/accounts/accounts.ts";
import { createAnonymousLearnerLimiter } from "@/server/accounts/anonymous_learner_limiter.ts";
import { deleteLearnerRows } from "@/server/accounts/learner_record.ts";
import { createPasskeyService } from "@/server/accounts/passkeys.ts";
import { createResetLinkService } from "@/server/accounts/reset_links.ts";
import { createSessionService } from "@/server/accounts/sessions.ts";
import { openArchiveServices } from "@/server/archives/archive_imports.ts";
import { readRoster } from "@/server/classes/roster/read_roster.ts";
import { LTI_KEY_FILE } from "@/server/data_files.ts";
import type { Database } from "@/server/db/schema.ts";
import { createClientInfo } from "@/server/http/client_info.ts";
import { createRateLimiter } from "@/server/http/rate_limiter.ts";
import { createTicketService } from "@/server/http/tickets.ts";
import { createPlatformIntegration } from "@/server/lti/platform_integration.ts";
import { createScoreSender } from "@/server/lti/send_scores.ts";
import { createProgressService } from "@/server/accounts/account_progress.ts";
import { createTaskRunService } from "@/server/practice/task_runs.ts";
import { createApp } from "@/server/site/app.ts";
import { createMetrics } from "@/server/site/metrics.ts";
import { createShareService } from "@/server/submissions/shares/shares.ts";
import { createPlatform, type PlatformKind } from "@/tests/platform/create_platform.ts";
import { createFakeGrading, FAKE_EXERCISE } from "@/tests/server/with_fake_site.ts";
import { stopClock } from "../stop_clock.ts";
import { connectByHand } from "./connect_by_hand.ts";

export const SITE_URL = "https://truthlab.example";

export type TestSchool = Awaited<ReturnType<typeof openTestSchool>>;

/** Replaces the platform's answer to a request of the site, or returns undefined to keep it. */
type Interceptor = (request: Request) => Response | undefined | Promise<Response | undefined>;

/** Generating an RSA key takes longer than most tests, so all sites of a process share one. */
let sharedKey: Uint8Array | undefined;

/**
 * Connects a site and a learning platform in this process. Until the result is disposed of, the
 * clock stands still and `fetch` reaches only the platform.
 */
export async function openTestSchool(db: Database, dataDir: string, kind: PlatformKind) {
  const origin = `https://${kind}.example`;
  const keyFile = `${dataDir}/${LTI_KEY_FILE}`;
  if (sharedKey !== undefined) await Deno.writeFile(keyFile, sharedKey, { mode: 0o600 });
  const services = await openServices(db, dataDir, `${kind}.example:443`);
  sharedKey ??= await Deno.readFile(keyFile);
  const site = createApp(services).handler();
  const send = (request: Request): Promise<Response> =>
    request.url.startsWith(origin) ? platform.handle(request) : site(request);
  const platform = createPlatform({ kind, origin, fetch: send, now: () => Date.now() });
  await connectByHand(db, SITE_URL, platform);
  const originals = { fetch, Date };
  const clock = stopClock(Date.parse("2030-01-07T10:00:00.250Z"));
  let interceptor: Interceptor | undefined;
  globalThis.fetch = async (input, init) => {
    const request = new Request(input, { ...init, signal: null });
    return await interceptor?.(request.clone()) ?? await platform.handle(request);
  };
  const sender = createScoreSender(services);
  return {
    db,
    platform,
    send,
    /** The site's exercises, to which a test may add. */
    exercises: await services.grading.exercises(),
    /** Lets time pass, and then runs a round of the sender. */
    async sendScores(afterMs = 0) {
      clock.nowMs += afterMs;
      await sender.sendDueScores();
    },
    /** Creates the sender of another process. */
    createSender: () => createScoreSender(services),
    advance: (ms: number) => void (clock.nowMs += ms),
    intercept: (next: Interceptor | undefined) => void (interceptor = next),
    [Symbol.dispose]: () => void Object.assign(globalThis, originals),
  };
}

async function openServices(db: Database, dataDir: string, host: string) {
  const now = () => Date.now();
  const limits = createRateLimiter({ db, dataDir, now });
  const tickets = await createTicketService({ db, dataDir, isSecure: () => true, now });
  const exercises = [FAKE_EXERCISE, { ...FAKE_EXERCISE, slug: "gcounter", title: "Counters" }];
  return {
    db,
    limits,
    tickets,
    grading: { ...createFakeGrading(), exercises: () => Promise.resolve(exercises) },
    platforms: await createPlatformIntegration({ db, dataDir, tickets, hosts: [host] }),
    sessions: await createSessionService({ db, dataDir, now }),
    accounts: createAccountService(db, limits, now),
    anonymousLearnerLimiter: createAnonymousLearnerLimiter({ db, limits, now }),
    clientInfo: createClientInfo(),
    passkeys: createPasskeyService(db),
    resetLinks: createResetLinkService(db),
    tokens: createAccessTokenService(db, limits),
    shares: createShareService(db, limits),
    readRoster,
    taskRuns: createTaskRunService(db, limits),
    progress: createProgressService(db, limits),
    ...await openArchiveServices({ db, dataDir, deleteLearner: deleteLearnerRows, log: () => {} }),
    metrics: createMetrics(),
    sendsMail: false,
    operator: {},
    log: () => {},
  };
}
