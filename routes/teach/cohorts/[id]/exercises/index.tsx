import { type Context, page } from "fresh";
import { Alert, FormError } from "@/components/Alert.tsx";
import { Button } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import { CohortHeader } from "@/server/classes/CohortHeader.tsx";
import type { StoredCohort } from "@/server/classes/cohorts.ts";
import { countMembersByProgress } from "@/server/classes/grades/matrix.ts";
import OtherTimeZone from "@/islands/OtherTimeZone.tsx";
import SectionTimes from "@/islands/SectionTimes.tsx";
import WeeklyTimes from "@/islands/WeeklyTimes.tsx";
import { listExercisesWithStandIns, loadCohort } from "@/server/classes/load_cohort.ts";
import { listVisibleCohorts } from "@/server/classes/cohort_staff.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { CopyTimesForm, readCopiedTimes } from "@/server/classes/due_times/CopyTimesForm.tsx";
import {
  ExerciseFields,
  ExerciseList,
  summarizeGroups,
} from "@/server/classes/due_times/ExerciseList.tsx";
import { readStoredTimes, toSeenTimes } from "@/server/classes/due_times/exercise_times.ts";
import { ConfirmLoweredScores } from "@/server/classes/grades/LoweredScores.tsx";
import {
  saveExercisesForm,
  type UnsavedExercises,
} from "@/server/classes/due_times/save_exercises_form.ts";
import { readSchedule } from "@/server/classes/due_times/schedule.ts";
import { listMembers } from "@/server/classes/roster/members.ts";
import { listSections } from "@/server/classes/sections/sections.ts";
import { listTimedSections } from "@/server/classes/sections/SectionTimeFields.tsx";
import { WorkLinks } from "@/server/classes/WorkLinks.tsx";
import { SeenField } from "@/server/forms/SeenField.tsx";
import { toFieldReader } from "@/server/forms/posted_form.ts";
import { readForm } from "@/server/http/read_body.ts";

/** Room for a due time of every section in every exercise, with the longest names. */
const FORM_BYTES_MAX = 4 * 1024 * 1024;

export const handler = define.handlers({
  async GET(ctx) {
    const { searchParams } = ctx.url;
    const isSaved = searchParams.has("saved");
    const data = await loadExercisesPage(ctx, await loadCohort(ctx), { isSaved });
    const sources = [data.cohort, ...data.cohorts];
    const unsavedTimes = await readCopiedTimes(ctx.state.services.db, sources, searchParams, {
      slugs: data.exercises.map(({ slug }) => slug),
      sectionNames: data.sections.map(({ name }) => name),
    });
    return page(unsavedTimes ? await loadExercisesPage(ctx, data.cohort, { unsavedTimes }) : data);
  },

  /** Saves which exercises the cohort uses, and their times, or nothing if some are invalid. */
  async POST(ctx) {
    const cohort = await loadCohort(ctx);
    const readField = toFieldReader(await readForm(ctx.req, FORM_BYTES_MAX));
    const unsaved = await saveExercisesForm(ctx, cohort.id, readField);
    if (unsaved !== undefined) {
      const status = unsaved.isRefused ? 422 : 200;
      return page(await loadExercisesPage(ctx, cohort, unsaved), { status });
    }
    return ctx.redirect(`/teach/cohorts/${cohort.id}/exercises?saved`, 303);
  },
});

/**
 * Result of the last request, and times that are not saved yet. The page shows them together with
 * the stored exercises.
 */
interface PageState extends Partial<UnsavedExercises> {
  readonly isSaved?: boolean;
}

