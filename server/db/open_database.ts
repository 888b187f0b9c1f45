import { Kysely, sql, type SqliteDatabase } from "kysely";
import { DATABASE_FILE } from "@/server/data_files.ts";
import type { Database } from "./schema.ts";
import { DatabaseError, describeDatabaseError } from "./database_error.ts";
import { DatabaseVersionError, findVersionError, migrate } from "./migrate.ts";
import { assertDatabaseNotMoved } from "./moved_database.ts";
import { AtomicSqliteDialect, openSqlite } from "./sqlite_database.ts";

/**
 * Opens a database, and creates the tables of an empty one. Uses the PostgreSQL server at `url`, or
 * the file in the data folder, which is created if it is missing.
 *
 * @throws DatabaseVersionError if it needs an upgrade: see `openUpgradedDatabase`.
 * @throws DatabaseError with a one-line message for the operator.
 */
export async function openDatabase(dataDir: string, url?: string): Promise<Database> {
  return url === undefined ? await openSqliteDatabase(dataDir) : await openPostgresDatabase(url);
}

/** Returns a PostgreSQL database as it is. See `createPostgresDialect`. */
export async function connectToPostgres(url: string, silenceMsMax?: number): Promise<Database> {
  // Loaded only if needed: most sites use SQLite.
  const { createPostgresDialect } = await import("./postgres_database.ts");
  return new Kysely({ dialect: createPostgresDialect(url, silenceMsMax) });
}

/** @param upgrades whether to migrate the tables of an older version. */
export async function openPostgresDatabase(url: string, upgrades = false): Promise<Database> {
  const db = await connectToPostgres(url);
  try {
    await checkPostgresVersion(db);
    await checkPostgresEncoding(db);
    const versionError = await findVersionError(db as unknown as Kysely<never>);
    if (versionError?.age === "newer" || (versionError && !upgrades)) throw versionError;
    await migrate(db as unknown as Kysely<never>);
    return db;
  } catch (error) {
    await db.destroy();
    if (error instanceof DatabaseError) throw error;
    throw new DatabaseError(describeDatabaseError(error, url), { cause: error });
  }
}

/**
 * Minimum major version of PostgreSQL. Older ones lack features that the site uses, or no longer
 * get security fixes.
 */
const POSTGRES_VERSION_MIN = 15;

async function checkPostgresVersion(db: Database): Promise<void> {
  const { rows } = await sql<{ version: string }>`
    select current_setting('server_version') as version`.execute(db);
  if (parseInt(rows[0].version) >= POSTGRES_VERSION_MIN) return;
  throw new DatabaseError(
    `The database server has PostgreSQL ${rows[0].version}: use ${POSTGRES_VERSION_MIN} or later`,
  );
}

/** Programs, names and verdicts may contain any character. */
async function checkPostgresEncoding(db: Database): Promise<void> {
  const { rows } = await sql<{ encoding: string; name: string; user: string }>`
    select getdatabaseencoding() as encoding, current_database() as name, current_user as user`
    .execute(db);
  const [{ encoding, name, user }] = rows;
  if (encoding === "UTF8") return;
  throw new DatabaseError(
    `The database ${name} has the encoding ${encoding}, and Truthlab needs UTF8: make another one ` +
      `with \`createdb --owner ${user} --encoding UTF8 --locale C --template template0 NAME\`, and ` +
      "move any data there with pg_dump and pg_restore",
  );
}

async function openSqliteDatabase(dataDir: string): Promise<Database> {
  await assertDatabaseNotMoved(dataDir);
  const path = `${dataDir}/${DATABASE_FILE}`;
  let db: Database | undefined;
  try {
    createPrivateFile(path);
    const database = openSqlite(path);
    db = new Kysely({ dialect: new AtomicSqliteDialect({ database }) });
    const versionError = await findVersionError(db as unknown as Kysely<never>);
    if (versionError !== undefined) throw versionError;
    checkDatabaseHealth(database);
    await migrate(db as unknown as Kysely<never>);
    return db;
  } catch (error) {
    await db?.destroy();
    throw describeSqliteError(error, path);
  }
}

/**
 * Creates the database file readable by its owner only, since it contains addresses and password
 * hashes. SQLite's other files get the same mode. An existing file keeps its mode.
 */
function createPrivateFile(path: string): void {
  try {
    Deno.openSync(path, { write: true, createNew: true, mode: 0o600 }).close();
  } catch {
    // The file exists, or cannot be created: SQLite will report the reason.
  }
}

/** Checks for damage at start, so that the operator sees it and not a learner. */
function checkDatabaseHealth(database: SqliteDatabase): void {
  const [result] = database.prepare("pragma quick_check(1)").all([]) as { quick_check: string }[];
  if (result.quick_check === "ok") return;
  throw new DatabaseError("The database is damaged: restore the last backup");
}

/** Explanations of SQLite's error messages (https://sqlite.org/rescode.html), with advice. */
const SQLITE_ERROR_REASONS: Readonly<Record<string, string>> = {
  "database is locked": "another process keeps it locked: stop that process",
  "attempt to write a readonly database":
    "it cannot be written: give this user write permission, or set DATA_DIR to another folder",
  // SQLite also reports this if there is no space for the files beside the database.
  "disk I/O error": "the disk is full or failing: free some space, or else check the disk",
  "database disk image is malformed": "it is damaged: restore the last backup",
  "database or disk is full": "the disk is full: free some space",
  "unable to open database file":
    "it cannot be opened: set DATA_DIR to a folder that can be written, and has free space",
  "file is not a database": "it is not a database: move it away, or restore the last backup",
};

/** Returns an error whose message tells the operator what is wrong with the database at `path`. */
export function describeSqliteError(error: unknown, path: string): Error {
  if (error instanceof DatabaseVersionError) return error;
  if (error instanceof DatabaseError) {
    return new DatabaseError(`${error.message} (${path})`, { cause: error });
  }
  const message = error instanceof Error ? error.message : String(error);
  const knownMessage = Object.keys(SQLITE_ERROR_REASONS).find((words) => message.startsWith(words));
  const reason = knownMessage === undefined ? message : SQLITE_ERROR_REASONS[knownMessage];
  return new DatabaseError(`Cannot use the database ${path}: ${reason}`, { cause: error });
}
