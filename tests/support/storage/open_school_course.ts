import assert from "node:assert/strict";
import { setManualGrade, withdrawManualGrade } from "@/server/classes/grades/manual_grades.ts";
import { refreshStandings } from "@/server/classes/grades/standings.ts";
import { listPeople } from "@/server/classes/roster/list_people.ts";
import { findCourse } from "@/server/lti/courses.ts";
import { listPlatforms } from "@/server/lti/platforms.ts";
import { newId } from "@/server/new_id.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { createBrowser } from "@/tests/platform/create_browser.ts";
import type { Course, LaunchOptions, Person, Role } from "@/tests/platform/create_platform.ts";
import { fillForm } from "@/tests/support/fill_form.ts";
import { readForms } from "../read_forms.ts";
import { SITE_URL, type TestSchool } from "./open_test_school.ts";

/** The exercise to which each course has a link. */
export const LINKED_SLUG = "vector-clock";

export type SchoolCourse = Awaited<ReturnType<typeof openSchoolCourse>>;

/** Adds a course with a link, which its teacher and the student Ada have opened. */
export async function openSchoolCourse(school: TestSchool, title = "Systems", teacher?: Person) {
  const { db, platform } = school;
  const course = platform.addCourse({ title });
  const link = addExerciseLink(course, LINKED_SLUG);
  const launch = async (person: Person, options?: LaunchOptions) => {
    const browser = createBrowser(school.send);
    return { browser, page: await browser.visit(course.launchUrl(person, link, options)) };
  };
  /** Enrolls a new person, whose address and number follow from their name. */
  const enroll = (name: string, role: Role = "student") => {
    const id = `${name.split(" ")[0]}-${course.id}`.toLowerCase();
    const person = platform.addPerson({ name, email: `${id}@uni.example`, number: `n-${id}` });
    course.enroll(person, role);
    return person;
  };
  if (teacher !== undefined) course.enroll(teacher, "teacher");
  const eve = teacher ?? enroll("Eve Elm", "teacher");
  const ada = enroll("Ada Birch");
  const { browser } = await launch(eve);
  await launch(ada);
  const [{ id: platform_id }] = await listPlatforms(db);
  const key = { platform_id, deployment_id: platform.deploymentId, context_id: course.contextId };
  const { cohort_id: cohortId, id: courseId } = (await findCourse(db, key))!;
  const cohortUrl = `${SITE_URL}/teach/cohorts/${cohortId}`;
  return {
    ...{ course, link, eve, ada, cohortId, courseId, cohortUrl, launch, enroll },
    ...changeGrades(school, cohortId),
    ...actAsTeacher(browser, cohortUrl),
    /** Returns a person's points in each column of an exercise. */
    readPoints: (person: Person, slug = LINKED_SLUG) =>
      course.readGradebook().filter(({ resourceId }) => resourceId === slug)
        .map(({ grades }) => grades[person.id]?.points ?? null),
    readRoster: async () => (await listPeople(db, cohortId)).map(({ name }) => name),
  };
}

function actAsTeacher(browser: ReturnType<typeof createBrowser>, cohortUrl: string) {
  const read = async (path: string) => (await browser.visit(cohortUrl + path)).text;
  const post = async (path: string, fields: Record<string, string>) => {
    const body = await fillForm(browser.fetch, cohortUrl + path, fields);
    const response = await browser.fetch(cohortUrl + path, { method: "POST", body });
    assert.equal(response.status, 303, await response.text());
  };
  /** Returns the fields of the form with some text, with its first checkbox ticked. */
  const readChoice = async (text: string, path = "/exports") => {
    const form = readForms(await read(path)).find(({ html }) => html.includes(text));
    assert(form, `No form says "${text}"`);
    const box = form.html.match(/type="checkbox" name="(.*?)"/)?.[1];
    return { ...form.fields, ...box && { [box]: "on" } };
  };
  /** Presses a button of the gradebook's form with some text. */
  const decide = async (text: string, deed: string, path?: string) =>
    await post("/exports", { ...await readChoice(text, path), deed });
  return { browser, read, post, readChoice, decide };
}

export function addExerciseLink(course: Course, slug: string) {
  const lineItem = { scoreMaximum: 100, resourceId: slug };
  const link = course.addLink({ url: `${SITE_URL}/exercises/${slug}`, title: slug, lineItem });
  course.publish(link);
  return link;
}

function changeGrades({ db }: TestSchool, cohortId: string) {
  const idOf = async ({ id }: Person) =>
    (await db.selectFrom("identities").where("subject", "=", id).select("learner_id")
      .executeTakeFirstOrThrow()).learner_id;
  return {
    idOf,
    /** Sets a grade by hand, or withdraws it with null. */
    async grade(person: Person, score: number | null, slug = LINKED_SLUG) {
      const key = { cohortId, learnerId: await idOf(person), slug };
      if (score === null) return await withdrawManualGrade(db, key, "teacher");
      await setManualGrade(db, key, { state: "passed", score, reason: "Oral", actorId: "teacher" });
    },
    /** Changes a submission's score, as an applied regrade does. */
    async regrade(id: string, score: number) {
      const now = new Date().toISOString();
      const regrade = { id: `${id}-${score}`, slug: LINKED_SLUG, created_at: now, reason: "" };
      await db.insertInto("regrades").values({
        ...regrade,
        ...{ scope: "all", state: "applied", created_by: "", grader_hash: "", engine_hash: "" },
      }).execute();
      await db.insertInto("verdict_history").values({
        ...{
          id: regrade.id,
          regrade_id: regrade.id,
          submission_id: id,
          verdict: "failed",
          score: 0,
        },
        ...{ json: "{}", created_at: now, replaced_at: now, reason: "" },
      }).execute();
      await db.updateTable("verdicts").set({ score }).where("submission_id", "=", id).execute();
      await refreshStandings(db, { cohortId });
    },
    /** Stores a graded submission, and returns its id. */
    async submit(person: Person, score: number, slug = LINKED_SLUG) {
      const [id, createdAt, learnerId] = [newId(), new Date().toISOString(), await idOf(person)];
      const program = { learnerName: person.name, slug, source: "" };
      await enqueueSubmission(db, { id, learnerId, createdAt, ...program });
      await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 });
      const verdict = { verdict: "failed", score, json: "{}", createdAt, failures: [] } as const;
      await storeVerdict(db, id, "w", verdict);
      return id;
    },
  };
}
