import assert from "node:assert/strict";
import { deleteLearner } from "@/server/accounts/learner_record.ts";
import { findCohort, setCohortExercise } from "@/server/classes/cohorts.ts";
import { setManualGrade } from "@/server/classes/grades/manual_grades.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { createVisitorHeaders, makeCohort } from "@/tests/server/visitors.ts";
import { FAKE_EXERCISE, withFakeSite } from "@/tests/server/with_fake_site.ts";

Deno.test("an account that is deleted during an export keeps its grade in the file", () =>
  withFakeSite(async (site) => {
    const { db, services } = site;
    const headers = await createVisitorHeaders(site, "owner");
    const { slug } = FAKE_EXERCISE;
    let queriesLeft = 0;
    let learnerId = "";
    Object.assign(services, {
      db: db.withPlugin({
        transformQuery: ({ node }) => node,
        async transformResult({ result }) {
          if (--queriesLeft === 0) await deleteLearner(db, learnerId);
          return result;
        },
      }),
    });

    let fileCount = 0;
    // Delete the account after each of the export's queries in turn.
    for (let place = 1; queriesLeft <= 0; place++) {
      const cohortId = await makeCohort(site, "owner");
      const times = { opens_at: null, due_at: "2026-01-01T00:00:00.000Z" };
      await setCohortExercise(db, { cohort_id: cohortId, slug, ...times }, "owner");
      learnerId = `ada-${place}`;
      await insertLearnerIfMissing(db, { id: learnerId, name: "Ada", createdAt: "" });
      await joinCohort(db, (await findCohort(db, cohortId))!.join_code, learnerId);
      const grade = { state: "passed", score: 80, reason: "Shown", actorId: "owner" } as const;
      await setManualGrade(db, { cohortId, learnerId, slug }, grade);
      queriesLeft = place;

      const path = `/teach/cohorts/${cohortId}/exports/grades?format=canvas&missing=0`;
      const response = await site.get(path, { headers });
      const text = await response.text();

      if (response.status === 409) continue;
      assert.match(text, /Ada.*,80\r?$/m, `after query ${place}`);
      fileCount++;
    }
    assert.ok(fileCount > 5);
  }));
