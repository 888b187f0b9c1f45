import { type Context, page } from "fresh";
import { Button } from "@/components/Button.tsx";
import { CohortHeader } from "@/components/CohortHeader.tsx";
import { TextField } from "@/components/Field.tsx";
import { Page } from "@/components/Page.tsx";
import type { StoredCohort } from "@/server/classes/cohorts.ts";
import { countMembersByProgress } from "@/server/classes/grades/matrix.ts";
import OtherTimeZone from "@/islands/OtherTimeZone.tsx";
import TickAll from "@/islands/TickAll.tsx";
import WeeklyTimes from "@/islands/WeeklyTimes.tsx";
import { toLocalTime } from "@/server/classes/due_times/zoned_time.ts";
import {
  type CohortExerciseEntry,
  createFieldReader,
  listCohortExerciseEntries,
  loadCohort,
} from "@/server/classes/load_cohort.ts";
import { listVisibleCohorts } from "@/server/classes/cohort_staff.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { CopyTimesForm, readCopiedTimes } from "@/server/classes/due_times/CopyTimesForm.tsx";
import {
  type ExerciseTimes,
  formatExerciseTimes,
  formatStoredTimes,
  UNUSED_EXERCISE_TIMES,
} from "@/server/classes/due_times/exercise_times.ts";
import { ConfirmLoweredScores } from "@/server/classes/grades/LoweredScores.tsx";
import {
  saveExercisesForm,
  type UnsavedExercises,
} from "@/server/classes/due_times/save_exercises_form.ts";
import { SeenField } from "@/server/forms/SeenField.tsx";

