/** Every route under /teach that changes something logs it. */
import assert from "node:assert/strict";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { findCohort, listCohorts } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { listRoster } from "@/server/classes/roster/roster.ts";
import { insertLearnerIfMissing, promoteToAccount } from "@/server/learners/learners.ts";
import { finishRegradeJob, leaseRegradeJob } from "@/server/submissions/regrades/regrade_queue.ts";
import { listAudit } from "@/server/audit/audit.ts";
import { AUDIT_ACTIONS, type AuditAction } from "@/server/audit/audit_actions.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { listRoutes } from "@/server/site/route_methods.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { fillForm } from "@/tests/support/fill_form.ts";
import { listSources, readSource } from "@/tools/sources/list_sources.ts";
import type { VerdictKind } from "@/lib/verdict_change.ts";
import { toTimeFields } from "@/tests/support/to_time_fields.ts";

const { slug } = FAKE_EXERCISE;
const COHORT = {
  ...{ name: "Autumn", timeZone: "UTC", lateRule: "mark", latePercent: "10" },
  ...{ hiddenNames: "all", solutionsOpen: "passed", languages: "all" },
};
const GRADE = { exercise: slug, state: "passed", score: "80", reason: "Shown in class" };

/** A request, and the action that the audit log must contain afterwards. */
type AuditedRequest = readonly [
  pattern: string,
  fields: Record<string, string>,
  action: AuditAction,
];

/** Requests in an order that makes each of them possible. */
const REQUESTS: readonly AuditedRequest[] = [
  ["/teach/cohorts/new", COHORT, "cohort.create"],
  ["/teach/cohorts/:id/settings", { ...COHORT, deed: "change", name: "B" }, "cohort.change"],
  [
    "/teach/cohorts/:id/settings",
    { deed: "add instructor", instructor: "eve" },
    "cohort.instructor",
  ],
  ["/teach/cohorts/:id/settings", { deed: "invite" }, "invitation.make"],
  [
    "/teach/cohorts/:id/settings",
    { deed: "revoke invitation", code: ":code" },
    "invitation.revoke",
  ],
  ["/teach/cohorts/:id/settings", { deed: "archive" }, "cohort.archive"],
  ["/teach/cohorts/:id/settings", { deed: "unarchive" }, "cohort.unarchive"],
  [
    "/teach/cohorts/:id/exercises",
    toTimeFields(slug, { due: "2027-01-31T23:59" }),
    "cohort.exercise",
  ],
  ["/teach/cohorts/:id/announcements", { title: "A", text: "B" }, "announcement.send"],
  ["/teach/cohorts/:id/announcements", { remove: ":announcement" }, "announcement.remove"],
  [
    "/teach/cohorts/:id/people/actions",
    { "learner-ada": "on", action: "extend", slug, days: "2", reason: "Ill", deed: "save" },
    "extension.give",
  ],
  ["/teach/cohorts/:id/extensions", { remove: ":extension" }, "extension.remove"],
  ["/teach/cohorts/:id/people/actions", {
    "learner-ada": "on",
    action: "excuse",
    [`excuse-${slug}`]: "on",
    reason: "Ill",
    deed: "save",
  }, "excuse.give"],
  ["/teach/cohorts/:id/extensions", { remove: ":extension" }, "excuse.remove"],
  ["/teach/cohorts/:id/people/import", { text: "Cyd", deed: "import" }, "roster.import"],
  ["/teach/cohorts/:id/people/claims", { "claim-ada": "none" }, "claim.reject"],
  ["/teach/cohorts/:id/people/:person", { action: "change", name: "Cyd Ray" }, "roster.change"],
  ["/teach/cohorts/:id/people/:person", { action: "merge", other: "ada" }, "roster.merge"],
  ["/teach/cohorts/:id/people/:person", { action: "remove" }, "roster.remove"],
  ["/teach/cohorts/:id/clock-times", { typed: "current" }, "cohort.change"],
  ["/teach/cohorts/:id/people", { deed: "readmit", learner: "ada" }, "member.readmit"],
  ["/teach/cohorts/:id/people", { deed: "code" }, "cohort.code"],
  ["/teach/cohorts/:id/learners/:learner", GRADE, "grade.override"],
  [
    "/teach/cohorts/:id/learners/:learner",
    { exercise: slug, deed: "withdraw" },
    "grade.withdraw",
  ],
  ["/teach/cohorts/:id/checkoffs/:slug/:learner", { mark: "partly" }, "checkoff.mark"],
  ["/teach/submissions/:id", { line: "1", text: "Why?" }, "comment.add"],
  ["/teach/submissions/:id", { deed: "remove", remark: ":remark" }, "comment.remove"],
  ["/teach/people", { id: "bob", role: "learner" }, "role.change"],
  ["/teach/people/:id", { deed: "make link" }, "reset.make"],
  ["/teach/people/:id", { deed: "take back link" }, "reset.revoke"],
  ["/teach/people/:id", { deed: "tokens", "chosen:laptop": "on", reason: "Lost" }, "token.revoke"],
  ["/teach/people/:id", { deed: "shares", "chosen:link": "on", reason: "Named" }, "share.revoke"],
  ["/teach/regrade", { slug, scope: "all" }, "regrade.try"],
  ["/teach/regrade/:id", { action: "cancel" }, "regrade.cancel"],
  ["/teach/regrade/:id", { action: "resume" }, "regrade.resume"],
  ["/teach/regrade/:id", { action: "apply", policy: "never lower" }, "regrade.apply"],
  ["/teach/cohorts/:id/people/:person", { action: "remove" }, "member.remove"],
];

