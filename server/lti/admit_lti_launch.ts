import { HttpError } from "fresh";
import type { SignedInLearner } from "@/server/accounts/accounts.ts";
import type { LtiLaunch } from "./launches.ts";
import { type CohortSettings, listCohorts } from "@/server/classes/cohorts.ts";
import { enterCourse } from "./enter_course.ts";
import type { LtiContext } from "./platform_context.ts";
import { DEFAULT_COHORT_DRAFT } from "@/server/classes/CohortForm.tsx";

/** A person who came from a learning platform, and the page to open for them. */
export interface AdmittedPerson {
  readonly learner: SignedInLearner;
  /** Path of the page. */
  readonly path: string;
  /** The exercise that was opened, if any. */
  readonly exercise: string | undefined;
}

const COHORT_NAME_LENGTH_MAX = 80;

/**
 * Finds or creates the person's account, and adds them to the cohort of their course.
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
  const exercise = exercises.find(({ slug }) => slug === readExerciseSlug(launch.targetUrl));
  const exercisePath = exercise === undefined ? "/exercises" : `/exercises/${exercise.slug}`;
  const { course, gradebook, platform } = launch;
  if (course === undefined) return { learner, path: exercisePath, exercise: exercise?.title };
  const lineItemUrl = gradebook?.lineItemUrl;
  const enrollment = await enterCourse(db, {
    learnerId: learner.id,
    role: launch.role,
    entry: {
      name: launch.name ?? learner.id,
      email: launch.email ?? null,
      studentNumber: launch.studentNumber ?? null,
    },
    course: {
      platform_id: platform.id,
      deployment_id: launch.deploymentId,
      context_id: course.id,
      title: course.title,
      line_items_url: gradebook?.lineItemsUrl ?? null,
      members_url: launch.membersUrl ?? null,
    },
    lineItem: exercise && lineItemUrl !== undefined
      ? { slug: exercise.slug, url: lineItemUrl }
      : undefined,
  }, {
    settings: await createCohortSettings(ctx, course.title),
    slugs: exercises.map(({ slug }) => slug),
  });
  if (enrollment === undefined) throw new HttpError(409, COURSE_NOT_OPENED_MESSAGE);
  const { cohortId, role } = enrollment;
  const cohortPath = `/teach/cohorts/${cohortId}`;
  return {
    learner: { ...learner, role },
    path: launch.role === "learner"
      ? exercisePath
      : exercise === undefined
      ? cohortPath
      : cohortPath + exercisePath,
    exercise: exercise?.title,
  };
}

const COURSE_NOT_OPENED_MESSAGE =
  "This course is not set up yet. Ask your instructor to open Truthlab from the " +
  "course once. After that, this link works.";

/**
 * Finds the account by platform and person, or creates one. Never uses the account that is signed
 * in to the browser, and never an e-mail address.
 */
async function findAccount(ctx: LtiContext, launch: LtiLaunch): Promise<SignedInLearner> {
  const { accounts, sessions } = ctx.state.services;
  const { learner } = await sessions.newLearner(ctx.req);
  // The prefix separates platforms from the OpenID Connect provider, which can have the same
  // issuer.
  const issuer = `lti:${launch.platform.issuer}`;
  const learnerOrError = await accounts.signInWithProvider(learner, {
    issuer,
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
  } as CohortSettings;
}

/** Returns the exercise of a link such as `https://truthlab.example.org/exercises/vector-clock`. */
function readExerciseSlug(target: string): string | undefined {
  return URL.parse(target)?.pathname.match(/^\/exercises\/([^/]+)$/)?.[1];
}
