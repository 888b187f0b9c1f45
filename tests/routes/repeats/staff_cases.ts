import { ROOT } from "@/files/root.ts";
import { storeAssistant } from "@/server/classes/cohort_staff.ts";
import { followTimeZoneRules } from "@/server/classes/due_times/follow_time_zone_rules.ts";
import { importRoster, listRoster } from "@/server/classes/roster/roster.ts";
import { createReadMethods } from "@/server/submissions/grading_service.ts";
import { applyNextVerdicts } from "@/server/submissions/regrades/regrade.ts";
import { finishRegradeJob, leaseRegradeJob } from "@/server/submissions/regrades/regrade_queue.ts";
import { createVisitorHeaders } from "@/tests/server/visitors.ts";
import { toTimeFields } from "@/tests/support/to_time_fields.ts";
import { createToken } from "./account_cases.ts";
import { shareRun, storeAttempt } from "./learner_cases.ts";
import { type RepeatCase, type RepeatCases, type Scene, slug } from "./scene.ts";
import type { Fields } from "./visitor.ts";
import { removeMember } from "@/tests/support/storage/remove_member.ts";

/** A button on a page of the class, and what the owner types before pressing it. */
type Step = readonly [path: string, button: string, fields?: Fields];

const SIGNATURE = { signature: "Grace Hopper" };
export const ANNOUNCE: Step = [
  "/announcements",
  "form:has([name=title])",
  { title: "Exam", text: "Come at ten.", ...SIGNATURE },
];
const INVITE: Step = ["/settings", "Create invitation link"];
const ARCHIVE: Step = ["/settings", "Archive"];
const ADD_INSTRUCTOR: Step = ["/settings", "Add", { instructor: "instructor" }];
const GRADE: Step = [
  `/learners/:ada?exercise=${slug}`,
  "Set grade",
  { state: "passed", score: "80", reason: "Oral" },
];
const MARK: Step = [`/checkoffs/${slug}/:ada`, "Save mark", { mark: "partly", ...SIGNATURE }];
const EXTEND = act("extend", "Give more time", { slug, days: "2", reason: "Ill" });

