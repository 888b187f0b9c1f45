/** The rules and hints for failed checks on the pages of an exercise and of a submission. */
import assert from "node:assert/strict";
import { resolveCheckName } from "@/server/submissions/public_submission.ts";
import {
  createTestCounterexample,
  createTestEvent,
} from "@/explanations/story/create_test_events.ts";
import { createCohort, findCohort } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import type { HiddenNamesRule } from "@/server/db/schema.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "../server/with_fake_site.ts";

const { slug } = FAKE_EXERCISE;
/** Only the first one belongs to a public check. */
const CHECK_HINTS = {
  "knows-equal": "Compare the counts.",
  "merge-covers": "Keep every name.",
  "runs-on": "Count the bits.",
};
const CHECK = { promise: "It holds.", message: "", coverage: "", counterexample: null };
const VERDICT = {
  version: 1,
  slug,
  verdict: "failed",
  reason: "",
  score: 50,
  seeds: [1],
  checks: [
    { ...CHECK, name: "runs-on", verdict: "passed" },
    {
      ...CHECK,
      name: "merge-covers",
      message: "A name is missing.",
      verdict: "failed",
      counterexample: createTestCounterexample([createTestEvent(1, { payload: "tick" })], {
        check: "merge-covers",
      }),
    },
  ],
  hashes: { submission: "", grader: "", engine: "" },
  stats: { schedules: 1, events: 1, states: 1, milliseconds: 1 },
};

/** Creates a learner in a cohort, with a failed submission. Returns a reader of their pages. */
async function createLearner(
  { db, get, grading, sessions }: FakeSite,
  hiddenNames: HiddenNamesRule,
): Promise<(path: string) => Promise<string>> {
  const { learner, cookie } = await sessions.newLearner(new Request("http://localhost:8000/"));
  const id = await createCohort(
    db,
    {
      name: "A",
      timeZone: "UTC",
      lateRule: "mark",
      latePercent: 10,
      hiddenNames,
      solutionsOpen: "passed",
    },
    { actorId: "t", slugs: [slug] },
  );
  await insertLearnerIfMissing(db, { id: learner.id, name: "Ada", createdAt: "2026" });
  await joinCohort(db, (await findCohort(db, id))!.join_code, learner.id);
  await grading.submit(learner.id, slug, "");
  Object.assign(grading.all[0], { state: "done", verdict: VERDICT });
  const exercise = { ...await grading.exercise(slug), checkHints: CHECK_HINTS };
  Object.assign(grading, { exercise: () => Promise.resolve(exercise) });
  const headers = { cookie: cookie.split(";")[0] };
  return async (path) => await (await get(path, { headers })).text();
}

Deno.test("a submission's pages show the hint of a failed check, and no other", () =>
  withFakeSite(async (site) => {
    const read = await createLearner(site, "all");

    for (const path of ["/submissions/s1", "/submissions/s1/merge-covers"]) {
      const html = await read(path);
      assert.match(html, /Keep every name\./, path);
      assert.doesNotMatch(html, /Count the bits\./, path);
    }
    assert.match(await read(`/exercises/${slug}`), /Keep every name\./);
  }));

Deno.test("a submission's pages quote the task's rule for the failed check", () =>
  withFakeSite(async (site) => {
    const read = await createLearner(site, "failed");

    for (const path of ["/submissions/s1", "/submissions/s1/merge-covers"]) {
      const html = await read(path);
      assert.match(html, /From the task: A clock has a count for each replica\. <code>/, path);
      assert.doesNotMatch(html, /merge-adds-nothing/, path);
    }
  }));

Deno.test("a submission's page opens one failure, and says why other checks ran out", () =>
  withFakeSite(async (site) => {
    const read = await createLearner(site, "all");
    const checks = [
      { ...CHECK, name: "slow", verdict: "ran out", message: "Line 18 loops." },
      { ...CHECK, name: "symptom", verdict: "failed" },
      ...VERDICT.checks,
    ];
    Object.assign(site.grading.all[0], { verdict: { ...VERDICT, checks } });
    const listOpen = (html: string) => html.match(/(?<=id="check-)[\w-]+(?="[^>]*><details open)/g);

    const html = await read("/submissions/s1");

    assert.deepEqual(listOpen(html), ["merge-covers"]);
    assert.match(html.split('id="check-')[0], /Line 18 loops\./);
    assert.deepEqual(listOpen(await read("/submissions/s1?check=symptom")), ["symptom"]);
    assert.deepEqual(listOpen(await read("/submissions/s1?check=runs-on")), ["merge-covers"]);
  }));

Deno.test("hints do not reveal the checks whose names a cohort hides", () =>
  withFakeSite(async (site) => {
    const read = await createLearner(site, "none");

    const workspaces = [await read(`/exercises/${slug}`), await read("/chapter/vector-clocks")];

    for (const html of workspaces) assert.match(html, /Compare the counts\./);
    for (const html of [...workspaces, await read("/submissions/s1")]) {
      assert.doesNotMatch(html, /merge-covers|Keep every name/);
    }
  }));

Deno.test("a first failure reaches events, page and replays, without a name that is hidden", () =>
  withFakeSite(async (site) => {
    const read = await createLearner(site, "none");
    const firstFailure = { place: 1, check: VERDICT.checks[1] };
    Object.assign(site.grading.all[0], { state: "queued", verdict: null, firstFailure });
    site.grading.follow = (_, follower, end) => {
      follower({ state: "queued", hasFailingRun: true });
      follower({ state: "running", hasFailingRun: true });
      Promise.all([read("/api/submissions/s1"), read("/submissions/s1")]).then(end);
      return () => {};
    };

    const events = await read("/api/submissions/s1/events");
    const page = await read("/submissions/s1");

    assert.equal(events.match(/^event: failure\ndata: \{"name":"hidden-2"/gm)?.length, 1);
    assert.match(page, /id="check-hidden-2"/);
    assert.doesNotMatch(events + page, /merge-covers/);
    assert.equal(resolveCheckName({ verdict: null, firstFailure }, "hidden-2"), "merge-covers");
  }));
