import assert from "node:assert/strict";
import type { Database } from "@/server/db/schema.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { storeAssistant } from "./cohort_staff.ts";
import { listOpenedExercises } from "./list_opened_exercises.ts";

const [PAST, FUTURE] = ["2020-01-10T12:00:00.000Z", "2999-01-10T12:00:00.000Z"];
const SLUGS = ["draft", "exam", "lab"];

/** Puts a learner into a new cohort with one exercise. */
async function assign(db: Database, learnerId: string, { slug, opensAt, archivedAt = null }: {
  readonly slug: string;
  readonly opensAt: string | null;
  readonly archivedAt?: string | null;
}): Promise<string> {
  const id = await joinClass(db, learnerId, { slug, solutionsOpen: "never", dueAt: null });
  await db.updateTable("cohort_exercises").where("cohort_id", "=", id)
    .set({ opens_at: opensAt }).execute();
  await db.updateTable("cohorts").where("id", "=", id).set({ archived_at: archivedAt }).execute();
  return id;
}

Deno.test("a student sees an exercise once one of their classes has opened it", () =>
  withDatabase(async (db) => {
    await assign(db, "ada", { slug: "exam", opensAt: FUTURE });
    await assign(db, "ada", { slug: "lab", opensAt: null });
    await assign(db, "ben", { slug: "exam", opensAt: FUTURE });
    await assign(db, "ben", { slug: "exam", opensAt: PAST });

    assert.deepEqual(await listOpenedExercises(db, "ada", SLUGS), ["lab"]);
    assert.deepEqual(await listOpenedExercises(db, "ben", SLUGS), ["exam"]);
  }));

Deno.test("an archived class keeps what it had opened, until the student repeats it", () =>
  withDatabase(async (db) => {
    await assign(db, "ada", { slug: "exam", opensAt: PAST, archivedAt: "2020-02-01" });
    await assign(db, "ada", { slug: "lab", opensAt: PAST, archivedAt: "2020-01-01" });
    assert.deepEqual(await listOpenedExercises(db, "ada", SLUGS), ["exam"]);

    await assign(db, "ada", { slug: "exam", opensAt: FUTURE });

    assert.deepEqual(await listOpenedExercises(db, "ada", SLUGS), []);
  }));

Deno.test("staff see all exercises, but while they study only those that they just teach", () =>
  withDatabase(async (db) => {
    await insertLearnerIfMissing(db, { id: "tom", name: "Tom", createdAt: PAST });
    await db.updateTable("learners").where("id", "=", "tom").set({ role: "assistant" }).execute();
    for (const slug of ["exam", "lab"]) {
      await storeAssistant(db, await assign(db, "ada", { slug, opensAt: FUTURE }), "tom");
    }
    assert.deepEqual(await listOpenedExercises(db, "tom", SLUGS), SLUGS);

    await assign(db, "tom", { slug: "exam", opensAt: FUTURE });

    assert.deepEqual(await listOpenedExercises(db, "tom", SLUGS), ["lab"]);
  }));
