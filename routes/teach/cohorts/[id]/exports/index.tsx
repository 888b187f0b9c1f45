import { page } from "fresh";
import { Button, ButtonLink } from "@/components/Button.tsx";
import { CohortHeader } from "@/components/CohortHeader.tsx";
import { SelectField } from "@/components/Field.tsx";
import { Page } from "@/components/Page.tsx";
import { findDoubles, listPeople } from "@/server/classes/roster/list_people.ts";
import {
  actorIdOf,
  createFieldReader,
  listCohortExerciseEntries,
  loadCohort,
} from "@/server/classes/load_cohort.ts";
import { define } from "@/server/site/define.ts";
import { listCourses } from "@/server/lti/courses.ts";
import { submitGradebookForm } from "@/server/lti/decisions.ts";
import { loadCourse } from "@/server/lti/CourseSection.tsx";
import { GradebookSection, readGradebook } from "@/server/lti/Gradebook.tsx";
import { markNotificationsRead } from "@/server/notifications/notifications.ts";
import { chooseMoodleIdentifier } from "@/server/classes/grades/gradebook_csv.ts";

export const handler = define.handlers({
  async GET(ctx) {
    const cohort = await loadCohort(ctx);
    const { db } = ctx.state.services;
    const people = await listPeople(db, cohort.id);
    const courses = await listCourses(db, cohort.id);
    await markNotificationsRead(db, actorIdOf(ctx), ctx.url.pathname);
    return page({
      cohort,
      exercises: await listCohortExerciseEntries(ctx, cohort.id),
      moodle: chooseMoodleIdentifier(people),
      nameOnlyCount: people.filter(({ email, studentNumber }) => !email && !studentNumber).length,
      doubleNames: findDoubles(people).map(({ name }) => name),
      gradebooks: await Promise.all(courses.map((course) => readGradebook(db, course))),
      allExercises: await ctx.state.services.grading.exercises(),
    });
  },

  async POST(ctx) {
    const cohort = await loadCohort(ctx);
    const { db } = ctx.state.services;
    const readField = await createFieldReader(ctx.req);
    const course = await loadCourse(db, cohort.id, readField("course"));
    await submitGradebookForm(db, { course, actorId: actorIdOf(ctx), readField });
    return ctx.redirect(`/teach/cohorts/${cohort.id}/exports`, 303);
  },
});

