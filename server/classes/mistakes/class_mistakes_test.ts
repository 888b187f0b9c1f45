import assert from "node:assert/strict";
import { type Kysely, sql } from "kysely";
import { deleteLearner } from "@/server/accounts/learner_record.ts";
import { mergeLearners } from "@/server/accounts/merge_learners.ts";
import * as migration from "@/server/db/migrations/0037_mistakes.ts";
import * as stagesMigration from "@/server/db/migrations/0046_stages.ts";
import type { Database } from "@/server/db/schema.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { type NamingJob, storeNaming } from "@/server/submissions/mistakes/naming_queue.ts";
import { stopClock } from "@/tests/support/stop_clock.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { type GradedProgram, storeGraded } from "@/tests/support/storage/store_graded.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { findCohort } from "../cohorts.ts";
import { setManualGrade } from "../grades/manual_grades.ts";
import { joinCohort } from "../roster/members.ts";
import { listClassMistakes, type MistakeQuery, readLearnerMistakes } from "./class_mistakes.ts";
import { listClassStages } from "./class_stages.ts";

const slug = "raft-election";

interface TestClass {
  readonly db: Database;
  readonly cohortId: string;
  readonly submit: (learnerId: string, result: Partial<GradedProgram>) => Promise<string>;
  /** Returns a line for each mistake. */
  readonly read: (query?: Partial<MistakeQuery>) => Promise<string[]>;
}

function inClass(body: (testClass: TestClass) => Promise<void>): Promise<void> {
  return withDatabase(async (db) => {
    const cohortId = await joinClass(db, "ada", { slug, solutionsOpen: "never", dueAt: null });
    const { join_code } = (await findCohort(db, cohortId))!;
    for (const id of ["bob", "cyd", "dan"]) {
      await insertLearnerIfMissing(db, { id, name: id, createdAt: "" });
      await joinCohort(db, join_code, id);
    }
    await body({
      db,
      cohortId,
      submit: (learnerId, result) => storeGraded(db, { learnerId, slug, ...result }),
      read: async (query) =>
        (await listClassMistakes(db, cohortId, { slugs: [slug], ...query })).map((
          { count, predicate, learners },
        ) => `${count} ${predicate}: ${learners.map(({ name }) => name).join()}`),
    });
  });
}

Deno.test("a learner is in one row, for the first broken promise of their latest program", () =>
  inClass(async ({ submit, read }) => {
    await submit("ada", { failed: ["count"] });
    await submit("ada", { failed: ["order", "count"] });
    await submit("ada", { verdict: "our fault" });
    await submit("bob", { failed: ["order"] });
    await submit("cyd", { failed: ["count", "order"] });

    assert.deepEqual(await read(), [
      "2 break the promise “It keeps order.” (waiting to be analyzed): ada,bob",
      "1 breaks the promise “It keeps count.” (waiting to be analyzed): cyd",
    ]);
    assert.deepEqual(await read({ limit: 1, namesMax: 1 }), [
      "2 break the promise “It keeps order.” (waiting to be analyzed): ada",
    ]);
  }));

Deno.test("a name comes before the broken promise", () =>
  inClass(async ({ db, submit, read }) => {
    const ids = [await submit("ada", { failed: ["a"] }), await submit("bob", { failed: ["b"] })];
    await submit("cyd", { failed: ["a"] });
    await db.updateTable("mistakes").set({ family: "forgets", does: "forgets its count" })
      .where("submission_id", "in", ids).execute();

    assert.deepEqual(await read(), [
      "2 fail like one that forgets its count: ada,bob",
      "1 breaks the promise “It keeps a.” (waiting to be analyzed): cyd",
    ]);
  }));

Deno.test("the largest group comes first, named or not, and a name only breaks a tie", () =>
  inClass(async ({ db, submit, read }) => {
    for (const id of ["ada", "bob", "cyd", "dan"]) await submit(id, { failed: ["order"] });
    const update = (id: string) => db.updateTable("mistakes").where("learner_id", "=", id);
    await update("ada").set({ family: "forgets", does: "forgets", state: "done" }).execute();
    await update("bob").set({ is_starter: 1, state: "done" }).execute();
    await update("cyd").set({ state: "done" }).execute();

    const unnamed = "2 break the promise “It keeps order.” (1 waiting to be analyzed): cyd,dan";
    assert.deepEqual(await read({ joinsWaiting: true }), [
      unnamed,
      "1 fails like one that forgets: ada",
      "1 is the unchanged starter: bob",
    ]);
    assert.deepEqual(await read({ key: "any.check.order" }), [unnamed]);
    assert.match((await read({ key: "unnamed" }))[0], /identified \(1 waiting to be analyzed\)/);
    await submit("dan", { verdict: "not gradable" });
    assert.match((await read({ key: "unnamed" }))[0], /has not identified: cyd$/);
    assert.match((await read({ joinsWaiting: true })).join(), /could not be loaded or run: dan/);
  }));

