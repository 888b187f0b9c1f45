import assert from "node:assert/strict";
import { sql } from "kysely";
import { openDatabase } from "./open_database.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  listUngradedSubmissions,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import type { Database } from "./schema.ts";
import { findStorageFault } from "./storage_fault.ts";
import { findSubmission } from "@/server/submissions/submissions.ts";

const LONG = "x".repeat(50_000);

async function submit(db: Database, id: string): Promise<void> {
  const commonFields = {
    learnerId: "ada",
    learnerName: "Ada",
    slug: "x",
    source: LONG,
    createdAt: "",
  };
  await enqueueSubmission(db, { id, ...commonFields });
}

/** Returns the storage fault of a failed operation, or undefined if it succeeded. */
async function faultOf(operation: Promise<unknown>): Promise<string | undefined> {
  try {
    await operation;
    return undefined;
  } catch (error) {
    return findStorageFault(error) ?? assert.fail(String(error));
  }
}

/** Limits the database to its current size plus a number of pages. */
async function limitFreePages(db: Database, pages: number): Promise<void> {
  const { rows } = await sql<{ page_count: number }>`pragma page_count`.execute(db);
  await sql`pragma max_page_count = ${sql.lit(rows[0].page_count + pages)}`.execute(db);
}

Deno.test("with a full disk no write is partial, and everything works again once there is space", async () => {
  const dataDir = await Deno.makeTempDir();
  const db = await openDatabase(dataDir);
  try {
    await submit(db, "s1");
    await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 100 });
    await limitFreePages(db, 0);
    const verdict = { verdict: "passed", score: 1, json: LONG, createdAt: "" } as const;

    // SQLite first uses pages that were freed before.
    let last = 2;
    while (last < 9 && await faultOf(submit(db, `s${last}`)) === undefined) last++;
    assert.equal(await faultOf(submit(db, `s${last}`)), "full");
    assert.equal(await faultOf(storeVerdict(db, "s1", "w", verdict)), "full");
    assert.equal(await findSubmission(db, `s${last}`), undefined);
    assert.equal((await findSubmission(db, "s1"))?.state, "running");

    await limitFreePages(db, 1_000);
    await submit(db, `s${last}`);
    const leasedAgain = await leaseSubmission(db, { workerId: "v", nowMs: 101, untilMs: 200 });
    assert.equal(leasedAgain?.id, "s1");
    assert.equal(await storeVerdict(db, "s1", "v", verdict), true);
    const waiting = (await listUngradedSubmissions(db)).map(({ id }) => id);
    assert.deepEqual(waiting, Array.from({ length: last - 1 }, (_, index) => `s${index + 2}`));
  } finally {
    await db.destroy();
    await Deno.remove(dataDir, { recursive: true });
  }
});

Deno.test("findStorageFault() recognizes SQLite's errors from any source", () => {
  const error = (errcode: number) => ({ code: "ERR_SQLITE_ERROR", errcode });

  assert.equal(findStorageFault(error(13)), "full");
  // SQLITE_IOERR_FSYNC and SQLITE_READONLY_DBMOVED are extended codes with more than one byte.
  assert.equal(findStorageFault(error(10 | (4 << 8))), "disk-error");
  assert.equal(findStorageFault(error(8 | (4 << 8))), "read-only");
  assert.equal(findStorageFault(error(19)), undefined);
  assert.equal(findStorageFault(new Error("database or disk is full")), undefined);
  assert.equal(findStorageFault(undefined), undefined);
});
