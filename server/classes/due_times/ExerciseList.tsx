import { useContext } from "preact/hooks";
import { isCoreExercise, PLACES, rankInCourse } from "@/content/places.ts";
import { createListUrl } from "@/server/http/list_url.ts";
import { TextField } from "@/components/Field.tsx";
import ExercisePresets from "@/islands/ExercisePresets.tsx";
import { describeMinutes, describeWorkload } from "@/lib/describe_minutes.ts";
import { CORE_ID } from "@/lib/path.ts";
import type { ExerciseEntry } from "@/server/exercises/exercises.ts";
import { columnTitleOf } from "@/server/exercises/gradebook_columns.ts";
import { CohortVisit } from "../CohortHeader.tsx";
import type { StoredCohort } from "../cohorts.ts";
import {
  SectionNames,
  SectionTimeFields,
  type TimedSection,
} from "../sections/SectionTimeFields.tsx";
import {
  describeSectionTimes,
  type ExerciseTimes,
  formatExerciseTimes,
  UNUSED_EXERCISE_TIMES,
} from "./exercise_times.ts";
import type { Schedule } from "./schedule.ts";
import { describeDueTimes, listSharedDueTimes } from "./shared_due_times.ts";
import { describeHelpCount } from "@/lib/matrix_view.ts";
import { giveWay } from "@/server/give_way.ts";

interface ExerciseListProps {
  readonly cohort: StoredCohort;
  /** All exercises of the site. */
  readonly exercises: readonly ExerciseEntry[];
  readonly storedTimes: ReadonlyMap<string, ExerciseTimes>;
  readonly sections: readonly TimedSection[];
  readonly groups: ReadonlyMap<string, ExerciseGroup>;
  readonly progress: Readonly<Record<string, { readonly passed: number; readonly stuck: number }>>;
  /** Times to show instead of the stored ones, by slug. */
  readonly unsavedTimes?: ReadonlyMap<string, ExerciseTimes>;
}

interface Row extends ExerciseEntry {
  readonly isInCore: boolean;
  /** Where the course has it. Undefined for a site's own exercises. */
  readonly trackTitle: string | undefined;
  /** Undefined if the cohort does not use the exercise. */
  readonly stored: ExerciseTimes | undefined;
  readonly times: ExerciseTimes;
  readonly url: string;
  readonly progressText: string;
  readonly extendedTimes: ExerciseGroup["extendedTimes"];
}

interface ExerciseGroup {
  /** Number of members who are not excused. */
  readonly total: number;
  /** The times that apply, if extensions have moved them for most of a cohort or section. */
  readonly extendedTimes: readonly string[];
}

/** Summarizes the members' excuses and extensions in advance, since rendering cannot give way. */
export async function summarizeGroups(
  schedule: Schedule,
  members: readonly { readonly id: string }[],
): Promise<Map<string, ExerciseGroup>> {
  const groups = new Map<string, ExerciseGroup>();
  for (const { slug } of schedule.exercises) {
    await giveWay();
    const total = members.filter(({ id }) => !schedule.isExcused(id, slug)).length;
    const isExtended = listSharedDueTimes(schedule, slug).some(({ dueAt, sections }) =>
      sections.some((section) => dueAt !== schedule.sectionDueTime(section, slug))
    );
    groups.set(slug, { total, extendedTimes: isExtended ? describeDueTimes(schedule, slug) : [] });
  }
  return groups;
}

/** Lists the exercises of a cohort, for staff who may not change them. */
export function ExerciseList(props: ExerciseListProps) {
  const rows = listRows(props).filter(({ stored }) => stored !== undefined);
  return (
    <>
      <p class="mt-8 text-xl font-semibold tracking-tight">{describeWorkload(rows)}</p>
      <ul class="mt-3 border-t-2 border-ink">
        {rows.map((row) => (
          <li key={row.slug} id={row.slug} class={`${ROW_CLASS} lg:grid-cols-[1fr_auto]`}>
            <Description row={row} />
            <p class="text-[0.9375rem] text-muted">
              {`Opens: ${row.times.opens.replace("T", " ") || "immediately"}. `}
              {`Due: ${row.times.due.replace("T", " ") || "never"}.`}
              {describeSectionTimes(row.times).map((text) => (
                <span key={text} class="block [overflow-wrap:anywhere]">{text}</span>
              ))}
            </p>
          </li>
        ))}
      </ul>
    </>
  );
}

