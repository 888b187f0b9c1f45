import assert from "node:assert/strict";
import { createCohort, findCohort } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import { FAKE_EXERCISE, withFakeSite } from "../server/with_fake_site.ts";

const { slug } = FAKE_EXERCISE;
const CHECK = { promise: "It holds.", message: "", coverage: "", counterexample: null };
const OLD_VERDICT: SubmissionVerdict = {
  version: 1,
  slug,
  verdict: "failed",
  reason: "",
  score: 40,
  seeds: [1],
  checks: [
    { ...CHECK, name: "first", verdict: "failed" },
    { ...CHECK, name: "second", verdict: "not run" },
  ],
  hashes: { submission: "", grader: "", engine: "" },
  stats: { schedules: 1, events: 1, states: 1, milliseconds: 1 },
};

Deno.test("learners see points and their stored reason on pages only once they are in a class", () =>
  withFakeSite(async ({ db, get, grading, sessions }) => {
    const { learner, cookie } = await sessions.newLearner(new Request("http://localhost:8000/"));
    const createdAt = "2026-11-24T00:00:00.000Z";
    const program = { slug, language: "typescript", source: "" } as const;
    const submission = { learnerId: learner.id, learnerName: "Ada", createdAt, ...program };
    grading.all.push(
      { ...submission, id: "old", state: "done", verdict: OLD_VERDICT },
      {
        ...submission,
        id: "new",
        state: "done",
        verdict: { ...OLD_VERDICT, scoreReason: "Thus." },
      },
    );
    const read = async (path: string) =>
      await (await get(path, { headers: { cookie: cookie.split(";")[0] } })).text();

    assert.match(await read("/submissions/new"), /1 of 2 checks failed, 1 not judged/);
    assert.doesNotMatch(await read("/submissions/new"), /of 100|Thus\./);
    assert.match(await read("/api/submissions/new"), /"score":40,"scoreReason":"Thus\."/);

    const id = await createCohort(
      db,
      {
        name: "A",
        timeZone: "UTC",
        lateRule: "mark",
        latePercent: 10,
        hiddenNames: "all",
        solutionsOpen: "passed",
      },
      { actorId: "t", slugs: [slug] },
    );
    await insertLearnerIfMissing(db, { id: learner.id, name: "Ada", createdAt });
    await joinCohort(db, (await findCohort(db, id))!.join_code, learner.id);

    assert.match(await read("/submissions/new"), /40 of 100 points<\/p><p[^>]*>Thus\./);
    assert.match(await read("/submissions/old"), /40 of 100 points<\/p><\/div>/);
  }));
