import assert from "node:assert/strict";
import { detectOsSandbox } from "@/sandbox/os_sandbox.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import type { Database } from "@/server/db/schema.ts";
import { createTestStorage } from "@/tests/support/storage/test_storage.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { openGrader } from "../grader/grader.ts";
import { removeVerdictTimes } from "../grader/verdict.ts";
import { findSubmission } from "../submissions.ts";
import { POSTPONED_MS_MAX, postponeSubmission, shouldPostpone } from "./first_failures.ts";
import { releaseLease } from "./leases.ts";
import { enqueueSubmission, leaseSubmission } from "./queue.ts";
import { SubmissionProgressHub } from "./submission_progress_hub.ts";
import { startGradingWorkers } from "./worker.ts";

const slug = "vector-clock";

async function withQueue(ids: string[], source: string, body: (db: Database) => Promise<void>) {
  const scratch = await createTestStorage();
  const db = await openDatabase(scratch.dataDir, scratch.url);
  try {
    for (const id of ids) {
      const createdAt = new Date().toISOString();
      await enqueueSubmission(db, { id, learnerId: id, learnerName: id, slug, source, createdAt });
    }
    await body(db);
  } finally {
    await db.destroy();
    await scratch.remove();
  }
}

Deno.test("a postponed submission lets others go first, until it is overdue", () =>
  withQueue(["s1", "s2", "s3"], "", async (db) => {
    const lease = async (nowMs: number) =>
      (await leaseSubmission(db, { workerId: "w", nowMs, untilMs: 2 * nowMs }))?.id;
    await postponeSubmission(db, (await lease(Date.now()))!, "w");
    await releaseLease(db, "submissions", "s1", "w");
    const laterMs = Date.now() + POSTPONED_MS_MAX + 1;

    assert.deepEqual([await lease(Date.now()), await lease(laterMs)], ["s2", "s1"]);
    assert.equal(await shouldPostpone(db, "s2", Date.now()), true);
    assert.equal(await shouldPostpone(db, "s2", laterMs), false);
    assert.equal(await shouldPostpone(db, "s1", Date.now()), false);
  }));

Deno.test("only its own process can continue a paused submission, until the lease expires", () =>
  withQueue(["s1", "s2"], "", async (db) => {
    const lease = async (workerId: string, nowMs: number, pausedWorkerIds?: string[]) => {
      const job = await leaseSubmission(db, { workerId, nowMs, untilMs: 10, pausedWorkerIds });
      return job && `${job.id} by ${job.lease_owner}`;
    };
    for (const id of ["s1", "s2"]) {
      await lease(`paused ${id}`, 0);
      await postponeSubmission(db, id, `paused ${id}`);
    }

    assert.equal(await lease("other", 0), undefined);
    assert.equal(await lease("own", 0, ["paused s2"]), "s2 by paused s2");
    // The answer to the first claim may have been lost.
    assert.equal(await lease("own", 0, ["paused s2"]), "s2 by paused s2");
    assert.equal(await lease("other", 11), "s1 by other");
  }));

Deno.test("under load, all first failures come before the verdicts, which stay the same", async () => {
  const source = await readMutant(slug, "equal_is_before");
  const grader = await openGrader({ root: Deno.cwd(), slugs: [slug] });
  const expected = removeVerdictTimes(await grader.grade(slug, source, { judgesAllChecks: true }));
  await withQueue(["s1", "s2", "s3"], source, async (db) => {
    const events: string[] = [];
    let gradingCount = 0;
    const grade: typeof grader.grade = (slug, source, options) => {
      gradingCount++;
      // The first look then has only the first plan, in which this program fails.
      const firstLook = { ...options!.firstLook!, cpuMs: 0 };
      return grader.grade(slug, source, { ...options, firstLook, judgesAllChecks: true });
    };
    const workers = startGradingWorkers({
      db,
      grader: { ...grader, grade },
      hub: new SubmissionProgressHub({ db, log: () => {} }),
      workerCount: 1,
      log: ({ event, submission }) => events.push(`${event} ${submission}`),
    });
    try {
      await waitUntil(
        "all are graded",
        () => events.filter((each) => each.startsWith("graded")).length === 3,
      );
    } finally {
      await workers.stop();
    }

    assert.deepEqual(
      events,
      ["s1", "s2", "s3"].map((id) => `first-failure ${id}`)
        .concat("graded s3", "graded s1", "graded s2"),
    );
    assert.equal(gradingCount, (await detectOsSandbox()).diesWithParent ? 3 : 5);
    for (const id of ["s1", "s2", "s3"]) {
      const { json, first_failure } = (await findSubmission(db, id))!;
      assert.deepEqual([removeVerdictTimes(JSON.parse(json!)), first_failure], [expected, null]);
    }
  });
});
