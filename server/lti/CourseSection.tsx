import { HttpError } from "fresh";
import { Button } from "@/components/Button.tsx";
import { SelectField } from "@/components/Field.tsx";
import { filterCohortsOfInstructor } from "@/server/classes/cohort_instructors.ts";
import { listCohorts, type StoredCohort } from "@/server/classes/cohorts.ts";
import {
  changeGradebookSettings,
  type CohortCourse,
  listCourses,
  moveCoursesToCohort,
} from "./courses.ts";
import { retryFailedScores } from "./failed_scores.ts";
import { actorIdOf } from "@/server/classes/load_cohort.ts";
import type { LtiContext } from "./platform_context.ts";

/**
 * The courses of learning platforms whose links open a cohort, and other cohorts that they could
 * open instead.
 */
export interface CourseChoice {
  readonly courses: readonly CohortCourse[];
  readonly otherCohorts: readonly StoredCohort[];
}

export async function readCourseChoice(
  ctx: LtiContext,
  cohortId: string,
): Promise<CourseChoice> {
  const { db } = ctx.state.services;
  const courses = await listCourses(db, cohortId);
  if (courses.length === 0) return { courses, otherCohorts: [] };
  const cohorts = await listCohorts(db);
  const manageableCohorts = ctx.state.learner!.role === "owner"
    ? cohorts
    : await filterCohortsOfInstructor(db, cohorts, actorIdOf(ctx));
  const otherCohorts = manageableCohorts.filter(({ id, archived_at }) =>
    id !== cohortId && archived_at === null
  );
  return { courses, otherCohorts };
}

/** Lets the cohort's courses open another cohort instead. Returns the path of its page. */
export async function moveCoursesToOtherCohort(
  ctx: LtiContext,
  cohortId: string,
  newCohortId: string,
): Promise<string> {
  const { otherCohorts } = await readCourseChoice(ctx, cohortId);
  if (!otherCohorts.some(({ id }) => id === newCohortId)) {
    throw new HttpError(409, "Choose a class that you are an instructor of.");
  }
  await moveCoursesToCohort(ctx.state.services.db, cohortId, newCohortId, actorIdOf(ctx));
  return `/teach/cohorts/${newCohortId}`;
}

/** Saves the settings of a course's gradebook, or sends its failed scores again. */
export async function changeCourseGradebook(
  ctx: LtiContext,
  cohortId: string,
  readField: (name: string) => string,
): Promise<void> {
  const { db } = ctx.state.services;
  const course = (await listCourses(db, cohortId)).find(({ id }) => id === readField("course"));
  if (course === undefined) {
    throw new HttpError(409, "This course no longer opens this class. Reload the page.");
  }
  if (readField("deed") === "retry scores") {
    return await retryFailedScores(db, course, actorIdOf(ctx));
  }
  await changeGradebookSettings(db, course, {
    makesColumns: readField("columns") !== "",
    sendsZeros: readField("zeros") !== "",
  }, actorIdOf(ctx));
}

/** Shows the courses that open the cohort, their settings, and a form to choose another cohort. */
export function CourseSection({ choice: { courses, otherCohorts } }: { choice: CourseChoice }) {
  if (courses.length === 0) return null;
  return (
    <section>
      <h2 class="text-xl font-semibold tracking-tight">Course</h2>
      <p class="mt-2 max-w-[48ch] font-serif text-[1.0625rem] leading-relaxed text-muted">
        {courses.map(({ title, platform }) => `${title} (${platform})`).join(" and ")}{" "}
        {courses.length === 1 ? "opens" : "open"} this class.
        {otherCohorts.length > 0 &&
          " You can let it open another one instead. Members of this class " +
            "join the other one when they next come from the course."}
      </p>
      {otherCohorts.length > 0 && (
        <form method="post" class="mt-4 flex items-end gap-3">
          <div class="min-w-0 flex-1">
            <SelectField label="Another class" name="cohort">
              {otherCohorts.map(({ id, name }) => <option key={id} value={id}>{name}</option>)}
            </SelectField>
          </div>
          <Button kind="secondary" name="deed" value="move course">Use this class</Button>
        </form>
      )}
      {courses.map((course) => <GradebookForm key={course.id} course={course} />)}
    </section>
  );
}

function GradebookForm({ course }: { course: CohortCourse }) {
  const settings = [
    {
      name: "columns",
      isOn: course.makes_columns === 1,
      label: "Add a column for an exercise without a link",
      hint: "It appears with the first score, and counts in the course total.",
    },
    {
      name: "zeros",
      isOn: course.sends_zeros === 1,
      label: "Send 0 for missing work once it is due",
      hint: "Only for students who have opened Truthlab. An extension takes the 0 back.",
    },
  ];
  return (
    <form method="post" class="mt-6">
      <input type="hidden" name="course" value={course.id} />
      <fieldset>
        <legend class="break-words font-semibold">Gradebook of {course.title}</legend>
        {settings.map(({ name, isOn, label, hint }) => (
          <label key={name} class="mt-3 flex gap-2 text-[0.9375rem]">
            <input type="checkbox" name={name} checked={isOn} class="mt-1 h-4 w-4 shrink-0" />
            <span>
              {label} <span class="block text-sm text-muted">{hint}</span>
            </span>
          </label>
        ))}
      </fieldset>
      <div class="mt-4">
        <Button kind="secondary" name="deed" value="gradebook">Save gradebook settings</Button>
      </div>
    </form>
  );
}
