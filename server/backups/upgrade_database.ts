/** Upgrades the database of an older version, but never its only copy. */
import { rmSync } from "node:fs";
import { resolve } from "node:path";
import { Kysely } from "kysely";
import { DATABASE_FILE } from "@/server/data_files.ts";
import { DatabaseError } from "@/server/db/database_error.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { lockDatabase } from "@/server/db/lock_database.ts";
import { DatabaseVersionError, findVersionError, LAST_MIGRATION } from "@/server/db/migrate.ts";
import { migrate } from "@/server/db/migrate.ts";
import { describeSqliteError, openDatabase } from "@/server/db/open_database.ts";
import type { Database } from "@/server/db/schema.ts";
import { AtomicSqliteDialect, openSqlite } from "@/server/db/sqlite_database.ts";
import { findStorageFault } from "@/server/db/storage_fault.ts";
import { isDiskFull } from "../start_error.ts";
import { flushFolderToDisk, makeBackup } from "./make_backup.ts";
import { describePostgresUpgrade, describeWayBack, formatRestore } from "./upgrade_messages.ts";

const KEPT_BACKUP_COUNT = 3;
/** Name of a backup, with its time and the number of its last migration. */
const BACKUP_NAME = /^before-upgrade-.*Z-\d+\.tar$/;
/** Holds the backup until the migrations have run, so that failed starts don't pile up backups. */
const PENDING_FOLDER = ".upgrade";
const WAY_BACK_FILE = "how-to-go-back.txt";

/**
 * Like `openDatabase`, but first backs up and migrates the SQLite database of an older version, and
 * prints how to go back. On PostgreSQL, it leaves both steps to the operator.
 *
 * @throws DatabaseError
 */
export async function openUpgradedDatabase(dataDir: string, url?: string): Promise<Database> {
  try {
    return await openDatabase(dataDir, url);
  } catch (error) {
    if (!(error instanceof DatabaseVersionError)) throw error;
    if (error.age === "newer") throw url === undefined ? suggestBackup(error, dataDir) : error;
    if (url !== undefined) throw new DatabaseError(describePostgresUpgrade(url, dataDir));
  }
  await upgradeSqlite(resolve(dataDir));
  return await openDatabase(dataDir);
}

async function upgradeSqlite(dataDir: string): Promise<void> {
  // The old version may still be running.
  lockDatabase(dataDir)();
  const database = openSqlite(`${dataDir}/${DATABASE_FILE}`);
  await using db: Database = new Kysely({ dialect: new AtomicSqliteDialect({ database }) });
  let backup: { readonly path: string; readonly migration: number } | undefined;
  try {
    // The transaction locks out other writers, so the backup has exactly the data that is migrated.
    await inTransaction(db, async (typed) => {
      const transaction = typed as unknown as Kysely<never>;
      const { migration } = await findVersionError(transaction) ?? {};
      // Another process has upgraded it.
      if (migration === undefined) return;
      const time = new Date().toISOString().replaceAll(":", "");
      backup = { path: `${dataDir}/before-upgrade-${time}-${migration}.tar`, migration };
      await backUpAndMigrate(transaction, dataDir, backup.path);
    });
  } catch (error) {
    if (backup === undefined) throw describeSqliteError(error, `${dataDir}/${DATABASE_FILE}`);
    rmSync(backup.path, { force: true });
    throw explainFailure(error, dataDir);
  }
  if (backup === undefined) return;
  const { path, migration } = backup;
  // The new backup stays even if the clock is wrong.
  const earlierBackups = listBackups(dataDir).filter((other) => other !== path);
  for (const other of earlierBackups.slice(KEPT_BACKUP_COUNT - 1)) rmSync(other);
  const text = describeWayBack(dataDir, path, migration);
  console.error(text);
  // The log has the same text, so a full disk need not stop the start here.
  await Deno.writeTextFile(`${dataDir}/${WAY_BACK_FILE}`, `${text}\n`).catch(() => {});
}

async function backUpAndMigrate(db: Kysely<never>, dataDir: string, path: string): Promise<void> {
  console.error("Backing up the database, and upgrading it");
  const folder = `${dataDir}/${PENDING_FOLDER}`;
  const removeFolder = (): void => rmSync(folder, { recursive: true, force: true });
  // A killed process may have left it behind.
  removeFolder();
  try {
    await Deno.mkdir(folder, { mode: 0o700 });
    await makeBackup(dataDir, `${folder}/backup.tar`);
    await migrate(db);
    await Deno.rename(`${folder}/backup.tar`, path);
    await flushFolderToDisk(dataDir);
  } finally {
    removeFolder();
  }
}

function explainFailure(error: unknown, dataDir: string): DatabaseError {
  const path = `${dataDir}/${DATABASE_FILE}`;
  // The backup is a copy in an archive, and the migrations may write every page once more.
  const megabytes = Math.ceil(3 * Deno.statSync(path).size / 1e6);
  const reason = isDiskFull(error) || findStorageFault(error) === "full"
    ? "There is no room for the backup and the upgrade: " +
      `make sure that ${megabytes} MB are free in ${dataDir}, and start again`
    : describeSqliteError(error, path).message;
  return new DatabaseError(
    `${reason}. The database is unchanged, so the old version still opens it.`,
  );
}

function suggestBackup(error: DatabaseVersionError, dataDir: string): DatabaseError {
  const backup = listBackups(resolve(dataDir))
    .find((path) => parseInt(path.split("-").at(-1)!) <= LAST_MIGRATION);
  if (backup === undefined) return error;
  return new DatabaseError(
    `${error.message}. This command restores the latest backup that this version opens, without ` +
      `the work done since:\n  ${formatRestore(resolve(dataDir), backup)}`,
  );
}

/** Lists the paths of the backups that upgrades have made, the newest first. */
function listBackups(dataDir: string): string[] {
  return Array.from(Deno.readDirSync(dataDir), ({ name }) => name)
    .filter((name) => BACKUP_NAME.test(name)).sort().reverse()
    .map((name) => `${dataDir}/${name}`);
}
