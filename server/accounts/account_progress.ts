/** The progress that an account keeps for its browsers. Only the learner ever sees it. */
import { isWarmUpKey, removeTexts } from "@/lib/progress_texts.ts";
import { isFlat } from "@/lib/shapes.ts";
import {
  findNews,
  listValues,
  measureProgress,
  mergeProgress,
  PROGRESS_BYTES_MAX,
  reconcile,
  selectKeys,
  type SyncedProgress,
} from "@/lib/synced_progress.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import type { RateLimiter } from "@/server/http/rate_limiter.ts";
import { formatSizeLimit } from "@/server/http/read_body.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { addDraftTexts, saveEntryTexts } from "./entry_texts.ts";

/** A page saves at most once a second. */
const SAVE_RATE = { name: "progress", burst: 120, perMinute: 60 };
/** Maximum nesting of one value. Those that pages save have three levels at most. */
const VALUE_DEPTH_MAX = 20;

export interface ProgressService {
  /** Returns the marks and numbers. */
  read(learnerId: string): Promise<SyncedProgress>;
  /** Also returns the written answers and warm-ups, as entries. */
  readWithTexts(learnerId: string): Promise<SyncedProgress>;
  /**
   * Merges changes into the account's progress.
   *
   * @param withTexts false if the changes come from a page, whose deleted marks leave the texts alone.
   *
   * @throws RequestError if that would be too large, or the learner saves too often.
   */
  merge(learnerId: string, changes: SyncedProgress, withTexts: boolean): Promise<void>;
}

export function createProgressService(db: Database, limits: RateLimiter): ProgressService {
  return {
    read: async (learnerId) =>
      selectKeys(await readProgress(db, learnerId), (key) => !isWarmUpKey(key)),
    readWithTexts: async (learnerId) =>
      await addDraftTexts(db, learnerId, await readProgress(db, learnerId)),
    async merge(learnerId, changes, withTexts) {
      const retryAfterSeconds = await limits.take(SAVE_RATE, learnerId);
      if (retryAfterSeconds > 0) {
        const message = "Your progress was saved too often. Send it again later.";
        throw new RequestError(429, "too-many", message, retryAfterSeconds);
      }
      await inTransaction(db, async (transaction) => {
        const marks = await readProgress(transaction, learnerId);
        assertFlat(findNews(changes, marks));
        if (withTexts) await saveEntryTexts(transaction, learnerId, { marks, changes });
        const merged = mergeProgress(marks, removeTexts(changes));
        if (measureProgress(merged) > PROGRESS_BYTES_MAX) {
          const limit = formatSizeLimit(PROGRESS_BYTES_MAX);
          throw new RequestError(
            413,
            "too-large",
            `An account keeps at most ${limit} of progress.`,
          );
        }
        await writeProgress(transaction, learnerId, merged);
      });
    },
  };
}

function assertFlat(progress: SyncedProgress): void {
  const values = Object.values(listValues(progress));
  if (values.every((json) => isFlat(JSON.parse(json), VALUE_DEPTH_MAX))) return;
  const message = `A value is nested more than ${VALUE_DEPTH_MAX} levels deep. Send a flatter one.`;
  throw new RequestError(413, "too-large", message);
}

/** Adds the progress of one account to that of another, as part of a transaction. */
export async function copyProgress(db: Database, fromId: string, intoId: string): Promise<void> {
  const from = await readProgress(db, fromId);
  if (Object.keys(from).length === 0) return;
  await writeProgress(db, intoId, reconcile({}, listValues(from), await readProgress(db, intoId)));
}

async function readProgress(db: Database, learnerId: string): Promise<SyncedProgress> {
  const row = await db.selectFrom("progress").where("learner_id", "=", learnerId).select("entries")
    .executeTakeFirst();
  return JSON.parse(row?.entries ?? "{}");
}

async function writeProgress(
  db: Database,
  learnerId: string,
  progress: SyncedProgress,
): Promise<void> {
  const entries = JSON.stringify(progress);
  await db.insertInto("progress").values({ learner_id: learnerId, entries })
    .onConflict((conflict) => conflict.column("learner_id").doUpdateSet({ entries }))
    .execute();
}
