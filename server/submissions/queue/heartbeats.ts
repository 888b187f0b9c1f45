/** Writes that tell all processes about storage, grading and visitors. */
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database, HeartbeatTable } from "@/server/db/schema.ts";
import { DebouncedPoller } from "./debounced_poller.ts";

const GRADER_HEARTBEAT_MS = 5_000;
/** Time without a heartbeat after which nobody counts as grading. */
export const GRADER_SILENCE_MS_MAX = 15_000;
/** Time for which a rejected verdict is reported. */
const REJECTION_REPORT_MS = 24 * 60 * 60_000;
/** Size of the largest program. A nearly full disk may still take a smaller write. */
const PROBE_BYTES = 64 * 1024;

/** Writes as much as a submission may, and takes the same lock. Throws what a submission would. */
export function probeStorage(db: Database): Promise<void> {
  // SQLite skips the pages that stay the same.
  const filler = "".padEnd(PROBE_BYTES, crypto.randomUUID());
  return inTransaction(db, (transaction) => writeHeartbeat(transaction, "storage", filler));
}

/** Tells all web processes that this process grades, as long as `canGrade` returns true. */
export function startGraderHeartbeat(
  db: Database,
  canGrade: () => Promise<boolean>,
): { stop(): Promise<void> } {
  let lastWrite = Promise.resolve();
  const write = async () => {
    if (await canGrade()) await writeHeartbeat(db, "grader");
  };
  const poller = new DebouncedPoller({
    poll: () => lastWrite = write(),
    hasSubscribers: () => true,
    // The workers log it if the database fails.
    onError: () => {},
    pollMs: GRADER_HEARTBEAT_MS,
    debounceMs: GRADER_HEARTBEAT_MS,
  });
  poller.start();
  return {
    async stop() {
      poller.close();
      await lastWrite.catch(() => {});
    },
  };
}

/** Returns whether any process has reported lately that it grades. */
export function isAnybodyGrading(db: Database, nowMs: number): Promise<boolean> {
  return hasHeartbeatSince(db, "grader", nowMs - GRADER_SILENCE_MS_MAX);
}

/** Tells all web processes that the database keeps rejecting a verdict. */
export function reportRejectedVerdict(db: Database): Promise<void> {
  return writeHeartbeat(db, "rejected-verdict");
}

export function wasVerdictRejected(db: Database, nowMs: number): Promise<boolean> {
  return hasHeartbeatSince(db, "rejected-verdict", nowMs - REJECTION_REPORT_MS);
}

/** Records that a request has come from another machine, or through a proxy. */
export function reportOutsideVisit(db: Database): Promise<void> {
  return writeHeartbeat(db, "outside-visit");
}

export function hasHadOutsideVisit(db: Database): Promise<boolean> {
  return hasHeartbeatSince(db, "outside-visit", 0);
}

async function hasHeartbeatSince(
  db: Database,
  name: HeartbeatTable["name"],
  sinceMs: number,
): Promise<boolean> {
  const heartbeat = await db.selectFrom("heartbeats")
    .where("name", "=", name)
    .where("at_ms", ">", sinceMs)
    .select("name")
    .executeTakeFirst();
  return heartbeat !== undefined;
}

async function writeHeartbeat(
  db: Database,
  name: HeartbeatTable["name"],
  filler = "",
): Promise<void> {
  const values = { at_ms: Date.now(), filler };
  await db.insertInto("heartbeats").values({ name, ...values })
    .onConflict((conflict) => conflict.column("name").doUpdateSet(values))
    .execute();
}
