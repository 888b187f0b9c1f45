import assert from "node:assert/strict";
import { findLaterChanges } from "@/server/classes/ArchiveForm.tsx";
import { findCohort } from "@/server/classes/cohorts.ts";
import { countFailuresByDay } from "@/server/classes/grades/exercise_stats.ts";
import { listProgramPaths } from "@/server/classes/grades/programs_zip.ts";
import { listMemberIds } from "@/server/classes/roster/list_member_ids.ts";
import { listPeople } from "@/server/classes/roster/list_people.ts";
import { createRegrade } from "@/server/submissions/regrades/regrades.ts";
import { listFinalPrograms } from "@/server/submissions/similarity/final_programs.ts";
import { listNewestSubmissions } from "@/server/submissions/submissions.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { generateClass } from "./generator/generate_class.ts";

const slug = "gcounter";

Deno.test("queries that read a class in batches miss no student", () =>
  withDatabase(async (db) => {
    const size = { learners: 350, submissions: 1_500 };
    const cohortId = await generateClass(db, { root: Deno.cwd(), slugs: [slug], seed: 1, ...size });
    // Excused students have no program in an export.
    await db.deleteFrom("extensions").execute();
    const all = await db.selectFrom("submissions").orderBy("id", "desc").selectAll().execute();
    const submitters = new Set(all.map(({ learner_id }) => learner_id)).size;
    const failures = await db.selectFrom("failures").select("check_name").execute();
    assert.ok(submitters > 200 && failures.length > 200, `${submitters}, ${failures.length}`);

    const days = await countFailuresByDay(db, cohortId, slug);
    assert.equal(days.reduce((sum, { count }) => sum + count, 0), failures.length);
    await db.updateTable("cohorts").set({ time_zone: "Asia/Kolkata" }).execute();
    await db.updateTable("failures").set({ created_at: "2026-03-01T18:30:00.000Z" }).execute();
    assert.equal((await countFailuresByDay(db, cohortId, slug))[0].day, "2026-03-02");
    assert.equal(new Set(days.map(({ day, check }) => `${day} ${check}`)).size, days.length);

    const learnerIds = await listMemberIds(db, cohortId);
    const newest = await listNewestSubmissions(db, { limit: 100, learnerIds });
    assert.deepEqual(newest.map(({ id }) => id), all.slice(0, 100).map(({ id }) => id));

    const people = await listPeople(db, cohortId);
    assert.equal((await listProgramPaths(db, cohortId, people, [slug])).size, submitters);
    for (const scope of [{ slug }, { slug, cohortId }]) {
      assert.equal((await Array.fromAsync(listFinalPrograms(db, scope))).length, submitters);
    }

    const archived = { ...(await findCohort(db, cohortId))!, counts_until: "2000" };
    assert.equal((await findLaterChanges(db, archived)).submitters.length, submitters);

    const jobCount = await createRegrade(db, {
      ...{ id: "r1", slug, graderHash: "new", engineHash: "new", actorId: "eve", createdAt: "" },
      scope: "all",
      learners: { cohortId, instructorId: null },
    });
    assert.equal(jobCount, all.length);
  }));
