import type { ComponentChildren } from "preact";
import { Button, ButtonLink } from "@/components/Button.tsx";
import { Chevron } from "@/components/Chevron.tsx";
import { SelectField } from "@/components/Field.tsx";
import { matrixUrl } from "@/lib/matrix_view.ts";
import { abridgeNames } from "@/server/people/abridge_names.ts";
import { readSchedule } from "../due_times/schedule.ts";
import {
  type CohortContext,
  type CohortExerciseEntry,
  listCohortExerciseEntries,
  loadCohort,
} from "../load_cohort.ts";
import { findIdentifier, type Person } from "../roster/list_people.ts";
import { readSectionFilter, SectionField } from "../sections/SectionField.tsx";
import {
  type ExportObstacle,
  listExportObstacles,
  listIdentityObstacles,
} from "./export_obstacles.ts";
import { chooseMoodleIdentifier } from "./gradebook_csv.ts";
import { listDueExercises } from "./list_due_exercises.ts";
import { listExportedPeople } from "./list_exported_people.ts";
import { DUE_EXERCISES, EXERCISES_WITH_DUE_TIME } from "./load_export_scope.ts";
import { giveWay } from "@/server/give_way.ts";

/** The notes cover the whole cohort, since each form can choose any section. */
export async function readDownloads(ctx: CohortContext) {
  const { db } = ctx.state.services;
  const cohort = await loadCohort(ctx);
  const people = await listExportedPeople(db, cohort.id);
  const exercises = await listCohortExerciseEntries(ctx, cohort.id);
  const schedule = await readSchedule(db, cohort.id);
  const excuses: { title: string; people: typeof people }[] = [];
  for (const { slug, title } of exercises) {
    await giveWay();
    const excused = people.filter((each) =>
      schedule.isExcused(each.member?.id ?? each.entryId!, slug)
    );
    if (excused.length > 0) excuses.push({ title, people: excused });
  }
  const obstacles = await listExportObstacles(db, { cohort, people, exercises });
  const hasOpenClaims = obstacles.some(({ kind }) => kind === "open claims");
  return {
    cohort,
    exercises,
    dueExercises: await listDueExercises(db, { cohort, people, schedule }, exercises),
    obstacles: [
      ...obstacles,
      // Settling the claims usually settles who is who.
      ...hasOpenClaims ? [] : listIdentityObstacles(cohort.id, people),
    ],
    hasOpenClaims,
    sectionFilter: await readSectionFilter(db, cohort.id, ctx.url.searchParams),
    excuses,
    moodle: chooseMoodleIdentifier(people),
    nameOnlyCount: people.filter(({ email, studentNumber }) => !email && !studentNumber).length,
    erasedNames: people.filter(({ hasErasedScores }) => hasErasedScores).map(({ name }) => name),
  };
}

