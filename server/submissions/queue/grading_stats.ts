import { sql } from "kysely";
import { DATABASE_FILE } from "@/server/data_files.ts";
import type { Database } from "@/server/db/schema.ts";
import type { ChildCounts } from "@/sandbox/child_pool.ts";
import { isPostgres } from "@/server/db/in_transaction.ts";
import { measureQueue } from "./queue.ts";
import type { Grader } from "../grader/grader.ts";
import type { SubmissionProgressHub } from "./submission_progress_hub.ts";

/** Current figures for operators. */
export interface GradingStats extends StorageStats {
  readonly queued: number;
  readonly running: number;
  /** Waiting time of the oldest queued submission in milliseconds; 0 if the queue is empty. */
  readonly oldestWaitMs: number;
  /** Number of pages that follow a submission. */
  readonly followers: number;
  readonly children: ChildCounts;
}

interface StorageStats {
  readonly databaseBytes: number;
  /** Size of the write-ahead log; 0 for PostgreSQL. */
  readonly journalBytes: number;
}

export async function readGradingStats(
  { db, hub, grader, dataDir }: {
    readonly db: Database;
    readonly hub: Pick<SubmissionProgressHub, "size">;
    readonly grader: Pick<Grader, "childCounts" | "slugs">;
    readonly dataDir: string;
  },
): Promise<GradingStats> {
  const [{ queued, running, oldestQueued }, storage] = await Promise.all([
    measureQueue(db, grader.slugs),
    measureStorage(db, dataDir),
  ]);
  const oldestWaitMs = oldestQueued === null
    ? 0
    : Math.max(0, Date.now() - Date.parse(oldestQueued));
  const children = grader.childCounts();
  return {
    queued,
    running,
    oldestWaitMs,
    followers: hub.size,
    children,
    ...storage,
  };
}

/** Returns the size of the database. */
async function measureStorage(db: Database, dataDir: string): Promise<StorageStats> {
  if (isPostgres(db)) {
    const { rows } = await sql<{ bytes: number }>`
      select pg_database_size(current_database()) as bytes`.execute(db);
    return { databaseBytes: rows[0].bytes, journalBytes: 0 };
  }
  const path = `${dataDir}/${DATABASE_FILE}`;
  const [databaseBytes, journalBytes] = await Promise.all([
    readFileSize(path),
    readFileSize(`${path}-wal`),
  ]);
  return { databaseBytes, journalBytes };
}

/**
 * Returns the size of a file; 0 if it does not exist, like the write-ahead log before the first
 * write.
 */
async function readFileSize(path: string): Promise<number> {
  try {
    return (await Deno.stat(path)).size;
  } catch (error) {
    if (error instanceof Deno.errors.NotFound) return 0;
    throw error;
  }
}