export const handler = define.handlers({
  async GET(ctx) {
    const { searchParams } = ctx.url;
    const { db, grading } = ctx.state.services;
    const unsavedTimes = await readCopiedTimes(
      db,
      await listVisibleCohorts(ctx),
      searchParams,
      (await grading.exercises()).map(({ slug }) => slug),
    );
    return page(
      await loadExercisesPage(ctx, await loadCohort(ctx), {
        isSaved: searchParams.has("saved"),
        unsavedTimes,
      }),
    );
  },

  /** Saves which exercises the cohort uses, and their times, or nothing if some are invalid. */
  async POST(ctx) {
    const cohort = await loadCohort(ctx);
    const unsaved = await saveExercisesForm(ctx, cohort.id, await createFieldReader(ctx.req));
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

/** An exercise of the site, with its times in the cohort. */
interface ListedExercise {
  readonly slug: string;
  readonly title: string;
  /** The exercise's times in the cohort; undefined if the cohort does not use it. */
  readonly entry: CohortExerciseEntry | undefined;
}

async function loadExercisesPage(ctx: Context<State>, cohort: StoredCohort, shown: PageState) {
  const { db, grading } = ctx.state.services;
  const cohortExercises = await listCohortExerciseEntries(ctx, cohort.id);
  const exercises = (await grading.exercises()).map(({ slug, title }): ListedExercise => ({
    slug,
    title,
    entry: cohortExercises.find((exercise) => exercise.slug === slug),
  }));
  const cohorts = (await listVisibleCohorts(ctx)).filter(({ id }) => id !== cohort.id);
  const progress = Object.fromEntries(await countMembersByProgress(db, cohort.id));
  const seen = formatStoredTimes(cohortExercises, cohort.time_zone);
  return { cohort, exercises, progress, cohorts, seen, ...shown };
}

/** HTML id of the form with the times of all exercises. */
const FORM_ID = "times";

export default define.page<typeof handler>(({ data, state }) => {
  const { cohort, exercises, progress, cohorts } = data;
  const { isSaved, unsavedTimes, isRefused, lowered } = data;
  const mayChange = state.isInstructor;
  const exerciseList = (
    <ul class={`border-t-2 border-ink ${mayChange ? "mt-4" : "mt-8"}`}>
      {exercises.filter(({ entry }) => mayChange || entry !== undefined).map((exercise) => (
        <Exercise
          key={exercise.slug}
          cohort={cohort}
          exercise={exercise}
          mayChange={mayChange}
          progress={progress[exercise.slug]}
          unsavedTimes={unsavedTimes?.get(exercise.slug)}
        />
      ))}
    </ul>
  );
  return (
    <Page title={`Exercises: ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        currentTab="/exercises"
        role={state.learner!.role}
        otherInstructorNames={state.otherInstructorNames}
      />
      {isSaved && <p role="status" class="mt-6 font-medium text-good">Saved.</p>}
      {isRefused && (
        <p role="alert" class="mt-6 font-medium text-bad">
          Nothing was saved yet: some times are wrong. Correct them below and save again.
        </p>
      )}
      {unsavedTimes !== undefined && !isRefused && lowered === undefined && (
        <p role="status" class="mt-6 font-medium text-warn">
          These times are not saved yet. Look through them, then save all.
        </p>
      )}
      <TimeZoneNote cohort={cohort} mayChange={mayChange} />
      {mayChange
        ? (
          <>
            <WeeklyTimes formId={FORM_ID} />
            <CopyTimesForm cohort={cohort} others={cohorts} />
            <form method="post" id={FORM_ID} class="mt-10">
              <SeenField values={data.seen} />
              {lowered !== undefined && (
                <ConfirmLoweredScores
                  scores={lowered}
                  titles={new Map(exercises.map(({ slug, title }) => [slug, title]))}
                  cancelUrl={`/teach/cohorts/${cohort.id}/exercises`}
                />
              )}
              <div class="flex flex-wrap items-center gap-x-4 gap-y-2">
                <p class="text-[0.9375rem] font-semibold">Tick the exercises of your course</p>
                <TickAll />
              </div>
              {exerciseList}
              <div class="sticky bottom-0 border-b border-line bg-paper py-4">
                <Button>Save all</Button>
              </div>
            </form>
          </>
        )
        : exerciseList}
    </Page>
  );
});

function TimeZoneNote({ cohort, mayChange }: { cohort: StoredCohort; mayChange: boolean }) {
  return (
    <>
      <p class="mt-8 max-w-[60ch] font-serif text-lg leading-relaxed text-muted">
        {`All times are in ${cohort.time_zone}. An exercise without an opening time is open now. ` +
          "Without a due time, nothing is late."}
      </p>
      <OtherTimeZone
        timeZone={cohort.time_zone}
        settingsUrl={mayChange ? `/teach/cohorts/${cohort.id}/settings` : undefined}
      />
    </>
  );
}

function Exercise({ cohort, exercise, progress, mayChange, unsavedTimes }: {
  cohort: StoredCohort;
  exercise: ListedExercise;
  progress?: { passed: number; stuck: number; begun: number };
  mayChange: boolean;
  unsavedTimes?: ExerciseTimes;
}) {
  const { slug, title, entry } = exercise;
  const formatLocal = (iso: string | null) =>
    iso === null ? "" : toLocalTime(iso, cohort.time_zone);
  const stored = entry &&
    { opens: formatLocal(entry.opens_at), due: formatLocal(entry.due_at), isRemoved: false };
  const times = unsavedTimes ?? stored ?? UNUSED_EXERCISE_TIMES;
  return (
    <li
      id={slug}
      class={`grid gap-3 border-b border-line py-4 ${
        mayChange ? "grid-cols-[auto_1fr] lg:grid-cols-[auto_1fr_auto]" : "lg:grid-cols-[1fr_auto]"
      }`}
    >
      {mayChange && (
        <input
          type="checkbox"
          name={`use-${slug}`}
          aria-label={`Use ${title}`}
          checked={!times.isRemoved}
          class="peer mt-1 h-5 w-5"
        />
      )}
      <div>
        <h2 class="text-xl font-semibold tracking-tight">
          <a href={`/teach/cohorts/${cohort.id}/exercises/${slug}`} class="hover:text-accent">
            {title}
          </a>
        </h2>
        {entry !== undefined && cohort.members > 0 && (
          <p class="mt-1 text-[0.9375rem] text-muted">
            {`${progress?.passed ?? 0} of ${cohort.members} passed`}
            {(progress?.stuck ?? 0) > 0 && `, ${progress!.stuck} stuck`}
          </p>
        )}
      </div>
      {mayChange
        ? <TimeFields slug={slug} title={title} times={times} stored={stored} />
        : (
          <p class="text-[0.9375rem] text-muted">
            {`Opens: ${times.opens.replace("T", " ") || "immediately"}. `}
            {`Due: ${times.due.replace("T", " ") || "never"}.`}
          </p>
        )}
    </li>
  );
}

/** Fields for the times of an exercise, visible only while the checkbox before them is ticked. */
function TimeFields({ slug, title, times, stored }: {
  slug: string;
  title: string;
  times: ExerciseTimes;
  stored: ExerciseTimes | undefined;
}) {
  const { opens, due, error } = times;
  return (
    <fieldset class="col-start-2 hidden items-start gap-3 peer-checked:grid sm:grid-cols-[13.5rem_13.5rem] lg:col-start-3">
      <legend class="sr-only">{title}</legend>
      <input type="hidden" name={`shown-${slug}`} value={stored && formatExerciseTimes(stored)} />
      <TextField label="Opens" name={`opens-${slug}`} type="datetime-local" value={opens} />
      <TextField label="Due" name={`due-${slug}`} type="datetime-local" value={due} error={error} />
    </fieldset>
  );
}