/** Form fields that choose a cohort's exercises and their times. Unused exercises are folded. */
export function ExerciseFields(props: ExerciseListProps & { readonly formId: string }) {
  const rows = listRows(props);
  const usedRows = rows.filter(({ stored, times }) => stored !== undefined || !times.isRemoved);
  const otherRows = rows.filter((row) => !usedRows.includes(row));
  const presetExercises = rows.map(({ slug, minutes, isInCore, trackTitle, times }) => (
    { slug, minutes, isInCore, trackTitle, isTicked: !times.isRemoved }
  ));
  return (
    // The margin keeps a field with the focus clear of the button that sticks to the window's edge.
    <div class="[&:not(:has(#opening-times:checked))_.opening-time]:hidden [&_*]:scroll-mb-24">
      <SectionNames sections={props.sections} />
      <ExercisePresets formId={props.formId} exercises={presetExercises} />
      <label class="touch mt-2 inline-flex items-center gap-2 text-sm text-muted">
        <input
          type="checkbox"
          id="opening-times"
          checked={rows.some(({ times }) => times.opens !== "")}
        />
        Show opening times
      </label>
      <ul class="mt-2 border-t-2 border-ink">
        {usedRows.map((row) => <RowFields key={row.slug} row={row} sections={props.sections} />)}
      </ul>
      {otherRows.length > 0 && (
        <details open={usedRows.length === 0}>
          <summary class="border-b border-line py-4 font-medium text-accent">
            {`More to choose from: ${describeWorkload(otherRows)}`}
          </summary>
          <ul>
            {otherRows.map((row) => (
              <RowFields key={row.slug} row={row} sections={props.sections} />
            ))}
          </ul>
        </details>
      )}
    </div>
  );
}

/** Returns the exercises by due time, and otherwise in the order of the course. */
function listRows(props: ExerciseListProps): Row[] {
  const { cohort, exercises, storedTimes, groups, progress, unsavedTimes } = props;
  const rows = exercises.map((exercise): Row => {
    const { slug } = exercise;
    const place = PLACES.get(`exercise/${slug}`);
    const stored = storedTimes.get(slug);
    const { total = 0, extendedTimes = [] } = groups.get(slug) ?? {};
    const { passed = 0, stuck = 0 } = progress[slug] ?? {};
    return {
      ...exercise,
      isInCore: isCoreExercise(exercise),
      trackTitle: place?.isOptional && place.track === CORE_ID
        ? "Optional practice"
        : place?.trackTitle,
      stored,
      times: unsavedTimes?.get(slug) ?? stored ?? UNUSED_EXERCISE_TIMES,
      url: `/teach/cohorts/${cohort.id}/exercises/${slug}`,
      extendedTimes,
      progressText: stored === undefined || total === 0
        ? ""
        : `${passed} of ${total} passed${stuck > 0 ? `, ${describeHelpCount(stuck)}` : ""}`,
    };
  });
  const dueTimeOf = ({ stored }: Row) => stored?.due || "never";
  const rankOf = ({ slug }: Row): number => rankInCourse(`exercise/${slug}`);
  return rows.toSorted((one, other) =>
    dueTimeOf(one).localeCompare(dueTimeOf(other)) || rankOf(one) - rankOf(other)
  );
}

const ROW_CLASS = "grid gap-x-3 gap-y-2 border-b border-line py-3";

function RowFields({ row, sections }: { row: Row; sections: readonly TimedSection[] }) {
  const { slug, title, stored, times: { opens, due, error, isRemoved } } = row;
  return (
    <li id={slug} class={`${ROW_CLASS} grid-cols-[auto_1fr] lg:grid-cols-[auto_1fr_auto]`}>
      <input
        type="checkbox"
        name={`use-${slug}`}
        aria-label={`Use ${title}`}
        checked={!isRemoved}
        class="peer mt-1 h-5 w-5"
      />
      <Description row={row} />
      <fieldset class="col-start-2 hidden min-w-0 flex-wrap items-start gap-3 peer-checked:flex lg:col-start-3">
        <legend class="sr-only">{title}</legend>
        <input type="hidden" name={`shown-${slug}`} value={stored && formatExerciseTimes(stored)} />
        <div class={row.isPrivate ? "w-56" : "opening-time w-56"}>
          <TextField label="Opens" name={`opens-${slug}`} type="datetime-local" value={opens} />
        </div>
        <div class="w-56">
          <TextField
            label="Due"
            name={`due-${slug}`}
            type="datetime-local"
            value={due}
            error={error}
          />
        </div>
      </fieldset>
      <SectionTimeFields sections={sections} slug={slug} title={title} times={row.times} />
    </li>
  );
}

function Description({ row }: { row: Row }) {
  const { slug, title, summary, minutes, unit, trackTitle, stored, url, progressText } = row;
  const { section } = useContext(CohortVisit);
  const href = stored === undefined ? `/exercises/${slug}` : createListUrl(url, { section });
  const column = columnTitleOf(row) === title ? "" : `“${columnTitleOf(row)}” in gradebooks`;
  const duration = minutes === 0 ? "" : describeMinutes(minutes);
  const privacy = row.isPrivate ? "Private until it opens" : "";
  const facts = [trackTitle ?? unit, duration, privacy, column, progressText];
  return (
    <div class="min-w-0">
      <div class="flex flex-wrap items-baseline gap-x-3">
        <h2 class="text-lg font-semibold tracking-tight">
          <a href={href} class="hover:text-accent">
            {title}
          </a>
        </h2>
        <p class="text-sm text-muted">{facts.filter((fact) => fact !== "").join(" · ")}</p>
      </div>
      <p class="max-w-[80ch] text-[0.9375rem] text-muted">{summary}</p>
      {row.extendedTimes.length > 0 && (
        <p class="break-words text-[0.9375rem] font-medium">
          {`With extensions, due ${row.extendedTimes.join("; ")}.`}
        </p>
      )}
    </div>
  );
}
