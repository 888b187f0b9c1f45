import assert from "node:assert/strict";
import type { Kysely } from "kysely";
import { createCohort } from "@/server/classes/cohorts.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { up } from "./0017_charge_of_cohorts.ts";

Deno.test("earlier instructors become instructors of all existing cohorts, once, and nobody else does", () =>
  withDatabase(async (db) => {
    for (
      const [id, role] of Object.entries({ eve: "instructor", max: "instructor", ann: "assistant" })
    ) {
      await insertLearnerIfMissing(db, { id, name: id, createdAt: "" });
      await db.updateTable("learners").set({ role: role as "instructor" }).where("id", "=", id)
        .execute();
    }
    const settings = {
      ...{ name: "Autumn", timeZone: "UTC", lateRule: "mark", latePercent: 0 } as const,
      ...{ hiddenNames: "all", solutionsOpen: "never" } as const,
    };
    for (const actorId of ["eve", "ann"]) await createCohort(db, settings, { actorId, slugs: [] });

    await up(db as unknown as Kysely<never>);

    const rows = await db.selectFrom("cohort_instructors").orderBy("learner_id")
      .select("learner_id").execute();
    const found = rows.map(({ learner_id }) => learner_id);
    assert.deepEqual(found, ["ann", "eve", "eve", "max", "max"]);
  }));