/** Routes with their own tests, since they need a token, a file, a course or e-mail, or change nothing real. */
const TESTED_ELSEWHERE = [
  "/teach",
  "/teach/open",
  "/teach/sample",
  "/teach/cohorts/import",
  "/teach/cohorts/:id/people/links",
  "/teach/platforms",
  "/teach/cohorts/:id/exports",
];

const CREATED_AT = "2026-11-25T10:00:00.000Z";

function createVerdict(verdict: VerdictKind, score: number) {
  const checks = [{ name: "order", verdict, counterexample: null }];
  const hashes = { submission: "", grader: "g", engine: "e" };
  const json = JSON.stringify({ verdict, score, hashes, checks });
  return { verdict, score, json, createdAt: CREATED_AT };
}

/**
 * Creates a learner with a graded submission, a token and a shared link, an assistant, and an
 * instructor.
 */
async function preparePeople({ db }: FakeSite): Promise<void> {
  const learner = { learnerId: "ada", learnerName: "Ada" };
  await enqueueSubmission(db, {
    id: "s1",
    ...learner,
    slug,
    source: "let a;",
    createdAt: CREATED_AT,
  });
  await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 });
  await storeVerdict(db, "s1", "w", createVerdict("failed", 40));
  await promoteToAccount(db, "ada", { since: CREATED_AT });
  const ownerFields = { learner_id: "ada", created_at: CREATED_AT };
  await db.insertInto("tokens").values({ ...ownerFields, hash: "h", name: "laptop", used_at: null })
    .execute();
  await db.insertInto("shares")
    .values({
      ...ownerFields,
      id: "link",
      hash: "h",
      kind: "run",
      slug,
      promise: "It merges.",
      content: "",
    })
    .execute();
  for (const [id, role] of [["bob", "assistant"], ["eve", "instructor"]] as const) {
    await insertLearnerIfMissing(db, { id, name: id, createdAt: CREATED_AT });
    await db.updateTable("learners").set({ role, account_since: CREATED_AT })
      .where("id", "=", id).execute();
  }
}

