import { createAccessTokenService } from "@/server/accounts/access_tokens.ts";
import { createAccountService } from "@/server/accounts/accounts.ts";
import { createAnonymousLearnerLimiter } from "@/server/accounts/anonymous_learner_limiter.ts";
import { deleteLearnerRows } from "@/server/accounts/learner_record.ts";
import { openArchiveServices } from "@/server/archives/archive_imports.ts";
import { createClientInfo } from "@/server/http/client_info.ts";
import { createPasskeyService } from "@/server/accounts/passkeys.ts";
import { createSignInProvider } from "@/server/accounts/provider.ts";
import { createRateLimiter } from "@/server/http/rate_limiter.ts";
import { createResetLinkService } from "@/server/accounts/reset_links.ts";
import { createSessionService } from "@/server/accounts/sessions.ts";
import { createTicketService } from "@/server/http/tickets.ts";
import { createPlatformIntegration } from "@/server/lti/platform_integration.ts";
import { followTimeZoneRules } from "@/server/classes/due_times/follow_time_zone_rules.ts";
import { readRosterInChild } from "@/server/classes/roster/read_in_child.ts";
import type { Database } from "@/server/db/schema.ts";
import { startGradingService } from "@/server/submissions/grading_service.ts";
import { createShareService } from "@/server/submissions/shares/shares.ts";
import { createProgressService } from "@/server/accounts/account_progress.ts";
import { createTaskRunService } from "@/server/practice/task_runs.ts";
import type { Services } from "./state.ts";
import { createMetrics } from "./metrics.ts";
import { createGradingOptions, type Settings } from "./settings.ts";
import { prepareDataDir } from "./serve.ts";
import { waitForDatabase } from "./wait_for_database.ts";
import { setLogDestination, writeLog } from "./write_log.ts";
import { removeOutdatedSamples } from "./sample/sample_classes.ts";

/**
 * Opens the services of the site: database, grading, accounts and sessions.
 *
 * @param database used in place of the one that the settings name.
 */
export async function openServices(settings: Settings, database?: Database): Promise<Services> {
  const { dataDir, metricsToken, platformHosts: hosts } = settings;
  setLogDestination(settings.logFile);
  const metrics = createMetrics();
  const log = (line: Record<string, unknown>) => {
    metrics.countLogLine(line);
    writeLog(line);
  };
  await prepareDataDir(dataDir);
  const db = database ?? await waitForDatabase(dataDir, settings.databaseUrl);
  await followTimeZoneRules(db)
    .catch((error) => log({ level: "error", event: "cannot-store", error: String(error) }));
  const limits = createRateLimiter({ db, dataDir });
  const clientInfo = createClientInfo({
    ...settings,
    onIgnoredHeaders: () => log(PROXY_IGNORED_LOG_LINE),
  });
  const { isSecure } = clientInfo;
  const tickets = await createTicketService({ db, dataDir, isSecure });
  const grading = await startGradingService({ ...createGradingOptions(settings), db, limits, log });
  await removeOutdatedSamples({ db, grading })
    .catch((error) => log({ level: "error", event: "cannot-store", error: String(error) }));
  return {
    db,
    limits,
    grading,
    sendsMail: settings.mail !== undefined,
    isMembersOnly: settings.isMembersOnly,
    operator: settings.operator,
    shares: createShareService(db, limits),
    readRoster: readRosterInChild,
    taskRuns: createTaskRunService(db, limits),
    progress: createProgressService(db, limits),
    ...await openArchiveServices({ db, dataDir, deleteLearner: deleteLearnerRows, log }),
    clientInfo,
    sessions: await createSessionService({ db, dataDir, isSecure }),
    anonymousLearnerLimiter: createAnonymousLearnerLimiter({ db, limits }),
    accounts: createAccountService(db, limits),
    passkeys: createPasskeyService(db),
    provider: settings.provider && createSignInProvider(settings.provider, log),
    platforms: hosts.length === 0
      ? undefined
      : await createPlatformIntegration({ db, dataDir, tickets, hosts }),
    tickets,
    resetLinks: createResetLinkService(db),
    tokens: createAccessTokenService(db, limits),
    metrics,
    metricsToken,
    log,
  };
}

/** Warning about headers of a proxy. Logged only once, since any client can send such headers. */
const PROXY_IGNORED_LOG_LINE = {
  level: "warn",
  event: "proxy-ignored",
  reason: "Another machine sent X-Forwarded-For. If that is your proxy, set TRUST_PROXY=1. " +
    "Otherwise all visitors share the proxy's address and rate limits",
};
