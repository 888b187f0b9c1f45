import { HttpError } from "fresh";
import { Button } from "@/components/Button.tsx";
import { SelectField } from "@/components/Field.tsx";
import { filterCohortsOfInstructor } from "@/server/classes/cohort_instructors.ts";
import { listCohorts, type StoredCohort } from "@/server/classes/cohorts.ts";
import KeepEdits from "@/islands/KeepEdits.tsx";
import type { Database } from "@/server/db/schema.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { type CohortCourse, listCourses, touchCourse } from "./courses.ts";
import { actorIdOf } from "@/server/classes/load_cohort.ts";
import type { LtiContext } from "./platform_context.ts";
import { type FieldReader, readSeenValues } from "@/server/forms/posted_form.ts";
import { type ReplacedValue, saveForm } from "@/server/forms/save_form.ts";
import { SeenField } from "@/server/forms/SeenField.tsx";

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
  return { courses, otherCohorts: await listOtherCohorts(ctx, cohortId, await listCohorts(db)) };
}

/** Returns the cohorts to which the current user may move a cohort's courses. */
async function listOtherCohorts(
  ctx: LtiContext,
  cohortId: string,
  cohorts: readonly StoredCohort[],
): Promise<StoredCohort[]> {
  const manageableCohorts = ctx.state.learner!.role === "owner"
    ? cohorts
    : await filterCohortsOfInstructor(ctx.state.services.db, cohorts, actorIdOf(ctx));
  return manageableCohorts.filter(({ id, archived_at }) => id !== cohortId && archived_at === null);
}

/** Lets the cohort's courses open another cohort instead. Returns the path of its page. */
export async function moveCoursesToOtherCohort(
  ctx: LtiContext,
  cohortId: string,
  readField: FieldReader,
): Promise<string> {
  const { db } = ctx.state.services;
  const newCohortId = readField("cohort");
  const cohorts = await listCohorts(db);
  const seenIds = Object.keys(readSeenValues(readField));
  const allowedCohorts = await listOtherCohorts(ctx, cohortId, cohorts);
  if (!allowedCohorts.some(({ id }) => id === newCohortId)) {
    throw new HttpError(409, "Choose a class that you are an instructor of.");
  }
  await saveForm(db, {
    readField,
    pageUrl: `/teach/cohorts/${cohortId}/settings`,
    async list(transaction) {
      const courses = await listCourses(transaction, cohortId);
      const knownIds = [...courses, ...await listCourses(transaction, newCohortId)].map(({ id }) =>
        id
      );
      const isGone = seenIds.some((id) => !knownIds.includes(id));
      if (isGone) throw new HttpError(409, MOVED_AWAY_MESSAGE);
      return courses.map(({ id, title }): ReplacedValue => ({
        name: id,
        label: `The class that ${title} opens`,
        stored: cohortId,
        typed: newCohortId,
        describe: (value) => cohorts.find(({ id }) => id === value)!.name,
      }));
    },
    async save(transaction, moved) {
      if (Object.keys(moved).length === 0) return;
      await transaction.updateTable("courses").where("cohort_id", "=", cohortId)
        .set({ cohort_id: newCohortId, linked_at: new Date().toISOString() })
        .set({ hold: null, active_at: null, notices: null }).execute();
      const entry = {
        actorId: actorIdOf(ctx),
        action: "cohort.course",
        subject: cohortId,
      } as const;
      await recordAudit(transaction, { ...entry, detail: { from: cohortId, to: newCohortId } });
    },
  });
  return `/teach/cohorts/${newCohortId}`;
}

const MOVED_AWAY_MESSAGE = "Nothing was changed: the course opens another class by now. " +
  "To move it from there, open that class's settings.";

/** Saves the settings of a course's gradebook. */
export async function changeCourseGradebook(
  ctx: LtiContext,
  cohortId: string,
  readField: FieldReader,
): Promise<void> {
  const { db } = ctx.state.services;
  const course = await loadCourse(db, cohortId, readField("course"));
  await saveForm(db, {
    readField,
    pageUrl: `/teach/cohorts/${cohortId}/settings`,
    savesEditsOnly: true,
    async list(transaction) {
      const stored = (await listCourses(transaction, cohortId)).find(({ id }) => id === course.id);
      return listGradebookSettings(stored ?? course).map(({ name, label, isOn }) => ({
        name,
        label,
        stored: toSwitchText(isOn),
        typed: toSwitchText(readField(name) !== ""),
      }));
    },
    async save(transaction, { columns, zeros }) {
      const [makesColumns, sendsZeros] = [columns, zeros].map((each) =>
        each === toSwitchText(true)
      );
      const settings = { makes_columns: Number(makesColumns), sends_zeros: Number(sendsZeros) };
      await touchCourse(transaction, course.id, settings);
      const entry = {
        actorId: actorIdOf(ctx),
        action: "cohort.change",
        subject: cohortId,
      } as const;
      const detail = { course: course.title, makesColumns, sendsZeros };
      await recordAudit(transaction, { ...entry, detail });
    },
  });
}

function toSwitchText(isOn: boolean): string {
  return isOn ? "On" : "Off";
}

/** @throws HttpError 409 unless the course opens the cohort. */
export async function loadCourse(
  db: Database,
  cohortId: string,
  courseId: string,
): Promise<CohortCourse> {
  const course = (await listCourses(db, cohortId)).find(({ id }) => id === courseId);
  if (course !== undefined) return course;
  throw new HttpError(409, "This course no longer opens this class. Reload the page.");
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
          <SeenField
            values={Object.fromEntries(courses.map((each) => [each.id, each.cohort_id]))}
          />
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

function listGradebookSettings(course: CohortCourse) {
  return [
    {
      name: "columns",
      isOn: course.makes_columns === 1,
      label: "Add a column for an exercise without a link",
      hint: "It appears with the first score, and counts in the course total. A later link would " +
        "count the exercise twice, so the course’s first link to an exercise turns this off.",
    },
    {
      name: "zeros",
      isOn: course.sends_zeros === 1,
      label: "Send 0 for missing work once it is due",
      hint:
        "Only for students who have opened Truthlab. The 0 is removed if the work is no longer due." +
        (course.product === "moodle"
          ? ""
          : " A 0 can overwrite “Excused”, so you confirm zeros under “Grades”."),
    },
  ];
}

function GradebookForm({ course }: { course: CohortCourse }) {
  const settings = listGradebookSettings(course);
  const seen = Object.fromEntries(settings.map(({ name, isOn }) => [name, toSwitchText(isOn)]));
  return (
    <form method="post" class="mt-6">
      <SeenField values={seen} />
      <input type="hidden" name="course" value={course.id} />
      <KeepEdits name={course.id} />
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
