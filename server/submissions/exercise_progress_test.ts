import assert from "node:assert/strict";
import { storeGraded } from "@/tests/support/storage/store_graded.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { storeDraft } from "@/tests/support/storage/store_draft.ts";
import {
  computeExerciseProgress,
  formatDuration,
  listExerciseProgress,
  readLatestWork,
} from "./exercise_progress.ts";
import { enqueueSubmission } from "./queue/queue.ts";

const at = (minute: number) => new Date(Date.UTC(2026, 10, 25, 0, minute)).toISOString();

function attempt(minute: number, verdict: "passed" | "failed" | null, score: number | null = null) {
  const language = minute < 60 ? "typescript" : "python";
  return { slug: "gcounter", language, createdAt: at(minute), verdict, score, failedCheck: null };
}

const NOTHING = { attempts: [], drafts: [], grades: [] };

Deno.test("computeExerciseProgress() measures the time from the first draft to the attempt that passed", () => {
  const progress = computeExerciseProgress("gcounter", {
    ...NOTHING,
    attempts: [attempt(5, "failed", 40), attempt(65, "passed", 100), attempt(90, "failed", 20)],
    drafts: [{ slug: "gcounter", begun_at: at(0) }, { slug: "orset", begun_at: at(-60) }],
  });

  const toPassMs = 65 * 60_000;
  const pass = { passedAt: "2026-11-25T01:05:00.000Z", passedIn: ["python"] };
  assert.deepEqual(progress, { state: "passed", attempts: 3, best: 100, toPassMs, ...pass });
});

Deno.test("computeExerciseProgress() measures from the first attempt if no draft is older", () => {
  for (const begun_at of [null, at(30)]) {
    const attempts = [attempt(10, "failed", 0), attempt(25, "passed", 100)];
    const drafts = [{ slug: "gcounter", begun_at }];

    const { toPassMs } = computeExerciseProgress("gcounter", { ...NOTHING, attempts, drafts });

    assert.equal(toPassMs, 15 * 60_000);
  }
});

Deno.test("computeExerciseProgress() distinguishes drafts, waiting submissions and failures", () => {
  const stateOf = (...attempts: ReturnType<typeof attempt>[]) =>
    computeExerciseProgress("gcounter", { ...NOTHING, attempts });

  assert.equal(stateOf().state, "draft");
  assert.deepEqual(stateOf(attempt(1, null)), {
    state: "waiting",
    attempts: 1,
    best: null,
    toPassMs: null,
  });
  // A submission without a verdict does not change the state.
  assert.equal(stateOf(attempt(1, "failed", 30), attempt(2, null)).state, "failed");
  assert.equal(stateOf(attempt(1, "failed", 30), attempt(2, null)).best, 30);
});

Deno.test("computeExerciseProgress() shows a grade that was set by hand", () => {
  const grade = { id: "o1", slug: "gcounter", score: 80, created_at: at(50) };
  const attempts = [attempt(1, "failed", 30)];

  const progress = computeExerciseProgress("gcounter", {
    ...NOTHING,
    attempts,
    grades: [{ ...grade, state: "failed" }, { ...grade, state: "passed" }],
  });

  assert.deepEqual(progress, { state: "passed", attempts: 1, best: 80, toPassMs: null });
});

Deno.test("listExerciseProgress() returns only the learner's own drafts and attempts", () =>
  withDatabase(async (db) => {
    for (const id of ["ada", "grace"]) {
      await insertLearnerIfMissing(db, { id, name: id, createdAt: at(0) });
    }
    await storeDraft(db, { learnerId: "ada", slug: "orset", source: "a", updatedAt: at(1) });
    await storeDraft(db, { learnerId: "grace", slug: "hlc", source: "a", updatedAt: at(1) });
    const commonFields = { learnerName: "x", source: "a", createdAt: at(2) };
    await enqueueSubmission(db, { id: "s1", learnerId: "ada", slug: "gcounter", ...commonFields });
    for (const slug of ["orset", "lww"]) {
      await enqueueSubmission(db, { id: `of ${slug}`, learnerId: "grace", slug, ...commonFields });
    }

    const progress = await listExerciseProgress(db, "ada");

    const states = [...progress].map(([slug, { state }]) => `${slug}: ${state}`).sort();
    assert.deepEqual(states, ["gcounter: waiting", "orset: draft"]);
  }));

Deno.test("formatDuration() names the two largest units", () => {
  const minute = 60_000;

  assert.equal(formatDuration(20_000), "under a minute");
  assert.equal(formatDuration(minute), "1 minute");
  assert.equal(formatDuration(125 * minute), "2 hours 5 minutes");
  assert.equal(formatDuration(60 * minute), "1 hour");
  assert.equal(formatDuration((3 * 24 * 60 + 61) * minute), "3 days 1 hour");
  assert.equal(formatDuration((24 * 60 + 5) * minute), "1 day");
});

Deno.test("the latest work is the newest draft or submission, in any language", () =>
  withDatabase(async (db) => {
    const work = { learnerId: "ada", slug: "gcounter" };
    for (const created_at of ["2026-01-01", "2026-03-01"]) {
      const id = await storeGraded(db, work);
      await db.updateTable("submissions").set({ created_at }).where("id", "=", id).execute();
    }
    const draft = {
      learner_id: "ada",
      slug: "gcounter",
      language: "python",
      source: "",
      version: 1,
    };
    await db.insertInto("drafts").values({ ...draft, updated_at: "2026-02-01" }).execute();
    const readWork = async () => (await readLatestWork(db, "ada")).get("gcounter");

    assert.deepEqual(await readWork(), { workedAt: "2026-03-01", workedIn: "typescript" });
    await db.updateTable("drafts").set({ updated_at: "2026-04-01" }).execute();
    assert.deepEqual(await readWork(), { workedAt: "2026-04-01", workedIn: "python" });
  }));
