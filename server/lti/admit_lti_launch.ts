import { HttpError } from "fresh";
import type { SignedInLearner } from "@/server/accounts/accounts.ts";
import type { LtiLaunch } from "./launches.ts";
import { type CohortSettings, listCohorts } from "@/server/classes/cohorts.ts";
import { isRemovedStaff, REMOVED_STAFF_MESSAGE } from "@/server/classes/removed_staff.ts";
import { isStaffOfCohort } from "@/server/classes/roster/staff_members.ts";
import { selectStudiedCohorts } from "@/server/classes/studying_staff.ts";
import { enterCourse } from "./enter_course.ts";
import type { ConfirmedRole } from "./confirm_role.ts";
import { findCourseRole } from "./course_people.ts";
import { type CourseDescription, type CourseKey, findCourse } from "./courses.ts";
import { type LtiContext, platformsOf } from "./platform_context.ts";
import { DEFAULT_COHORT_DRAFT } from "@/server/classes/CohortForm.tsx";
import { toIdentityIssuer } from "./platforms.ts";

/** A person who came from a learning platform, and the page to open for them. */
export interface AdmittedPerson {
  readonly learner: SignedInLearner;
  readonly path: string;
  /** The exercise that was opened, if any. */
  readonly exercise: string | undefined;
}

const COHORT_NAME_LENGTH_MAX = 80;

/**
 * Finds or creates the person's account, and gives them their role in the course's cohort.
 *
 * @throws HttpError if no instructor has opened the site from this course.
 */
export async function admitLtiLaunch(
  ctx: LtiContext,
  launch: LtiLaunch,
): Promise<AdmittedPerson> {
  const { db, grading } = ctx.state.services;
  const learner = await findAccount(ctx, launch);
  const exercises = await grading.exercises();
  const targetPath = URL.parse(launch.targetUrl)?.pathname;
  const exercise = exercises.find(({ slug }) => targetPath === `/exercises/${slug}`);
  const exercisePath = exercise === undefined ? "/exercises" : `/exercises/${exercise.slug}`;
  const { mayAddLinks } = launch;
  const title = exercise?.isPrivate ? undefined : exercise?.title;
  const visit = { learner, path: exercisePath, exercise: title };
  const course = describeCourse(launch);
  if (course === undefined) return visit;
  const { role, error } = await confirmCourseRole(ctx, launch, course, learner.id);
  const { subject, name, email, studentNumber } = launch;
  const url = launch.gradebook?.lineItemUrl;
  const enrollment = await enterCourse(db, {
    person: { learnerId: learner.id, role, subject, name, email, studentNumber },
    course,
    lineItem: exercise && url !== undefined ? { slug: exercise.slug, url } : undefined,
  }, {
    settings: await createCohortSettings(ctx, course.title),
    // A new cohort has no opening times, so its students would see a private exercise at once.
    slugs: exercises.filter(({ isPrivate }) => !isPrivate).map(({ slug }) => slug),
  });
  if (enrollment === undefined) {
    // Designers may prepare a course before its instructor arrives.
    if (mayAddLinks && (role === "guest" || launch.deepLinking !== undefined)) return visit;
    const isUnconfirmed = error !== undefined && launch.role === "instructor";
    throw new HttpError(409, isUnconfirmed ? UNCONFIRMED_MESSAGE : COURSE_NOT_OPENED_MESSAGE);
  }
  // A teacher who has switched roles wants to see what students see.
  const opensCohort = launch.role !== "student" && launch.role !== "guest";
  const isOut = opensCohort && !await isStaffOfCohort(db, enrollment.cohortId, learner.id);
  if (isOut && await isRemovedStaff(db, enrollment.cohortId, learner.id)) {
    throw new HttpError(403, REMOVED_STAFF_MESSAGE);
  }
  // An exercise's page for staff may be closed to somebody who studies in another cohort.
  const studied = await selectStudiedCohorts(db, learner.id).select("cohorts.id").execute();
  const subpath = exercise && studied.length === 0 ? exercisePath : "";
  const cohortPath = `/teach/cohorts/${enrollment.cohortId}${subpath}`;
  return {
    ...visit,
    learner: { ...learner, role: enrollment.role },
    path: opensCohort ? cohortPath : exercisePath,
  };
}

const COURSE_NOT_OPENED_MESSAGE =
  "This course is not set up yet. Ask your instructor to open Truthlab from the " +
  "course once. After that, this link works.";
const UNCONFIRMED_MESSAGE =
  "This course is not set up yet, and Moodle did not send its participants, which show who " +
  'teaches it. Try again later, or set it up by adding a link with "Select content".';

function describeCourse(launch: LtiLaunch): CourseDescription | undefined {
  const { course, platform, gradebook, membersUrl, deepLinking } = launch;
  // A request for links may leave out services that the course has.
  const missing = deepLinking === undefined ? null : undefined;
  return course && {
    platform_id: platform.id,
    deployment_id: launch.deploymentId,
    context_id: course.id,
    title: course.title,
    product: launch.product ?? "unnamed",
    line_items_url: gradebook?.lineItemsUrl ?? missing,
    members_url: membersUrl ?? missing,
  };
}

async function confirmCourseRole(
  ctx: LtiContext,
  launch: LtiLaunch,
  key: CourseKey,
  learnerId: string,
): Promise<ConfirmedRole> {
  const { db, log } = ctx.state.services;
  const course = await findCourse(db, key);
  const knownRole = course && await findCourseRole(db, { courseId: course.id, learnerId });
  const confirmed = await platformsOf(ctx).confirmRole(launch, knownRole);
  if (confirmed.error) log({ level: "warn", event: "platform", error: confirmed.error });
  return confirmed;
}

/**
 * Finds the account by platform and person, or creates one. Never uses the account that is signed
 * in to the browser, and never an e-mail address.
 */
async function findAccount(ctx: LtiContext, launch: LtiLaunch): Promise<SignedInLearner> {
  const { accounts, sessions } = ctx.state.services;
  const { learner } = await sessions.newLearner(ctx.req);
  const learnerOrError = await accounts.signInWithProvider(learner, {
    issuer: toIdentityIssuer(launch.platform),
    subject: launch.subject,
    name: launch.name,
  });
  if ("message" in learnerOrError) throw new HttpError(409, learnerOrError.message);
  return learnerOrError;
}

/** Returns the settings of a new cohort, with the time zone of the newest existing one. */
async function createCohortSettings(ctx: LtiContext, title: string): Promise<CohortSettings> {
  const [newest] = await listCohorts(ctx.state.services.db);
  const { values } = DEFAULT_COHORT_DRAFT;
  return {
    ...values,
    name: title.slice(0, COHORT_NAME_LENGTH_MAX),
    timeZone: newest?.time_zone ?? values.timeZone,
    latePercent: Number(values.latePercent),
    lateDaysMax: null,
  } as CohortSettings;
}
