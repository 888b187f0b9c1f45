import assert from "node:assert/strict";
import { type Kysely, sql } from "kysely";
import { setManualGrade } from "@/server/classes/grades/manual_grades.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { storeGraded } from "@/tests/support/storage/store_graded.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { up } from "./0058_exports_and_clock_times.ts";

Deno.test("the migration clears the submission times of a mere manual grade, and keeps all others", () =>
  withDatabase(async (db) => {
    const cohortId = await joinClass(db, "ada", { slug: "a", solutionsOpen: "never", dueAt: null });
    const grade = { state: "passed", score: 80, reason: "Oral", actorId: "eve" } as const;
    await setManualGrade(db, { cohortId, learnerId: "ada", slug: "a" }, grade);
    for (let count = 0; count < 2; count++) await storeGraded(db, { learnerId: "ada", slug: "b" });
    const readRows = () => db.selectFrom("standings").selectAll().orderBy("slug").execute();
    const rows = await readRows();
    await sql`update standings set first_at = updated_at, last_at = updated_at where slug = 'a'`
      .execute(db);
    await sql`drop index grader_errors`.execute(db);
    await sql`alter table cohorts drop column clock_times`.execute(db);
    await sql`alter table mistakes drop column analyzed_ms`.execute(db);

    await up(db as unknown as Kysely<never>);

    assert.deepEqual(rows.map(({ last_at }) => last_at !== null), [false, true]);
    assert.deepEqual(await readRows(), rows);
  }));
