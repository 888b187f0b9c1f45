/** Two classes with a student in common. `SECRET` marks the seminar's private data. */
import { ROOT } from "@/files/root.ts";
import { sendAnnouncement } from "@/server/classes/announcements.ts";
import { markCheckoff } from "@/server/classes/checkoffs/checkoffs.ts";
import { storeInstructor } from "@/server/classes/cohort_instructors.ts";
import { storeAssistant } from "@/server/classes/cohort_staff.ts";
import { setCohortExercise } from "@/server/classes/cohorts.ts";
import { giveExcuses } from "@/server/classes/due_times/extensions.ts";
import { setManualGrade } from "@/server/classes/grades/manual_grades.ts";
import { createInvitation } from "@/server/classes/staff_invitations.ts";
import type { Database } from "@/server/db/schema.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import type { Role } from "@/server/roles.ts";
import { createReadMethods } from "@/server/submissions/grading_service.ts";
import {
  applyNextVerdicts,
  approveRegrade,
  beginRegrade,
} from "@/server/submissions/regrades/regrade.ts";
import { finishRegradeJob, leaseRegradeJob } from "@/server/submissions/regrades/regrade_queue.ts";
import { findSubmission } from "@/server/submissions/submissions.ts";
import { FAKE_EXERCISE, type FakeSite } from "@/tests/server/with_fake_site.ts";
import { enterTestCourse } from "@/tests/support/storage/enter_test_course.ts";
import { storeGraded } from "@/tests/support/storage/store_graded.ts";

export const SECRET = /secret_[a-z]+/g;
/** The exercise of both classes. */
export const SLUG = FAKE_EXERCISE.slug;
export const SEMINAR_SLUG = "gcounter";

/** Sends a request as one person. With fields, the method defaults to POST. */
export type Client = (
  url: string,
  fields?: Readonly<Record<string, string>>,
  method?: string,
) => Promise<{ status: number; text: string }>;

export type TwoClasses = Awaited<ReturnType<typeof createTwoClasses>>;

/** Iris teaches the seminar, and Eve the lab. Mira is in the seminar, Bothe in both, Nora in none. */
export async function createTwoClasses(site: FakeSite) {
  const { db, grading, services } = site;
  const methods = createReadMethods(db, ROOT);
  const exercises = await methods.exercises();
  Object.assign(grading, methods, { exercises: () => Promise.resolve(exercises) });
  const enter = (title: string, learnerId: string, role: "learner" | "instructor" = "learner") =>
    enterTestCourse(db, { learnerId, role, title, slug: SLUG });
  const seminar = await enter("secret_class", "iris", "instructor");
  const lab = await enter("Lab", "eve", "instructor");
  const times = { opens_at: null, due_at: null };
  await setCohortExercise(db, { cohort_id: seminar, slug: SEMINAR_SLUG, ...times }, "iris");
  await enter("Lab", "bothe");
  for (const id of ["mira", "bothe"]) await enter("secret_class", id);
  const submit = (learnerId: string, slug: string, source: string) =>
    storeGraded(db, { learnerId, slug, source, failed: ["order"] });
  const work = {
    mira: await submit("mira", SLUG, "// secret_program"),
    nora: await submit("nora", SLUG, "// secret_practice"),
    botheInBoth: await submit("bothe", SLUG, "// for both"),
    botheInSeminar: await submit("bothe", SEMINAR_SLUG, "// secret_homework"),
    botheUnassigned: await submit("bothe", "retry-once", "// for fun"),
  };
  const entryId = await keepRecords(db, seminar);
  const iris = await signIn(site, "iris", "instructor");
  for (const id of [work.mira, work.botheInBoth]) {
    await iris(`/teach/submissions/${id}`, { line: "1", text: "secret_comment" });
  }
  const regradeIds = [await regrade(site, seminar)];
  const share = {
    kind: "core",
    hash: "",
    slug: "",
    promise: "secret_link",
    content: "{}",
  } as const;
  const { id: shareId } = await services.shares.add({ id: "mira", name: "" }, share);
  const addToLab = async (role: "instructor" | "assistant") => {
    const id = `Pat the ${role}`;
    const pat = await signIn(site, id, role);
    await (role === "instructor" ? storeInstructor : storeAssistant)(db, lab, id);
    return pat;
  };
  const owner = await signIn(site, "owner", "owner");
  return { ...site, seminar, lab, work, entryId, regradeIds, shareId, owner, iris, addToLab };
}

