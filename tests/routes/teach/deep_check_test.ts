/** The deep check on the pages of learners and staff, and in regrades. */
import assert from "node:assert/strict";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { findCohort } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { createReadMethods } from "@/server/submissions/grading_service.ts";
import { applyNextVerdicts } from "@/server/submissions/regrades/regrade.ts";
import { leaseRegradeJob } from "@/server/submissions/regrades/regrade_queue.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { createDeepChecker } from "@/tests/support/storage/create_deep_checker.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { storeGraded } from "@/tests/support/storage/store_graded.ts";

const { slug } = FAKE_EXERCISE;
const APPLY = { action: "apply", policy: "take passes", reason: "As announced." };

interface Visitor {
  readonly read: (path: string) => Promise<string>;
  readonly send: (path: string, fields: Record<string, string>) => Promise<Response>;
}

interface Class extends FakeSite {
  readonly cohortId: string;
  readonly teacher: Visitor;
  readonly ada: Visitor & { readonly id: string };
  readonly pass: (learnerId: string, source: string) => Promise<string>;
  readonly check: (steps?: number) => Promise<void>;
  /** Starts a dry run, and returns the path of its page. */
  readonly startDryRun: (scope: string) => Promise<string>;
}

function inClass(body: (site: Class) => Promise<void>): Promise<void> {
  return withFakeSite(async (site) => {
    const { db } = site;
    site.grading.submission = createReadMethods(db, "", true).submission;
    const visitWith = (cookies: readonly string[]): Visitor => {
      const headers = { cookie: cookies.map((text) => text.split(";")[0]).join("; ") };
      return {
        read: async (path) => await (await site.get(path, { headers })).text(),
        send: (path, fields) => site.post(path, { headers, body: new URLSearchParams(fields) }),
      };
    };
    const token = await createInstructorToken(site.dataDir);
    const opened = await site.post("/teach/open", { body: new URLSearchParams({ token }) });
    const teacher = visitWith(opened.headers.getSetCookie());
    const { learner, cookie } = await site.sessions.newLearner(new Request("http://localhost/"));
    await insertLearnerIfMissing(db, { id: learner.id, name: "Ada", createdAt: "" });
    const cohortId = await joinClass(db, learner.id, { slug, solutionsOpen: "never", dueAt: null });
    for (const name of ["Bob", "Cyd"]) {
      await insertLearnerIfMissing(db, { id: name, name, createdAt: "" });
      await joinCohort(db, (await findCohort(db, cohortId))!.join_code, name);
    }
    await body({
      ...{ ...site, cohortId, teacher, ada: { ...visitWith([cookie]), id: learner.id } },
      pass: (learnerId, source) => storeGraded(db, { learnerId, slug, source, verdict: "passed" }),
      check: createDeepChecker(db, { slug }).work,
      async startDryRun(scope) {
        const response = await teacher.send("/teach/regrade", { slug, scope, cohort: cohortId });
        assert.equal(response.status, 303);
        return response.headers.get("location")!;
      },
    });
  });
}

async function listGrades({ db }: FakeSite): Promise<string[]> {
  const rows = await db.selectFrom("standings").innerJoin("learners", "id", "learner_id")
    .orderBy("name").select(["name", "state", "score"]).execute();
  return rows.map(({ name, state, score }) => `${name} ${state} ${score}`);
}

async function countFindings(site: Class, path: string): Promise<void> {
  assert.equal((await site.teacher.send(path, APPLY)).status, 303);
  while (await applyNextVerdicts(site.db, "applier"));
}

Deno.test("a learner reads that the deep check is under way, and then how many runs it took", () =>
  inClass(async ({ ada, teacher, cohortId, pass, check }) => {
    const id = await pass(ada.id, "right");
    assert.match(await ada.read(`/submissions/${id}`), /The deep check is under way/);

    await check();

    assert.match(await ada.read(`/submissions/${id}`), /also survived 5,000 more runs/);
    const { deepCheck } = JSON.parse(await ada.read(`/api/submissions/${id}`));
    assert.deepEqual(deepCheck, { state: "survived", runs: 5_000, failures: [] });
    for (
      const path of [`cohorts/${cohortId}`, `cohorts/${cohortId}/exercises/${slug}`, "regrade"]
    ) {
      assert.doesNotMatch(await teacher.read(`/teach/${path}`), /deep check/);
    }
  }));

