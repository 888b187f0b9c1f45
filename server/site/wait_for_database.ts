/** Opens the database for a site or a grader, which keep running when the database fails. */
import { setTimeout as sleep } from "node:timers/promises";
import { openUpgradedDatabase } from "@/server/backups/upgrade_database.ts";
import { removeUrlSecrets } from "@/server/db/database_url.ts";
import { connectToPostgres } from "@/server/db/open_database.ts";
import type { Database } from "@/server/db/schema.ts";
import { findStorageFault } from "@/server/db/storage_fault.ts";

/**
 * How long a start waits for a fault to pass: for another process's migration of a large class, and for
 * a restart of PostgreSQL. Other faults need the operator, so they end the start at once.
 */
const POSTGRES_WAIT_MS: Readonly<Record<string, number>> = {
  "busy": 120_000,
  "cannot-open": 20_000,
};
const SQLITE_WAIT_MS: Readonly<Record<string, number>> = { "busy": 120_000 };
const RETRY_MS = 500;
/** Time after which a start says that it is waiting for an answer. */
const QUIET_MS_MAX = 3_000;
/** Time after which a silent database counts as gone. No statement of the site takes that long. */
const SILENCE_MS_MAX = 20_000;

/**
 * Like `openUpgradedDatabase`, but waits for faults that pass, and says so on standard error.
 *
 * @throws DatabaseError
 */
export async function waitForDatabase(dataDir: string, url?: string): Promise<Database> {
  if (url === undefined) return await retry(() => openUpgradedDatabase(dataDir), SQLITE_WAIT_MS);
  const notice = `Waiting for the database ${removeUrlSecrets(url)} to answer, or to be migrated`;
  // A migration can take a long time, so it uses connections without a timeout.
  await retry(async () => {
    const timer = setTimeout(() => console.error(notice), QUIET_MS_MAX);
    const db = await openUpgradedDatabase(dataDir, url).finally(() => clearTimeout(timer));
    await db.destroy();
  }, POSTGRES_WAIT_MS);
  return await connectToPostgres(url, SILENCE_MS_MAX);
}

async function retry<Result>(
  open: () => Promise<Result>,
  waitMsByFault: Readonly<Record<string, number>>,
): Promise<Result> {
  const startMs = performance.now();
  let lastFault = "";
  for (;;) {
    try {
      return await open();
    } catch (error) {
      const { cause, message } = error as Error;
      const fault = findStorageFault(cause) ?? "";
      const waitMs = waitMsByFault[fault] ?? 0;
      if (performance.now() - startMs >= waitMs) throw error;
      if (fault !== lastFault) console.error(`Waiting up to ${waitMs / 1_000} seconds. ${message}`);
      lastFault = fault;
      await sleep(RETRY_MS);
    }
  }
}