for (const joinsWaiting of [true, false]) {
  Deno.test(`a group keeps its people once they are analyzed (joinsWaiting: ${joinsWaiting})`, () =>
    inClass(async ({ db, cohortId, submit, read }) => {
      using clock = stopClock(Date.now());
      const analyze = async (id: string, family: string | null) => {
        await db.updateTable("mistakes").set({ program_hash: id }).where("learner_id", "=", id)
          .execute();
        const naming = { family, does: family, stage: null, is_starter: 0, version: "1" };
        await storeNaming(db, { slug, program_hash: id } as NamingJob, naming);
      };
      for (const id of ["ada", "bob", "cyd", "dan"]) await submit(id, { failed: ["order"] });
      await analyze("ada", "forgets");
      clock.nowMs += 1_000;
      const [{ key }] = await listClassMistakes(db, cohortId, { slugs: [slug], joinsWaiting });

      await analyze("bob", null);
      await analyze("cyd", "rushes");
      await analyze("dan", "forgets");

      assert.deepEqual(await read({ key }), ["3 break the promise “It keeps order.”: bob,cyd,dan"]);
    }));
}

Deno.test("everybody who has not passed yet is at one stage", () =>
  inClass(async ({ db, cohortId, submit }) => {
    for (const [id, stage] of Object.entries({ ada: 2, bob: 6, cyd: null })) {
      await submit(id, { failed: ["order"] });
      await db.updateTable("mistakes").where("learner_id", "=", id).set({ stage }).execute();
    }

    const stages = await listClassStages(db, cohortId, { slug });

    assert.deepEqual(
      stages.flatMap(({ label, learnerIds }) => learnerIds.map((id) => `${id} ${label}`)),
      ["ada Stage 2: Votes", "bob After the last stage", "cyd Stage unknown"],
    );
    const own = await readLearnerMistakes(db, cohortId, "ada");
    assert.equal(own.get(slug)?.stage, "Stage 2: Votes");
  }));

Deno.test("programs that throw, do not load or exceed a limit get words of their own", () =>
  inClass(async ({ submit, read }) => {
    await submit("ada", { failed: ["no-exception", "order"] });
    await submit("bob", { verdict: "not gradable" });
    await submit("cyd", { verdict: "ran out" });

    assert.deepEqual((await read()).toSorted(), [
      "1 could not be loaded or run: bob",
      "1 exceeds a limit on time, steps or memory (waiting to be analyzed): cyd",
      "1 throws an exception (waiting to be analyzed): ada",
    ]);
  }));

Deno.test("learners who have passed, staff and strangers do not count", () =>
  inClass(async ({ db, cohortId, submit, read }) => {
    await submit("ada", { verdict: "passed" });
    for (const id of ["ada", "bob", "cyd", "dan", "eve"]) await submit(id, { failed: ["order"] });
    await submit("bob", { verdict: "passed" });
    const grade = { state: "passed", score: 100, reason: "Seen", actorId: "teacher" } as const;
    await setManualGrade(db, { cohortId, learnerId: "cyd", slug }, grade);
    await db.insertInto("cohort_assistants")
      .values({ cohort_id: cohortId, learner_id: "dan", added_at: "" }).execute();

    assert.deepEqual(await read(), []);
  }));

Deno.test("a merge keeps the newer program's mistake, and a deletion removes it", () =>
  inClass(async ({ db, submit, read }) => {
    await submit("ada", { failed: ["order"] });
    await submit("guest", { failed: ["count"] });

    await mergeLearners(db, "guest", "ada");
    assert.deepEqual(await read(), [
      "1 breaks the promise “It keeps count.” (waiting to be analyzed): ada",
    ]);

    await deleteLearner(db, "ada");
    assert.deepEqual(await db.selectFrom("mistakes").selectAll().execute(), []);
  }));

Deno.test("the migration finds the same mistakes in earlier submissions", () =>
  inClass(async ({ db, submit }) => {
    await submit("ada", { failed: ["count"] });
    await submit("ada", { failed: ["order", "count"] });
    await submit("ada", { verdict: "our fault" });
    await submit("bob", { failed: ["order"] });
    await submit("bob", { verdict: "passed" });
    await submit("cyd", { verdict: "ran out" });
    const readRows = () => db.selectFrom("mistakes").selectAll().orderBy("submission_id").execute();
    const rows = await readRows();
    await sql`drop table mistakes`.execute(db);
    await sql`alter table announcements drop column mistake`.execute(db);

    for (const { up } of [migration, stagesMigration]) await up(db as unknown as Kysely<never>);
    await sql`alter table mistakes add column analyzed_ms bigint`.execute(db);

    assert.equal(rows.length, 2);
    assert.deepEqual(await readRows(), rows);
  }));