/** Gives the seminar's students all kinds of records. Returns the id of a roster entry. */
async function keepRecords(db: Database, cohortId: string): Promise<string> {
  const actorId = "iris";
  await db.updateTable("learners").where("id", "in", ["mira", "nora"])
    .set({ name: "secret_name" }).execute();
  const [entry] = await db.updateTable("roster").where("cohort_id", "=", cohortId)
    .set({ name: "secret_entry" }).returning("id").execute();
  await db.updateTable("roster").where("id", "=", entry.id)
    .set({ email: "secret_address@uni.example" }).execute();
  await db.updateTable("cohorts").where("id", "=", cohortId).set({ join_code: "secret_code" })
    .execute();
  const personIds = ["mira", "bothe"];
  for (const learnerId of personIds) {
    const grade = { state: "passed", score: 77, reason: "secret_grade", actorId } as const;
    await setManualGrade(db, { cohortId, learnerId, slug: SLUG }, grade);
    const key = { cohort_id: cohortId, learner_id: learnerId, slug: SLUG };
    await markCheckoff(db, { ...key, mark: "partly", note: "secret_note", author_id: actorId }, "");
  }
  const excuse = { personIds, slugs: [SEMINAR_SLUG], reason: "secret_excuse" };
  await giveExcuses(db, cohortId, excuse, { actorId });
  const message = { title: "secret_title", text: "secret_message" };
  await sendAnnouncement(db, cohortId, { audience: "all", slug: null, ...message }, actorId);
  await createInvitation(db, cohortId, actorId);
  return entry.id;
}

async function regrade({ db, grading }: FakeSite, cohortId: string): Promise<string> {
  const [grader] = grading.currentGraders();
  const learners = { cohortId, instructorId: null };
  const id = await beginRegrade(db, { grader, learners, actorId: "owner", scope: "all" });
  const lease = { workerId: "w", nowMs: 0, untilMs: 1 };
  const { submission_id } = await db.selectFrom("regrade_jobs").select("submission_id")
    .executeTakeFirstOrThrow();
  const old = JSON.parse((await findSubmission(db, submission_id))!.json!);
  const json = JSON.stringify({ ...old, score: 10, hashes: { grader: "", engine: "" } });
  for (let job; (job = await leaseRegradeJob(db, lease));) {
    await finishRegradeJob(db, job.id, "w", { verdict: "failed", score: 10, json, createdAt: "" });
  }
  const approval = { reason: "secret_regrade", actorId: "owner", instructorId: null };
  await approveRegrade(db, id, { ...approval, policy: "take passes" });
  while (await applyNextVerdicts(db, "w"));
  return id;
}

/** Signs in somebody whose role an owner has given them. */
export async function signIn(
  { db, get, sessions }: FakeSite,
  id: string,
  role: Role,
): Promise<Client> {
  await insertLearnerIfMissing(db, { id, name: id, createdAt: "" });
  await db.updateTable("learners").where("id", "=", id)
    .set({ role, site_role: null, account_since: "2026-11-24T00:00:00.000Z" }).execute();
  const session = { learnerId: id, role, means: "password" } as const;
  const cookie = (await sessions.signIn(new Request("http://localhost/"), session)).split(";")[0];
  return async (url, fields, method = fields ? "POST" : "GET") => {
    const body = fields && new URLSearchParams(fields);
    const response = await get(url, { method, body, headers: { cookie } });
    return { status: response.status, text: await readText(response) };
  };
}

async function readText(response: Response): Promise<string> {
  const type = response.headers.get("content-type") ?? "";
  if (type.includes("event-stream")) return await response.body!.cancel() ?? "";
  if (!type.includes("gzip")) return await response.text();
  return await new Response(response.body!.pipeThrough(new DecompressionStream("gzip"))).text();
}
