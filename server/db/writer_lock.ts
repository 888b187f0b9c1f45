/**
 * The lock that every transaction takes in PostgreSQL. A process may freeze, or lose its network, while
 * it holds the lock or waits for it. The other processes then go on after `STALL_MS_MAX`.
 */
import { sql } from "kysely";
import PQueue from "p-queue";
import type { Database } from "./schema.ts";
import { StorageFaultError } from "./storage_fault.ts";

/** An arbitrary number for the advisory lock. It spells "truth". */
const WRITER_LOCK_ID = 0x7472757468;
/** Time for which a transaction may keep the database waiting, before its connection is ended. */
const STALL_MS_MAX = 10_000;
const STALL_CHECK_MS = 1_000;
/** Maximum time that a transaction waits for its turn, and for a lock. It outlasts one stall. */
const WAIT_MS_MAX = 15_000;

const queues = new WeakMap<Database, PQueue>();

/**
 * Runs the transactions of this process one after another. If several waited in the database, a frozen
 * process would get the lock once for each of them. They would also leave no connection for reading.
 *
 * @throws StorageFaultError if the turn does not come in time.
 */
export function waitForWriterTurn<Result>(
  db: Database,
  run: () => Promise<Result>,
): Promise<Result> {
  const queue = queues.get(db) ?? new PQueue({ concurrency: 1 });
  queues.set(db, queue);
  const waiting = new AbortController();
  const timer = setTimeout(
    () => waiting.abort(new StorageFaultError("busy", "Earlier transactions take too long")),
    WAIT_MS_MAX,
  );
  return queue.add(() => {
    clearTimeout(timer);
    return run();
  }, { signal: waiting.signal });
}

/** Takes the lock until the transaction ends. The limits end with it too, as a pooler requires. */
export async function takeWriterLock(db: Database, transaction: Database): Promise<void> {
  // If the check fails, the wait for the lock reports why.
  const timer = setInterval(() => endStalledWriter(db).catch(() => {}), STALL_CHECK_MS);
  try {
    await sql`
      with limits as (
        select set_config('idle_in_transaction_session_timeout', ${String(STALL_MS_MAX)}, true),
          set_config('lock_timeout', ${String(WAIT_MS_MAX)}, true))
      select pg_advisory_xact_lock(${sql.lit(WRITER_LOCK_ID)}) from limits`.execute(transaction);
  } finally {
    clearInterval(timer);
  }
}

/**
 * Ends the connection of a writer that has stopped in the middle of a long statement or result. To
 * PostgreSQL it is active, so the timeout for idle transactions does not apply.
 */
async function endStalledWriter(db: Database): Promise<void> {
  await sql`
    select pg_terminate_backend(pid) from pg_locks join pg_stat_activity using (pid)
    where locktype = 'advisory' and granted and datname = current_database()
      and (classid::bigint << 32 | objid::bigint) = ${sql.lit(WRITER_LOCK_ID)}
      and state = 'active' and wait_event_type = 'Client'
      and state_change < now() - ${sql.lit(STALL_MS_MAX)} * interval '1 ms'`.execute(db);
}
