import { DatabaseSync, type StatementSync } from "node:sqlite";
import { SqliteAdapter, type SqliteDatabase, SqliteDialect } from "kysely";
import { findStorageFault } from "./storage_fault.ts";
import { ConcurrentSqliteDriver, type SqliteFile } from "./sqlite_driver.ts";

/** Maximum time that a statement waits for another process's transaction. */
export const SQLITE_BUSY_MS_MAX = 5_000;

/**
 * Opens a SQLite file for Kysely. WAL with synchronous=FULL: a committed transaction survives a
 * crash and a power failure.
 */
export function openSqlite(path: string): SqliteFile {
  const database = new DatabaseSync(path, { timeout: SQLITE_BUSY_MS_MAX });
  try {
    enableWriteAheadLog(database);
    database.exec("pragma synchronous = full; pragma foreign_keys = on;");
  } catch (error) {
    database.close();
    throw error;
  }
  const openReader = () =>
    adaptDatabase(new DatabaseSync(path, { timeout: SQLITE_BUSY_MS_MAX, readOnly: true }));
  return { ...adaptDatabase(database), openReader };
}

function adaptDatabase(database: DatabaseSync): SqliteDatabase {
  return {
    close: () => database.close(),
    // Take the write lock at the start: a transaction that reads first could otherwise fail when it
    // writes.
    prepare: reuseStatements((sql) =>
      sql === "rollback"
        ? adaptRollback(database)
        : adaptStatement(database.prepare(sql === "begin" ? "begin immediate" : sql))
    ),
  };
}

const KEPT_STATEMENTS_MAX = 500;
/** Longer statements have long lists of values, and rarely occur twice. */
const KEPT_STATEMENT_LENGTH_MAX = 4_000;

/** Keeps prepared statements, since preparing a small query takes longer than running it. */
function reuseStatements(prepare: SqliteDatabase["prepare"]): SqliteDatabase["prepare"] {
  const statements = new Map<string, ReturnType<typeof prepare>>();
  return (sql) => {
    // Pragmas act when they are prepared, and changes of the schema happen once.
    const isReusable = /^(?:select|insert|update|delete) /.test(sql);
    if (!isReusable || sql.length > KEPT_STATEMENT_LENGTH_MAX) return prepare(sql);
    if (statements.size >= KEPT_STATEMENTS_MAX) statements.clear();
    if (!statements.has(sql)) statements.set(sql, prepare(sql));
    return statements.get(sql)!;
  };
}

/** Pause between two attempts to change the journal mode. */
const JOURNAL_RETRY_MS = 5;

/**
 * Turns on the write-ahead log. If several processes do this at once on a new file, SQLite rejects
 * all but one immediately, ignoring the busy timeout, to avoid a deadlock
 * (https://sqlite.org/c3ref/busy_handler.html). So retry.
 */
function enableWriteAheadLog(database: DatabaseSync): void {
  const deadlineMs = performance.now() + SQLITE_BUSY_MS_MAX;
  for (;;) {
    try {
      // Errors from `exec` have no code, so use a prepared statement.
      return void database.prepare("pragma journal_mode = wal").get();
    } catch (error) {
      if (findStorageFault(error) !== "busy" || performance.now() > deadlineMs) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, JOURNAL_RETRY_MS);
    }
  }
}

/**
 * Kysely's SQLite dialect, but with all migrations in one transaction, as in PostgreSQL. SQLite can
 * roll back schema changes (https://sqlite.org/lang_transaction.html), but Kysely does not use
 * that. Without the transaction, a crash could leave a half-migrated database, and two sites that
 * start together could both migrate it.
 */
export class AtomicSqliteDialect extends SqliteDialect {
  readonly #file: SqliteFile;

  constructor({ database }: { readonly database: SqliteFile }) {
    super({ database });
    this.#file = database;
  }

  override createDriver(): ConcurrentSqliteDriver {
    return new ConcurrentSqliteDriver(this.#file);
  }

  override createAdapter(): SqliteAdapter {
    return new AtomicSqliteAdapter();
  }
}

class AtomicSqliteAdapter extends SqliteAdapter {
  /** The driver decides which statements wait. Kysely would make all of them wait. */
  override get supportsMultipleConnections(): boolean {
    return true;
  }

  override get supportsTransactionalDdl(): boolean {
    return true;
  }
}

/**
 * Skips a rollback if SQLite has already rolled back by itself, as it does if the disk is full. A
 * second rollback would fail, and hide the original error.
 */
function adaptRollback(database: DatabaseSync): ReturnType<SqliteDatabase["prepare"]> {
  const statement = adaptStatement(database.prepare("rollback"));
  const noChanges = { changes: 0, lastInsertRowid: 0 };
  return {
    ...statement,
    run: (values) => database.isTransaction ? statement.run(values) : noChanges,
  };
}

type StatementValues = Parameters<StatementSync["all"]>;

function adaptStatement(statement: StatementSync): ReturnType<SqliteDatabase["prepare"]> {
  return {
    reader: statement.columns().length > 0,
    all: (values) => statement.all(...values as StatementValues),
    run: (values) => statement.run(...values as StatementValues),
    iterate: (values) =>
      statement.iterate(...values as StatementValues) as IterableIterator<unknown>,
  };
}