export const STAFF_CASES: RepeatCases = {
  "POST /teach/cohorts/new": ({ owner }) => () =>
    owner.press("/teach/cohorts/new", "Create class", { name: "Spring" }),
  "POST /teach/cohorts/import": async ({ owner }) => {
    const bytes = await Deno.readFile(`${ROOT}/server/archives/released/1.1.0.truthlab.gz`);
    const archive = new File([bytes], "class.truthlab.gz");
    return () => owner.press("/teach/cohorts/import", "Import", { archive });
  },
  "POST /teach/cohorts/:id/announcements, send": inClass(ANNOUNCE),
  "POST /teach/cohorts/:id/announcements, delete": inClass(ANNOUNCE, [
    "/announcements",
    "form:has([name=remove]) button",
  ]),
  "POST /teach/cohorts/:id/settings, save": inClass(["/settings", "Save", {
    name: "Winter",
    latePercent: "10",
  }]),
  "POST /teach/cohorts/:id/settings, archive": inClass(ARCHIVE),
  "POST /teach/cohorts/:id/settings, restore": inClass(ARCHIVE, ["/settings", "Restore"]),
  "POST /teach/cohorts/:id/settings, invite": inClass(INVITE),
  "POST /teach/cohorts/:id/settings, revoke": inClass(INVITE, ["/settings", "Revoke link"]),
  "POST /teach/cohorts/:id/settings, add instructor": inClass(ADD_INSTRUCTOR),
  "POST /teach/cohorts/:id/settings, remove instructor": inClass(ADD_INSTRUCTOR, [
    "/settings",
    "form:has([value='remove instructor']):has([value=instructor]) button",
  ]),
  "POST /teach/cohorts/:id/settings, remove assistant": async (scene) => {
    await createVisitorHeaders(scene, "assistant");
    await storeAssistant(scene.db, scene.cohortId, "assistant");
    return inClass(["/settings", "form:has([value='remove assistant']) button"])(scene);
  },
  "POST /teach/cohorts/:id/exercises": inClass([
    "/exercises",
    "Save all",
    toTimeFields(slug, { due: "2037-01-31T23:59" }),
  ]),
  "POST /teach/cohorts/:id/learners/:learner, grade": inClass(GRADE),
  "POST /teach/cohorts/:id/learners/:learner, withdraw": inClass(GRADE, [
    GRADE[0],
    "Use the grader's score",
  ]),
  "POST /teach/cohorts/:id/checkoffs/:slug/:learner, mark": inClass(MARK),
  "POST /teach/cohorts/:id/checkoffs/:slug/:learner, withdraw": inClass(MARK, [
    MARK[0],
    "form:has([name=withdraw]) button",
  ]),
  "POST /teach/cohorts/:id/people/actions, extend": inClass(EXTEND),
  "POST /teach/cohorts/:id/people/actions, excuse": inClass(
    act("excuse", "Excuse", { [`excuse-${slug}`]: "on", reason: "Ill" }),
  ),
  "POST /teach/cohorts/:id/people/actions, section": inClass(
    act("section", "Set section", { "new-section": "Monday" }),
  ),
  "POST /teach/cohorts/:id/people/actions, write": inClass(
    act("write", "button[value=save]", ANNOUNCE[2]),
  ),
  "POST /teach/cohorts/:id/clock-times": async ({ db, owner, cohort }) => {
    await db.updateTable("cohorts").set({ time_zone: "America/Vancouver", clock_times: null })
      .execute();
    await db.updateTable("cohort_exercises").set({ due_at: "2099-01-21T07:59:00.000Z" }).execute();
    await followTimeZoneRules(db);
    return () => owner.press(cohort, "button[value=former]");
  },
  "POST /teach/cohorts/:id/extensions": inClass(EXTEND, [
    "/extensions",
    "form:has([name=remove]) button",
  ]),
  "POST /teach/cohorts/:id/people, new code": inClass([
    "/people",
    "form:has([value=code]) button",
  ]),
  "POST /teach/cohorts/:id/people/import": async ({ owner, cohort }) => {
    const preview = await owner.press(`${cohort}/people/import`, "Preview", { text: "Cyd Ray" });
    return () => owner.press(preview, "button[value=import]");
  },
  "POST /teach/cohorts/:id/people/:person, save": editPia("Save", { name: "Pia Ray" }),
  "POST /teach/cohorts/:id/people/:person, remove": editPia("Remove from the roster"),
  "POST /teach/cohorts/:id/people/:person, merge": (scene) =>
    editPia("Merge", { other: scene.ada.id })(scene),
  "POST /teach/cohorts/:id/people/claims": async (scene) => {
    await importRoster(scene.db, scene.cohortId, [{ name: "Ada", email: null }], "owner");
    return await inClass(["/people/claims", "Confirm"])(scene);
  },
  "POST /teach/cohorts/:id/people/links": async (scene) => {
    Object.assign(scene.services, { sendsMail: true });
    await importRoster(
      scene.db,
      scene.cohortId,
      [{ name: "Pia", email: "p@uni.example" }],
      "owner",
    );
    return await inClass(["/people", "E-mail the unused links"])(scene);
  },
  "POST /teach/cohorts/:id/people, readmit": async (scene) => {
    await removeMember(scene.db, { cohortId: scene.cohortId, learnerId: scene.ada.id }, "owner");
    return await inClass(["/people", "button[value=readmit]"])(scene);
  },
  "POST /student-view, start": inClass(["", "View as student"]),
  "POST /student-view, end": async ({ owner, cohort }) => {
    await owner.press(cohort, "View as student");
    return () => owner.press("/exercises", "Back to teaching");
  },
  "POST /teach/submissions/:id, comment": async (scene) => {
    const id = await storeAttempt(scene, "failed");
    return () => addComment(scene, id);
  },
  "POST /teach/submissions/:id, delete": async (scene) => {
    const id = await storeAttempt(scene, "failed");
    await addComment(scene, id);
    return () => scene.owner.press(`/teach/submissions/${id}`, "form:has([name=remark]) button");
  },
  "POST /teach/people": ({ owner, ada }) => () =>
    owner.press("/teach/people", `form:has([value='${ada.id}'])`, { role: "assistant" }),
  "POST /teach/people/:id, create link": ({ owner, ada }) => () =>
    owner.press(`/teach/people/${ada.id}`, "Create reset link"),
  "POST /teach/people/:id, revoke link": async ({ owner, ada, services }) => {
    await services.resetLinks.make(ada.id, "owner");
    return () => owner.press(`/teach/people/${ada.id}`, "button[value='take back link']");
  },
  "POST /teach/people/:id, revoke tokens": async ({ owner, ada }) => {
    await createToken(ada);
    const fields = { "chosen:laptop": "on", reason: "Lost" };
    return () => owner.press(`/teach/people/${ada.id}`, "form:has([value=tokens]) button", fields);
  },
  "POST /teach/people/:id, revoke shares": async ({ owner, ada }) => {
    const fields = { [`chosen:${(await shareRun(ada)).id}`]: "on", reason: "Rude" };
    return () => owner.press(`/teach/people/${ada.id}`, "form:has([value=shares]) button", fields);
  },
  "POST /teach/regrade": async (scene) => {
    await storeAttempt(scene, "failed");
    return () => startRegrade(scene);
  },
  "POST /teach/regrade/:id, cancel": async (scene) => {
    const path = await openRegrade(scene);
    return () => scene.owner.press(path, "form:has([value=cancel]) button");
  },
  "POST /teach/regrade/:id, resume": async (scene) => {
    const path = await openRegrade(scene);
    await scene.owner.press(path, "form:has([value=cancel]) button");
    return () => scene.owner.press(path, "form:has([value=resume]) button");
  },
  "POST /teach/regrade/:id, apply": async (scene) => {
    const path = await finishDryRun(scene);
    return () => scene.owner.press(path, "Apply", { policy: "never lower", reason: "A fix" });
  },
  "POST /teach/regrade/:id, undo": async (scene) => {
    const path = await finishDryRun(scene);
    await scene.owner.press(path, "Apply");
    while (await applyNextVerdicts(scene.db, "w"));
    return () => scene.owner.press(path, "Undo regrade", { reason: "Too soon" });
  },
  "POST /teach, dismiss": async ({ db, owner }) => {
    await db.updateTable("cohorts").set({ new_language: "python" }).execute();
    return () => owner.press("/teach", "Dismiss");
  },
  "POST /teach/sample": ({ db, grading, owner }) => {
    Object.assign(grading, createReadMethods(db, ROOT));
    return () => owner.press("/teach", "form[action='/teach/sample']");
  },
};