async function loadExercisesPage(ctx: Context<State>, cohort: StoredCohort, shown: PageState) {
  const { db } = ctx.state.services;
  const storedTimes = await readStoredTimes(db, cohort);
  const exercises = await listExercisesWithStandIns(ctx, cohort.id);
  const cohorts = (await listVisibleCohorts(ctx)).filter(({ id }) => id !== cohort.id);
  const progress = Object.fromEntries(await countMembersByProgress(db, cohort.id));
  const allTimes = [...storedTimes.values(), ...shown.unsavedTimes?.values() ?? []];
  return {
    cohort,
    cohorts,
    exercises,
    storedTimes,
    progress,
    sections: listTimedSections(await listSections(db, cohort.id), allTimes),
    groups: await summarizeGroups(
      await readSchedule(db, cohort.id),
      await listMembers(db, cohort.id),
    ),
    seen: toSeenTimes(storedTimes),
    ...shown,
  };
}

/** HTML id of the form with the times of all exercises. */
const FORM_ID = "times";

export default define.page<typeof handler>(({ data, state }) => {
  const { cohort, exercises, cohorts } = data;
  const { isSaved, unsavedTimes, isRefused, lowered } = data;
  const sections = data.sections.map(({ name }) => name);
  const hasSections = sections.length > 0;
  const mayChange = state.isInstructor;
  return (
    <Page title={`Exercises: ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        currentTab="/exercises"
        role={state.learner!.role}
      />
      <WorkLinks cohortId={cohort.id} isInstructor={mayChange} />
      <p class="mt-3 text-sm text-muted">
        Public files and hints solve many exercises, even before they open. See “What gives an
        exercise away” in <code>docs/teaching.md</code>.
      </p>
      {isSaved && <p role="status" class="mt-6 font-medium text-good">Saved.</p>}
      {isRefused && (
        <FormError class="mt-6">
          Nothing was saved yet: some times are wrong. Correct them below and save again.
          {exercises.map(({ slug, title }) => {
            const { error, sectionErrors } = unsavedTimes?.get(slug) ?? {};
            const text = error ?? sectionErrors?.values().next().value;
            return text && (
              <p key={slug} class="mt-1 font-normal">
                <a href={`#${slug}`} class="underline">{title}</a>: {text}
              </p>
            );
          })}
        </FormError>
      )}
      {unsavedTimes !== undefined && !isRefused && lowered === undefined && (
        <Alert class="mt-6 font-medium text-warn">
          These times are not saved yet. Look through them, then save all.
        </Alert>
      )}
      <TimeZoneNote cohort={cohort} mayChange={mayChange} hasSections={hasSections} />
      {mayChange
        ? (
          <>
            <div class="mt-4 grid items-start gap-3 lg:grid-cols-2">
              <WeeklyTimes formId={FORM_ID} />
              <CopyTimesForm cohort={cohort} others={cohorts} />
              {hasSections && <SectionTimes formId={FORM_ID} sections={sections} />}
            </div>
            <form method="post" enctype="multipart/form-data" id={FORM_ID} class="mt-6">
              <SeenField values={data.seen} />
              {lowered !== undefined && (
                <ConfirmLoweredScores
                  scores={lowered}
                  titles={new Map(exercises.map(({ slug, title }) => [slug, title]))}
                  cancelUrl={`/teach/cohorts/${cohort.id}/exercises`}
                />
              )}
              <ExerciseFields {...data} formId={FORM_ID} />
              <div class="sticky bottom-0 border-b border-line bg-paper py-4">
                <Button>Save all</Button>
              </div>
            </form>
          </>
        )
        : <ExerciseList {...data} />}
    </Page>
  );
});

function TimeZoneNote({ cohort, mayChange, hasSections }: {
  cohort: StoredCohort;
  mayChange: boolean;
  hasSections: boolean;
}) {
  return (
    <>
      <p class="mt-6 text-[0.9375rem] text-muted">
        {`All times are in ${cohort.time_zone}. An exercise without an opening time is open now. ` +
          "Without a due time, nothing is late."}
        {hasSections &&
          " Sections follow the class's due time unless you give them their own."}
      </p>
      <OtherTimeZone
        timeZone={cohort.time_zone}
        settingsUrl={mayChange ? `/teach/cohorts/${cohort.id}/settings` : undefined}
      />
    </>
  );
}