/** Creates what a request needs, and returns its path. */
async function prepare({ db }: FakeSite, [pattern, { action }]: AuditedRequest): Promise<string> {
  const [cohort] = await listCohorts(db);
  if (pattern.endsWith("/clock-times")) {
    const time = { at: "2099-01-01T00:00:00.000Z", offset: "+00:00", formerOffset: "+01:00" };
    await db.updateTable("cohorts").set({ clock_times: JSON.stringify([time]) }).execute();
  }
  if (pattern.startsWith("/teach/cohorts/:id")) {
    await joinCohort(db, (await findCohort(db, cohort.id))!.join_code, "ada");
    const [entry] = await listRoster(db, cohort.id);
    return pattern.replace(":id", cohort.id).replace(":slug", slug).replace(":learner", "ada")
      .replace(":person", entry?.id);
  }
  if (pattern === "/teach/people/:id") return "/teach/people/ada";
  if (action === "apply") {
    const job = await leaseRegradeJob(db, { workerId: "w", nowMs: 0, untilMs: 1 });
    await finishRegradeJob(db, job!.id, "w", createVerdict("passed", 100));
  }
  const regrade = await db.selectFrom("regrades").select("id").executeTakeFirst();
  return pattern.replace("regrade/:id", `regrade/${regrade?.id}`).replace(":id", "s1");
}

Deno.test("all changes by instructors are logged with their author", () =>
  withFakeSite(async (site) => {
    site.grading.submit("ada", slug, "let a;");
    await preparePeople(site);
    const body = new URLSearchParams({ token: await createInstructorToken(site.dataDir) });
    const signedIn = await site.post("/teach/open", { body });
    const headers = { cookie: signedIn.headers.get("set-cookie")!.split(";")[0] };
    const [{ actorId }] = await listAudit(site.db, { limit: 1 });

    for (const audited of REQUESTS) {
      const [, fields, action] = audited;
      const path = await prepare(site, audited);
      const remark = await site.db.selectFrom("remarks").select("id").executeTakeFirst();
      const announcement = await site.db.selectFrom("announcements").select("id")
        .executeTakeFirst();
      const extension = await site.db.selectFrom("extensions").select("id").executeTakeFirst();
      const ids: Record<string, string | undefined> = {
        ...{ ":remark": remark?.id, ":extension": extension?.id },
        ":announcement": announcement?.id,
        ":code": (await site.db.selectFrom("staff_invitations").selectAll().execute()).at(0)?.code,
      };
      const formFields = Object.entries(fields).map(([name, value]) => [name, ids[value] ?? value]);
      const body = await fillForm(site.get, path, Object.fromEntries(formFields), headers);
      const count = async () => (await listAudit(site.db, { action, limit: 99 })).length;
      const before = await count();

      const response = await site.post(path, { headers, body });

      const text = await response.text();
      // The response itself shows the reset link, which is shown only once.
      const status = action === "reset.make" ? 200 : 303;
      assert.equal(
        response.status,
        status,
        `${path} ${JSON.stringify(fields)} ${text.slice(-900)}`,
      );
      assert.equal(await count(), before + 1, `${path} has to record ${action}`);
      assert.equal((await listAudit(site.db, { action, limit: 1 }))[0].actorId, actorId);
    }
  }));

Deno.test("the list above covers all routes under /teach that can change something", async () => {
  const routes = await listRoutes();
  const changing = routes.filter(({ pattern, methods }) =>
    pattern.startsWith("/teach") &&
    methods.some((method) => !["GET", "HEAD", "OPTIONS"].includes(method))
  );

  const testedPatterns = new Set([...REQUESTS.map(([pattern]) => pattern), ...TESTED_ELSEWHERE]);
  assert.deepEqual(
    changing.map(({ pattern }) => pattern).filter((pattern) => !testedPatterns.has(pattern)),
    [],
    "Log what it does with recordAudit(), and add it to REQUESTS",
  );
});

Deno.test("every action of the audit log is recorded somewhere", async () => {
  const recording = (await listSources()).filter((path) =>
    /^(?:server|routes)\//.test(path) && !/_test\.tsx?$|audit_actions\.ts$/.test(path)
  );
  const text = (await Promise.all(recording.map((path) => readSource(path)))).join("\n");

  const never = Object.keys(AUDIT_ACTIONS).filter((action) => !text.includes(`"${action}"`));
  assert.deepEqual(never, []);
});