/** Creates a case in which the owner takes some steps. The last one is repeated. */
function inClass(...steps: Step[]): RepeatCase {
  return async (scene) => {
    await createVisitorHeaders(scene, "instructor");
    const take = ([path, button, fields]: Step) =>
      scene.owner.press(scene.cohort + path.replace(":ada", scene.ada.id), button, fields);
    for (const step of steps.slice(0, -1)) await take(step);
    return () => take(steps.at(-1)!);
  };
}

function act(action: string, button: string, fields?: Fields): Step {
  return [`/people/actions?action=${action}&learner-:ada=on`, button, fields];
}

function editPia(button: string, fields?: Fields): RepeatCase {
  return async (scene) => {
    await importRoster(scene.db, scene.cohortId, [{ name: "Pia" }], "owner");
    const [{ id }] = await listRoster(scene.db, scene.cohortId);
    return await inClass([`/people/${id}`, button, fields])(scene);
  };
}

function addComment({ owner }: Scene, id: string) {
  const fields = { line: "1", text: "Why?", ...SIGNATURE };
  return owner.press(`/teach/submissions/${id}`, "Comment", fields);
}

function startRegrade({ owner }: Scene) {
  return owner.press("/teach/regrade", "Start dry run", { slug, scope: "all" });
}

/** Starts the dry run of a regrade, and returns the path of its page. */
async function openRegrade(scene: Scene): Promise<string> {
  await storeAttempt(scene, "failed");
  await startRegrade(scene);
  const { id } = await scene.db.selectFrom("regrades").select("id").executeTakeFirstOrThrow();
  return `/teach/regrade/${id}`;
}

async function finishDryRun(scene: Scene): Promise<string> {
  const path = await openRegrade(scene);
  const job = await leaseRegradeJob(scene.db, { workerId: "w", nowMs: 0, untilMs: 1 });
  const result = { verdict: "passed", score: 100, createdAt: "" } as const;
  const json = JSON.stringify({ ...result, hashes: {}, checks: [] });
  await finishRegradeJob(scene.db, job!.id, "w", { ...result, json });
  return path;
}