/** The forms that download a cohort's grades, checkoffs, programs and archive. */
export function Downloads(data: Awaited<ReturnType<typeof readDownloads>>) {
  const { cohort, exercises, hasOpenClaims } = data;
  const hasDueTimes = exercises.some(({ due_at }) => due_at !== null);
  const cohortPath = `/teach/cohorts/${cohort.id}`;
  const renderFields = (isForGradebook: boolean) => (
    <div class="flex basis-full flex-wrap gap-3">
      <SelectField label="Exercise" name="exercise">
        {isForGradebook && <option value={DUE_EXERCISES}>All that are due</option>}
        {isForGradebook && hasDueTimes && (
          <option value={EXERCISES_WITH_DUE_TIME}>All with a due time</option>
        )}
        <option value="">All</option>
        {exercises.map(({ slug, title }) => <option key={slug} value={slug}>{title}</option>)}
      </SelectField>
      <SectionField {...data.sectionFilter} />
    </div>
  );
  return (
    <>
      <section class="mt-6 grid items-start gap-x-12 lg:grid-cols-2 lg:grid-rows-[auto_1fr]">
        <h2 class="text-2xl font-semibold tracking-tight">Grades for a gradebook</h2>
        <div class="min-w-0 lg:col-start-2 lg:row-span-2 lg:row-start-1">
          <Obstacles obstacles={data.obstacles} />
          {!hasOpenClaims && <GradebookNotes {...data} cohortId={cohort.id} />}
          <ExcusesNote excuses={data.excuses} />
        </div>
        <form action={`${cohortPath}/exports/grades`} class="mt-3 flex min-w-0 flex-wrap gap-3">
          {renderFields(true)}
          <DueExercisesNote exercises={exercises} dueExercises={data.dueExercises} />
          <label class="flex basis-full items-center gap-2 text-[0.9375rem]">
            <input type="checkbox" name="missing" value="0" checked class="h-4 w-4 shrink-0" />
            Missing work counts as 0 once it is due. Otherwise its cell stays empty.
          </label>
          <label class="flex basis-full items-center gap-2 text-[0.9375rem]">
            <input type="checkbox" name="checkoffs" class="h-4 w-4 shrink-0" />
            Include checkoff marks. Each exercise with marks gets a second column: 100, 50, 0 or
            empty.
          </label>
          <Button name="format" value="canvas">Canvas</Button>
          <Button name="format" value="moodle">Moodle</Button>
          <Button kind="secondary" name="format" value="table">Other (CSV)</Button>
          <ImportAdvice />
        </form>
      </section>
      <DetailsSection cohortPath={cohortPath} fields={renderFields(false)} />
      <ArchiveSection cohortPath={cohortPath} />
    </>
  );
}

function Obstacles({ obstacles }: { obstacles: readonly ExportObstacle[] }) {
  if (obstacles.length === 0) return null;
  return (
    <div role="note" class="my-4 break-words rounded-lg bg-warn/10 px-4 py-3 text-[0.9375rem]">
      <p class="font-semibold">Some files have to wait.</p>
      {obstacles.map(({ kind, text, link }) => (
        <p key={kind} class="mt-1">
          {text} {link && <a href={link.href} class="underline underline-offset-4">{link.text}</a>}
        </p>
      ))}
    </div>
  );
}

function DueExercisesNote({ exercises, dueExercises }: {
  exercises: readonly CohortExerciseEntry[];
  dueExercises: readonly CohortExerciseEntry[];
}) {
  const titles = exercises.filter((each) => !dueExercises.includes(each)).map(({ title }) => title);
  if (titles.length === 0) return null;
  return (
    <p class="basis-full text-[0.9375rem] text-muted">
      {dueExercises.length === 0
        ? "No exercise is due for everybody yet, so choose the exercises to export."
        : `Not yet due for everybody: ${abridgeNames(titles)}.`}
    </p>
  );
}

function ImportAdvice() {
  return (
    <details class="group basis-full text-[0.9375rem]">
      <summary class="flex w-fit items-center gap-2 font-semibold">
        Read this before you import
        <Chevron />
      </summary>
      <p class="mt-2">
        <strong>Canvas</strong>{" "}
        does not scale scores: an existing assignment must be worth 100 points. An empty cell clears
        the grade that Canvas has, even “excused”. Such cells occur only if you change the choices
        above.
      </p>
      <p class="mt-2">
        <strong>Moodle</strong>{" "}
        imports only the columns that you map. If Truthlab already sends it the scores, map only the
        “(checkoff)” columns. Map a column to “New grade item” the first time, and to that item from
        then on, or it counts twice. Never map one to a Truthlab activity: later scores would no
        longer show there.
      </p>
    </details>
  );
}

function DetailsSection({ cohortPath, fields }: { cohortPath: string; fields: ComponentChildren }) {
  const path = `${cohortPath}/exports`;
  return (
    <section class="mt-14 max-w-3xl">
      <h2 class="text-2xl font-semibold tracking-tight">Detailed grades, checkoffs and programs</h2>
      <p class="mt-2 text-[0.9375rem] text-muted">
        Grades have one line per member and exercise, with state, score, lateness, attempts and
        times. The ZIP file has a folder for each exercise, with the program that counts for each
        person who is not excused. The audit log records each download.
      </p>
      <form action={`${path}/grades`} class="mt-5 flex flex-wrap items-end gap-3">
        {fields}
        <Button kind="secondary" name="format" value="csv">Grades (CSV)</Button>
        <Button kind="secondary" name="format" value="json">Grades (JSON)</Button>
        <Button kind="secondary" formaction={`${path}/checkoffs`}>Checkoffs (CSV)</Button>
        <Button kind="secondary" formaction={`${path}/programs`}>Programs (ZIP)</Button>
      </form>
    </section>
  );
}

