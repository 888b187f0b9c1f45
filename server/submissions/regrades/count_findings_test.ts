import assert from "node:assert/strict";
import { setManualGrade } from "@/server/classes/grades/manual_grades.ts";
import { createDeepChecker, FINDING_SCORE } from "@/tests/support/storage/create_deep_checker.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { storeGraded } from "@/tests/support/storage/store_graded.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { readDeepCheck } from "../deep_checks/read_deep_check.ts";
import { hasOutdatedFindings } from "./count_findings.ts";
import { previewFindings } from "./preview_grades.ts";
import { applyNextVerdicts, approveRegrade, beginRegrade } from "./regrade.ts";
import { replaceVerdict } from "./change_verdict.ts";

const slug = "gcounter";
const EVERYBODY = { cohortId: null, instructorId: null };
const BY_OWNER = { actorId: "ada", instructorId: null };

Deno.test("findings count as previewed, after late work and grades by hand", () =>
  withDatabase(async (db) => {
    const dueAt = new Date(Date.now() - 3_600_000).toISOString();
    for (const learnerId of ["ada", "bob"]) {
      const cohortId = await joinClass(db, learnerId, { slug, solutionsOpen: "never", dueAt });
      await db.updateTable("cohorts").set({ late_rule: "percent", late_percent: 50 }).execute();
      await storeGraded(db, { learnerId, slug, source: "wrong", verdict: "passed" });
      if (learnerId === "ada") continue;
      const grade = { state: "passed", score: 90, reason: "Talk", actorId: "ada" } as const;
      await setManualGrade(db, { cohortId, learnerId, slug }, grade);
    }
    const { work, version: grader } = createDeepChecker(db, { slug });
    await work();
    const request = { grader, scope: "findings", learners: EVERYBODY, actorId: "ada" } as const;
    const id = await beginRegrade(db, request);
    await assert.rejects(beginRegrade(db, request), { code: "nothing-to-regrade" });
    assert.equal(await hasOutdatedFindings(db, id, grader), false);

    const { changes } = await previewFindings(db, { id, slug }, EVERYBODY);
    await approveRegrade(db, id, { policy: "take passes", reason: "As announced.", ...BY_OWNER });
    while (await applyNextVerdicts(db, "applier"));

    const previewed = changes.map(({ before, after }) => [before.score, after.score]);
    assert.deepEqual(previewed, [[50, FINDING_SCORE / 2], [90, 90]]);
    const rows = await db.selectFrom("standings").orderBy("learner_id").select("score").execute();
    assert.deepEqual(rows.map(({ score }) => score), [FINDING_SCORE / 2, 90]);
  }));

Deno.test("a pass by another grader gets a new deep check", () =>
  withDatabase(async (db) => {
    const submissionId = await storeGraded(db, { learnerId: "ada", slug, verdict: "passed" });
    const { work, version } = createDeepChecker(db, { slug });
    await work();
    const states: unknown[] = [];

    for (const graderHash of [version.graderHash, "grader 3"]) {
      const json = JSON.stringify({ hashes: { grader: graderHash, engine: version.engineHash } });
      const result = { verdict: "passed", score: 100, json, created_at: "" } as const;
      await replaceVerdict(db, { submission_id: submissionId, ...result });
      states.push((await readDeepCheck(db, submissionId, true))?.state);
    }

    assert.deepEqual(states, ["survived", "under way"]);
  }));
