import { commitWithoutSync } from "@/server/db/commit_without_sync.ts";
import type { Database } from "@/server/db/schema.ts";

const MEBIBYTE = 1024 * 1024;
/** Maximum size of the keys. Accounts have their own space, so strangers cannot push them out. */
const SPACES = [
  { hasAccount: 0, bytesMax: 32 * MEBIBYTE },
  { hasAccount: 1, bytesMax: 128 * MEBIBYTE },
] as const;
const CLEANUP_INTERVAL_MS = 60_000;
/** Bytes that a process may add before it cleans up ahead of the interval. */
const BYTES_PER_CLEANUP = MEBIBYTE;
/** Rows that a cleanup deletes from each space, so that it holds up its request only briefly. */
const CLEANUP_ROWS_MAX = 1_000;

/** Keeps the table of keys small: deletes expired keys, and the oldest ones if space runs out. */
export class KeyCleaner {
  #dueAtMs = 0;
  #addedBytes = 0;

  constructor(private readonly db: Database) {}

  /** Counts bytes that this process has stored, and cleans up if that is due. */
  async countBytes(bytes: number): Promise<void> {
    this.#addedBytes += bytes;
    if (this.#addedBytes < BYTES_PER_CLEANUP && Date.now() < this.#dueAtMs) return;
    this.#addedBytes = 0;
    this.#dueAtMs = Date.now() + CLEANUP_INTERVAL_MS;
    for (const space of SPACES) {
      const hasMore = await deleteOldestKeys(this.db, space);
      if (hasMore) this.#dueAtMs = 0;
    }
  }
}

/** Returns true if there may be more to delete. */
async function deleteOldestKeys(
  db: Database,
  { hasAccount, bytesMax }: typeof SPACES[number],
): Promise<boolean> {
  const keys = db.selectFrom("request_keys").where("has_account", "=", hasAccount);
  const { total } = await keys.select(({ fn }) => fn.sum("bytes").as("total"))
    .executeTakeFirstOrThrow();
  const oldest = await keys.orderBy("expires_ms").limit(CLEANUP_ROWS_MAX)
    .select(["expires_ms", "bytes"]).execute();
  let remainingBytes = Number(total);
  let deletedCount = 0;
  for (const { expires_ms, bytes } of oldest) {
    if (expires_ms > Date.now() && remainingBytes <= bytesMax) break;
    remainingBytes -= bytes;
    deletedCount++;
  }
  if (deletedCount === 0) return false;
  await commitWithoutSync(
    db,
    (connection) =>
      connection.deleteFrom("request_keys").where("has_account", "=", hasAccount)
        .where("expires_ms", "<=", oldest[deletedCount - 1].expires_ms).execute(),
  );
  return deletedCount === CLEANUP_ROWS_MAX;
}