function ExcusesNote({ excuses }: { excuses: readonly { title: string; people: Person[] }[] }) {
  if (excuses.length === 0) return null;
  const describe = (person: Person) =>
    findIdentifier(person) === null ? person.name : `${person.name} (${findIdentifier(person)})`;
  return (
    <div role="note" class="mt-4 break-words rounded-lg bg-warn/10 px-4 py-3 text-[0.9375rem]">
      Canvas imports excuses, but Moodle cannot. Its file gives excused people no grade, which may
      count as 0 there. After the import, mark these grades as &#8220;Excluded&#8221; in Moodle:
      {excuses.map(({ title, people }) => (
        <details key={title} open={people.length <= NAMES_SHOWN_MAX} class="group mt-2">
          <summary class="flex items-center gap-2 font-semibold">
            {`${title}: ${people.length} excused`}
            <Chevron />
          </summary>
          <ul class="notranslate">
            {people.map((person, index) => <li key={index}>{describe(person)}</li>)}
          </ul>
        </details>
      ))}
    </div>
  );
}

function GradebookNotes({ moodle, nameOnlyCount, erasedNames, cohortId }: {
  moodle: ReturnType<typeof chooseMoodleIdentifier>;
  /** Number of people who have neither an e-mail address nor a student number. */
  nameOnlyCount: number;
  erasedNames: readonly string[];
  cohortId: string;
}) {
  const { identifier, peopleWithoutIt } = moodle;
  const peopleLink = <a href={matrixUrl(cohortId)} class="underline underline-offset-4">People</a>;
  const identifierText = identifier === "email" ? "e-mail address" : "student number";
  return (
    <>
      <p class="mt-2 text-[0.9375rem] text-muted">
        One row per student and one column per exercise, with scores from 0 to 100. Canvas finds
        students by student number, login or name, Moodle by {identifierText}.
      </p>
      {peopleWithoutIt.length > 0 && (
        <p class="mt-2 text-[0.9375rem]">
          Moodle&#8217;s file leaves out{" "}
          {peopleWithoutIt.length === 1 ? "1 person" : `${peopleWithoutIt.length} people`} without
          {" "}
          {identifier === "email" ? "an" : "a"} {identifierText}. Add it under {peopleLink}.
        </p>
      )}
      {erasedNames.length > 0 && (
        <p class="mt-2 text-[0.9375rem]">
          The scores of <bdi>{abridgeNames(erasedNames)}</bdi>{" "}
          were erased with their account. These files leave them out, unless they have a manual
          grade or an excuse in every column.
        </p>
      )}
      {nameOnlyCount > 0 && (
        <p class="mt-2 text-[0.9375rem]">
          {`Canvas can find ${
            nameOnlyCount === 1 ? "1 person" : `${nameOnlyCount} people`
          } only by name. `}
          Add a student number or an address under {peopleLink}.
        </p>
      )}
    </>
  );
}

const NAMES_SHOWN_MAX = 10;

function ArchiveSection({ cohortPath }: { cohortPath: string }) {
  return (
    <section class="mt-14 max-w-3xl">
      <h2 class="text-2xl font-semibold tracking-tight">The whole class</h2>
      <p class="mt-2 text-[0.9375rem] text-muted">
        Settings, members, submissions, verdicts, comments, manual grades and checkoffs in one file.
        Another Truthlab site can import it as a new class. It contains addresses, student numbers,
        and the reasons for grades, extensions and excuses, but no passwords and no join code.
      </p>
      <div class="mt-5">
        <ButtonLink href={`${cohortPath}/exports/archive`} kind="secondary">
          Download the archive
        </ButtonLink>
      </div>
    </section>
  );
}
