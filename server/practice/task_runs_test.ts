import assert from "node:assert/strict";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { mergeLearners } from "@/server/accounts/merge_learners.ts";
import type { Database } from "@/server/db/schema.ts";
import { listTaskRecords, listTaskRuns, storeTaskRun } from "./task_runs.ts";

async function store(db: Database, learner_id: string, task: string, steps: number): Promise<void> {
  await insertLearnerIfMissing(db, { id: learner_id, name: learner_id, createdAt: "" });
  await storeTaskRun(db, { learner_id, task, steps, actions: `${steps}t1`, created_at: "" });
}

const stepsOf = async (db: Database, learnerId: string) =>
  (await listTaskRuns(db, learnerId)).map(({ task, steps, actions }) => [task, steps, actions]);

Deno.test("storeTaskRun() keeps each learner's run with the fewest steps", () =>
  withDatabase(async (db) => {
    for (const steps of [4, 6, 3, 3]) await store(db, "ada", "two-leaders-one-term", steps);
    await store(db, "bob", "two-leaders-one-term", 2);
    await store(db, "bob", "figure-8", 15);

    assert.deepEqual(await stepsOf(db, "ada"), [["two-leaders-one-term", 3, "3t1"]]);
    assert.deepEqual(await listTaskRecords(db), [
      { task: "figure-8", fewest: 15, learners: 1 },
      { task: "two-leaders-one-term", fewest: 2, learners: 2 },
    ]);
  }));

Deno.test("mergeLearners() keeps the better run of both learners", () =>
  withDatabase(async (db) => {
    await store(db, "ada", "two-leaders-one-term", 3);
    await store(db, "ada", "figure-8", 15);
    await store(db, "visitor", "two-leaders-one-term", 2);
    await store(db, "visitor", "figure-8", 20);

    await mergeLearners(db, "visitor", "ada");

    assert.deepEqual(await stepsOf(db, "ada"), [
      ["figure-8", 15, "15t1"],
      ["two-leaders-one-term", 2, "2t1"],
    ]);
  }));
