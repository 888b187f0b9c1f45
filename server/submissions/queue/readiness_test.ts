import assert from "node:assert/strict";
import { sql } from "kysely";
import { isPostgres } from "@/server/db/in_transaction.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import {
  GRADER_SILENCE_MS_MAX,
  reportRejectedVerdict,
  startGraderHeartbeat,
} from "./heartbeats.ts";
import { enqueueSubmission } from "./queue.ts";
import { createReadinessCheck } from "./readiness.ts";

Deno.test("a process is ready only if the database answers and child processes start", () =>
  withDatabase(async (db) => {
    const check = (fault?: string) => createReadinessCheck({ db, findChildFault: () => fault })();
    assert.deepEqual(await check(), { ok: true, waiting: 0 });

    const withoutChildren = await check("Resource temporarily unavailable");
    await db.destroy();
    const withoutDatabase = await check();

    assert.deepEqual([withoutChildren.ok, withoutChildren.fault], [false, "cannot-grade"]);
    assert.match(withoutChildren.reason ?? "", /^No child process can be started/);
    assert.deepEqual([withoutDatabase.ok, withoutDatabase.fault], [false, "cannot-store"]);
  }));

Deno.test("a process is not ready if the database can only be read", () =>
  withDatabase(async (db) => {
    // The pool has a single connection, since no statements overlap.
    const setReadOnly = (value: string) =>
      sql.raw(
        `${isPostgres(db) ? "set default_transaction_read_only" : "pragma query_only"} = ${value}`,
      )
        .execute(db);
    const check = createReadinessCheck({ db, findChildFault: () => undefined });

    await setReadOnly("on");
    const { ok, fault, reason } = await check();
    await setReadOnly("off");

    assert.deepEqual([ok, fault], [false, "cannot-store"]);
    assert.match(reason!, /read-only/);
    assert.equal((await check()).ok, true);
  }));

Deno.test("a process that only serves pages warns while no other process grades", () =>
  withDatabase(async (db) => {
    let aheadMs = -60_000;
    const check = createReadinessCheck({ db, now: () => Date.now() + aheadMs });
    const { ok, warning } = await check();
    assert.deepEqual([ok, warning], [true, "no-grader"]);

    const heartbeat = startGraderHeartbeat(db, () => Promise.resolve(true));
    await waitUntil("the warning ends", async () => (await check()).warning === undefined);
    await heartbeat.stop();
    aheadMs = GRADER_SILENCE_MS_MAX;

    assert.equal((await check()).warning, "no-grader");
  }));

Deno.test("a submission that has waited for two minutes causes a warning", () =>
  withDatabase(async (db) => {
    const submission = { id: "s1", learnerId: "ada", learnerName: "Ada", slug: "x", source: "" };
    await enqueueSubmission(db, { ...submission, createdAt: new Date(0).toISOString() });
    const checkAt = (nowMs: number) =>
      createReadinessCheck({ db, findChildFault: () => undefined, now: () => nowMs })();

    assert.deepEqual(await checkAt(119_000), { ok: true, waiting: 1 });
    const { ok, warning } = await checkAt(121_000);
    assert.deepEqual([ok, warning], [true, "long-wait"]);
    await reportRejectedVerdict(db);
    assert.equal((await checkAt(Date.now())).warning, "verdict-not-stored", "it hides no fault");
  }));

Deno.test("a missing exercise causes a warning while a class uses it, but no long wait", () =>
  withDatabase(async (db) => {
    await joinClass(db, "ada", { slug: "gone", solutionsOpen: "never", dueAt: null });
    const submission = { id: "s1", learnerId: "ada", learnerName: "Ada", slug: "gone", source: "" };
    await enqueueSubmission(db, { ...submission, createdAt: new Date(0).toISOString() });
    const check = createReadinessCheck({ db, slugs: ["x"], findChildFault: () => undefined });

    const { ok, warning, reason } = await check();
    assert.deepEqual([ok, warning], [true, "exercise-missing"]);
    assert.match(reason!, /lacks: gone\./);
    await db.updateTable("cohorts").set({ archived_at: "2026-12-01" }).execute();
    assert.deepEqual(await check(), { ok: true, waiting: 0 });
  }));