export default define.page<typeof handler>(({ data, state }) => {
  const { cohort, exercises, moodle, nameOnlyCount, doubleNames, gradebooks } = data;
  const titleOf = (slug: string) =>
    data.allExercises.find((each) => each.slug === slug)?.title ?? slug;
  const dueExercises = exercises.filter(({ due_at }) => due_at !== null);
  const cohortPath = `/teach/cohorts/${cohort.id}`;
  const exerciseField = (
    <SelectField label="Exercise" name="exercise">
      <option value="">All</option>
      {exercises.map(({ slug, title }) => <option key={slug} value={slug}>{title}</option>)}
    </SelectField>
  );
  return (
    <Page title={`Exports of ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        title="Exports"
        currentTab="/exports"
        role={state.learner!.role}
        otherInstructorNames={state.otherInstructorNames}
      />
      {gradebooks.map((each) => (
        <GradebookSection key={each.course.id} gradebook={each} titleOf={titleOf} />
      ))}
      <section class="mt-10 max-w-3xl">
        <h2 class="text-2xl font-semibold tracking-tight">Grades for a gradebook</h2>
        <GradebookNotes moodle={moodle} nameOnlyCount={nameOnlyCount} cohortPath={cohortPath} />
        <DoublesWarning names={doubleNames} cohortPath={cohortPath} />
        <form action={`${cohortPath}/exports/grades`} class="mt-5 flex flex-wrap items-end gap-3">
          <SelectField label="Exercise" name="exercise">
            {dueExercises.length > 0 && <option value="with-due-time">All with a due time</option>}
            <option value="">All</option>
            {exercises.map(({ slug, title }) => <option key={slug} value={slug}>{title}</option>)}
          </SelectField>
          <label class="flex basis-full items-center gap-2 text-[0.9375rem]">
            <input type="checkbox" name="missing" value="0" checked class="h-4 w-4" />
            Missing work counts as 0 once it is due. Otherwise its cell stays empty.
          </label>
          <Button name="format" value="canvas">Canvas</Button>
          <Button name="format" value="moodle">Moodle</Button>
          <Button kind="secondary" name="format" value="table">Other (CSV)</Button>
        </form>
      </section>
      <section class="mt-14 max-w-3xl">
        <h2 class="text-2xl font-semibold tracking-tight">Grades with all details</h2>
        <p class="mt-2 text-[0.9375rem] text-muted">
          One line per member and exercise: names, address, student number, state, score, lateness,
          attempts, times, language, and the reason if the grade was set by hand. The audit log
          records each download.
        </p>
        <form action={`${cohortPath}/exports/grades`} class="mt-5 flex flex-wrap items-end gap-3">
          {exerciseField}
          <Button kind="secondary" name="format" value="csv">CSV for spreadsheets</Button>
          <Button kind="secondary" name="format" value="json">JSON</Button>
        </form>
        <ButtonLink href={`${cohortPath}/exports/checkoffs`} kind="secondary" class="mt-5">
          Marks of all checkoffs (CSV)
        </ButtonLink>
      </section>
      <ArchiveSection cohortPath={cohortPath} />
    </Page>
  );
});

function GradebookNotes({ moodle: { identifier, peopleWithoutIt }, nameOnlyCount, cohortPath }: {
  moodle: ReturnType<typeof chooseMoodleIdentifier>;
  /** Number of people who have neither an e-mail address nor a student number. */
  nameOnlyCount: number;
  cohortPath: string;
}) {
  const identifierText = identifier === "email" ? "e-mail address" : "student number";
  return (
    <>
      <p class="mt-2 text-[0.9375rem] text-muted">
        One row per student and one column per exercise, with scores from 0 to 100. Canvas finds
        students by student number, login or name, Moodle by {identifierText}.
      </p>
      <p class="mt-2 text-[0.9375rem]">
        <strong>Canvas</strong>{" "}
        does not scale scores: an assignment that exists already must be worth 100 points. An empty
        cell clears the grade that Canvas has, even &#8220;excused&#8221;, so check its preview.
      </p>
      <p class="mt-2 text-[0.9375rem]">
        <strong>Moodle</strong>{" "}
        imports a column only if you map it to &#8220;New grade item&#8221;. Do not map it to a
        Truthlab activity: later scores would no longer show there.
      </p>
      {peopleWithoutIt.length > 0 && (
        <p class="mt-2 text-[0.9375rem]">
          Moodle&#8217;s file leaves out{" "}
          {peopleWithoutIt.length === 1 ? "1 person" : `${peopleWithoutIt.length} people`} without
          {" "}
          {identifier === "email" ? "an" : "a"} {identifierText}. Add it on the{" "}
          <a href={`${cohortPath}/people`} class="underline underline-offset-4">roster</a>.
        </p>
      )}
      {nameOnlyCount > 0 && (
        <p class="mt-2 text-[0.9375rem]">
          {`Canvas can find ${
            nameOnlyCount === 1 ? "1 person" : `${nameOnlyCount} people`
          } only by name, and may give the scores to a namesake. `}
          Add a student number or an address on the{" "}
          <a href={`${cohortPath}/people`} class="underline underline-offset-4">roster</a>.
        </p>
      )}
    </>
  );
}

const NAMES_SHOWN_MAX = 10;

function DoublesWarning({ names, cohortPath }: { names: readonly string[]; cohortPath: string }) {
  if (names.length === 0) return null;
  const others = names.length > NAMES_SHOWN_MAX ? " and others" : "";
  return (
    <p role="note" class="mt-4 break-words rounded-lg bg-warn/10 px-4 py-3 text-[0.9375rem]">
      An address or student number is listed twice:{" "}
      <bdi>{names.slice(0, NAMES_SHOWN_MAX).join("; ")}</bdi>
      {others}. A gradebook takes only one of the rows, which may be the empty one. First merge or
      correct them on the{" "}
      <a href={`${cohortPath}/people`} class="underline underline-offset-4">roster</a>.
    </p>
  );
}

function ArchiveSection({ cohortPath }: { cohortPath: string }) {
  return (
    <section class="mt-14 max-w-3xl">
      <h2 class="text-2xl font-semibold tracking-tight">The whole class</h2>
      <p class="mt-2 text-[0.9375rem] text-muted">
        Settings, members, submissions, verdicts, comments, manual grades and checkoffs in one file.
        Another Truthlab site can import it as a new class. It contains the addresses on the roster
        and those given when joining, but no passwords and no join code.
      </p>
      <div class="mt-5">
        <ButtonLink href={`${cohortPath}/exports/archive`} kind="secondary">
          Download the archive
        </ButtonLink>
      </div>
    </section>
  );
}