Deno.test("a finding reaches its learner and the staff, and changes no grade", () =>
  inClass(async (site) => {
    const { ada, teacher, cohortId, pass, check } = site;
    const id = await pass(ada.id, "wrong");
    await pass("Bob", "wrong");
    await check();
    await pass("Bob", "right");

    for (const path of ["/exercises", `/exercises/${slug}`, "/progress", "/notifications"]) {
      assert.match(await ada.read(path), /The deep check found a run that breaks/, path);
    }
    const page = await ada.read(`/submissions/${id}`);
    assert.match(page, /your points have not changed.*It lost order/s);
    assert.doesNotMatch(page + await ada.read(`/api/submissions/${id}`), /40 of 100|"score":40/);
    assert.match(await ada.read("/progress/export"), /"deepCheck":\{"state":"failed"/);
    const path = `/teach/cohorts/${cohortId}`;
    assert.match(await teacher.read(path), /1 finding of the deep check: Vector clocks/);
    const list = (await teacher.read(`${path}/exercises/${slug}`)).replace(/<[^>]+>/g, "");
    assert.match(list, /Findings of the deep checkAdaBob ?has passed again since/);
    assert.match(await teacher.read(`/teach/submissions/${id}`), /fails with 40 of 100 points/);
    assert.deepEqual(await listGrades(site), ["Ada passed 100", "Bob passed 100"]);
  }));

Deno.test("a finding keeps the name of its check secret if the class does", () =>
  inClass(async ({ db, ada, pass, check }) => {
    await db.updateTable("cohorts").set({ hidden_names: "none" }).execute();
    const id = await pass(ada.id, "wrong");
    await check();

    for (const path of [`/submissions/${id}`, `/api/submissions/${id}`, "/progress/export"]) {
      const text = await ada.read(path);
      assert.match(text, /hidden-2/);
      assert.doesNotMatch(text, /It keeps|"order"/);
    }
  }));

Deno.test("a dry run of findings shows the grades that applying it gives", () =>
  inClass(async (site) => {
    const { ada, teacher, pass, check } = site;
    await pass(ada.id, "wrong a");
    const id = await pass(ada.id, "wrong b");
    await pass("Bob", "right");
    await pass("Bob", "wrong c");
    await check();
    await pass("Cyd", "wrong, but not checked yet");
    await pass("Cyd", "wrong d");
    await check(2);
    assert.match(await teacher.read("/teach/regrade"), /4 submissions/);

    const path = await site.startDryRun("findings");

    const text = (await teacher.read(path)).replace(/<[^>]+>/g, "");
    assert.match(text, /Ada.*Grade falls from 100 to 40, no longer passedBob.*stays at 100Cyd/);
    assert.match(text, /Cyd.*stays at 100Another pass has yet to be checked/);
    assert.match(text, /1 learner would lose points, and 1 would be left without a pass/);
    assert.equal((await teacher.send(path, { ...APPLY, policy: "never lower" })).status, 400);
    assert.equal((await teacher.send(path, { ...APPLY, reason: "" })).status, 422);
    assert.deepEqual(await listGrades(site), [
      "Ada passed 100",
      "Bob passed 100",
      "Cyd passed 100",
    ]);
    await countFindings(site, path);
    assert.deepEqual(await listGrades(site), ["Ada failed 40", "Bob passed 100", "Cyd passed 100"]);
    const news = await ada.read("/notifications");
    assert.match(news, /Graded again: failed, 40 points/);
    assert.doesNotMatch(
      news + await ada.read(`/submissions/${id}`),
      /still passed|grader has changed/,
    );
  }));

Deno.test("an ordinary regrade repeats the deep check only where a finding counts", () =>
  inClass(async (site) => {
    const { db, teacher, grading, pass, check } = site;
    await pass("Bob", "wrong and counted");
    await check();
    const earlier = await site.startDryRun("all");
    await teacher.send(earlier, { action: "cancel" });
    await countFindings(site, await site.startDryRun("findings"));
    assert.equal((await teacher.send(earlier, { action: "resume" })).status, 409);
    await pass("Cyd", "wrong");
    await check();
    grading.currentGraders = () => [{ slug, graderHash: "grader 3", engineHash: "engine 2" }];

    await site.startDryRun("all");

    const lease = { workerId: "w", nowMs: 0, untilMs: 1 };
    const jobs = [await leaseRegradeJob(db, lease), await leaseRegradeJob(db, lease)];
    assert.deepEqual(jobs.map((job) => [job?.source, job?.countsDeepCheck]), [
      ["wrong and counted", true],
      ["wrong", undefined],
    ]);
  }));

Deno.test("a dry run cannot resume if an older one has made a finding count meanwhile", () =>
  inClass(async (site) => {
    const { teacher, pass, check } = site;
    await pass("Bob", "wrong");
    await check();
    const findings = await site.startDryRun("findings");
    await teacher.send(findings, { action: "cancel" });
    const ordinary = await site.startDryRun("all");
    await teacher.send(ordinary, { action: "cancel" });

    await teacher.send(findings, { action: "resume" });
    await countFindings(site, findings);

    assert.equal((await teacher.send(ordinary, { action: "resume" })).status, 409);
  }));

Deno.test("findings of an earlier grader cannot count", () =>
  inClass(async (site) => {
    const { teacher, grading, pass, check } = site;
    await pass("Bob", "wrong");
    await check();
    const path = await site.startDryRun("findings");

    grading.currentGraders = () => [{ slug, graderHash: "grader 3", engineHash: "engine 2" }];

    assert.equal((await teacher.send(path, APPLY)).status, 409);
    await teacher.send(path, { action: "cancel" });
    assert.equal((await teacher.send("/teach/regrade", { slug, scope: "findings" })).status, 409);
  }));
