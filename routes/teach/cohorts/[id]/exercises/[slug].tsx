import { HttpError, page } from "fresh";
import type { ComponentChildren } from "preact";
import { BarTable } from "@/components/BarTable.tsx";
import { Button } from "@/components/Button.tsx";
import { FailureTable } from "@/components/FailureTable.tsx";
import { Page } from "@/components/Page.tsx";
import { type MatrixFilter, matrixUrl } from "@/lib/matrix_view.ts";
import { CohortHeader } from "@/server/classes/CohortHeader.tsx";
import { readSchedule } from "@/server/classes/due_times/schedule.ts";
import { describeDueTimes } from "@/server/classes/due_times/shared_due_times.ts";
import {
  countFailuresByDay,
  countFailuresByPeriod,
  countLearnersByAttempts,
  countLearnersByTime,
  type DailyFailures,
  type ExerciseStanding,
  listExerciseStandings,
} from "@/server/classes/grades/exercise_stats.ts";
import { listUnsubmittedDrafts } from "@/server/classes/grades/unsubmitted_drafts.ts";
import { WORKING_TITLE, WorkingList } from "@/server/classes/grades/WorkingList.tsx";
import { listCohortExerciseEntries, loadCohort } from "@/server/classes/load_cohort.ts";
import { listClassMistakes } from "@/server/classes/mistakes/class_mistakes.ts";
import { type ClassStage, listClassStages } from "@/server/classes/mistakes/class_stages.ts";
import { MistakeList, type MistakeListProps } from "@/server/classes/mistakes/MistakeList.tsx";
import { HELP_RULE_TEXT } from "@/server/classes/needs_help/help_rule.ts";
import { listLearnersNeedingHelp } from "@/server/classes/needs_help/list_learners_needing_help.ts";
import { NeedsHelpList } from "@/server/classes/needs_help/NeedsHelpList.tsx";
import { listMemberIds } from "@/server/classes/roster/list_member_ids.ts";
import { readSectionFilter, SectionField } from "@/server/classes/sections/SectionField.tsx";
import { WorkLinks } from "@/server/classes/WorkLinks.tsx";
import { define } from "@/server/site/define.ts";
import { listClassFindings } from "@/server/submissions/deep_checks/class_findings.ts";
import { ClassFindingList } from "@/server/submissions/deep_checks/ClassFindingList.tsx";

const HELP_SHOWN_MAX = 30;
const NAMES_PER_MISTAKE_MAX = 8;
const NOTE_STYLE = "mt-3 max-w-[70ch] text-sm text-muted";

/** Returns the URL of the list of people, for the page's exercise and section. */
type ListUrl = (filter: Partial<MatrixFilter>) => string;

export const handler = define.handlers({
  async GET(ctx) {
    const { db } = ctx.state.services;
    const cohort = await loadCohort(ctx);
    const { slug } = ctx.params;
    const exercise = (await listCohortExerciseEntries(ctx, cohort.id)).find((each) =>
      each.slug === slug
    );
    if (exercise === undefined) {
      throw new HttpError(404, "This class does not include that exercise.");
    }
    const filter = await readSectionFilter(db, cohort.id, ctx.url.searchParams);
    const { section } = filter;
    const schedule = await readSchedule(db, cohort.id);
    const standings = await listExerciseStandings(db, cohort.id, slug, section);
    const stages = exercise.isMissing
      ? []
      : await listClassStages(db, cohort.id, { slug, section });
    const mistakes = await listClassMistakes(db, cohort.id, {
      slugs: [slug],
      section,
      namesMax: NAMES_PER_MISTAKE_MAX,
    });
    const help = await listLearnersNeedingHelp(db, cohort.id, {
      exercises: [exercise],
      section,
      schedule,
      limit: HELP_SHOWN_MAX,
    });
    const failures = await countFailuresByDay(db, cohort.id, slug, section);
    const findings = await listClassFindings(db, cohort.id, slug);
    const isInSection = (id: string) => section === undefined || schedule.sectionOf(id) === section;
    const people = new Set(schedule.personIds.filter(isInSection));
    const excused = new Set([...people].filter((id) => schedule.isExcused(id, slug)));
    const members = people.intersection(new Set(await listMemberIds(db, cohort.id)));
    const drafts = await listUnsubmittedDrafts(db, cohort.id, { schedule, slugs: [slug], section });
    return page({
      cohort,
      exercise,
      filter,
      standings,
      stages,
      mistakes,
      help,
      failures,
      findings: findings.filter(({ id }) => people.has(id)),
      dueTimes: describeDueTimes(schedule, slug, section),
      drafts,
      notBegun: members.difference(excused).size - standings.length - drafts.length,
      excused: excused.size,
    });
  },
});

export default define.page<typeof handler>(({ data, state }) => {
  const { cohort, exercise, filter, standings, stages, mistakes, help, failures, findings } = data;
  const { section } = filter;
  const listProps = { cohortId: cohort.id };
  const listUrl: ListUrl = (rest) =>
    matrixUrl(cohort.id, { section, exercise: exercise.slug, ...rest });
  return (
    <Page title={`${exercise.title}: ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        title={exercise.title}
        currentTab="/exercises"
        role={state.learner!.role}
      />
      <div class="mt-6 flex flex-wrap items-end justify-between gap-x-12 gap-y-4">
        <Figures {...data} working={data.drafts.length} listUrl={listUrl} />
        {(filter.sections.length > 0 || section !== undefined) && (
          <form class="flex min-w-0 items-end gap-3">
            <SectionField {...filter} />
            <Button kind="secondary">Show</Button>
          </form>
        )}
      </div>
      <ul class="mt-4 break-words text-[0.9375rem] text-muted">
        {data.dueTimes.map((text) => <li key={text}>{`Due ${text}`}</li>)}
        {data.dueTimes.length === 0 && <li>No due time</li>}
      </ul>
      <WorkLinks
        cohortId={cohort.id}
        isInstructor={state.isInstructor}
        exercise={exercise}
      />
      <div class="mt-10 grid grid-cols-1 items-start gap-x-16 gap-y-12 lg:grid-cols-[minmax(0,2fr)_minmax(0,1fr)]">
        <div class="space-y-12">
          <Stages stages={stages} listUrl={listUrl} />
          <Mistakes mistakes={mistakes} {...listProps} />
        </div>
        <div class="space-y-12">
          <Section title="Needs help">
            <NeedsHelpList help={help} slug={exercise.slug} section={section} {...listProps} />
            <p class={NOTE_STYLE}>{HELP_RULE_TEXT}</p>
          </Section>
          {data.drafts.length > 0 && (
            <Section title={WORKING_TITLE}>
              <WorkingList {...data} {...listProps} section={section} namesMax={HELP_SHOWN_MAX} />
            </Section>
          )}
        </div>
      </div>
      {findings.length > 0 && (
        <div id="findings" class="mt-12">
          <Section title="Findings of the deep check">
            <ClassFindingList
              findings={findings}
              regradeUrl={state.isInstructor
                ? `/teach/regrade?cohort=${cohort.id}#findings`
                : undefined}
            />
          </Section>
        </div>
      )}
      <Charts standings={standings} failures={failures} />
    </Page>
  );
});

function Stages({ stages, listUrl }: { stages: readonly ClassStage[]; listUrl: ListUrl }) {
  if (stages.length === 0) return null;
  return (
    <Section title="Stages">
      <BarTable
        caption="Not passed yet, by stage"
        columnTitles={["Stage", "Learners"]}
        bars={stages.map(({ stage, label, learnerIds }) => ({
          label,
          value: learnerIds.length,
          href: listUrl({ stage: String(stage) }),
        }))}
        emptyText="Nobody is at any stage."
      />
      <p class={NOTE_STYLE}>
        A learner who has not passed yet is at the first stage that their latest graded program
        fails. After the last stage, only hidden checks fail. The stage is unknown if, for example,
        a program does not load or has not been run yet.
      </p>
    </Section>
  );
}

function Mistakes({ mistakes, ...listProps }: MistakeListProps) {
  const named = mistakes.filter(({ isSymptom }) => !isSymptom);
  const symptoms = mistakes.filter(({ isSymptom }) => isSymptom);
  return (
    <>
      {(named.length > 0 || symptoms.length === 0) && (
        <Section title="Mistakes">
          <MistakeList mistakes={named} {...listProps} />
          <p class={NOTE_STYLE}>
            “Fails like” compares a learner's latest graded program with programs that have one
            known mistake. It may have further mistakes, or a different one.
          </p>
        </Section>
      )}
      {symptoms.length > 0 && (
        <div id="symptoms">
          <Section title="Cause not identified">
            <p class={NOTE_STYLE}>
              These programs are grouped only by their first failure.
            </p>
            <MistakeList mistakes={symptoms} {...listProps} />
          </Section>
        </div>
      )}
    </>
  );
}

function Charts({ standings, failures }: {
  standings: readonly ExerciseStanding[];
  failures: readonly DailyFailures[];
}) {
  return (
    <details class="mt-12">
      <summary class="w-fit font-medium text-accent hover:underline">
        Charts of attempts, time and failures
      </summary>
      <div class="mt-8 grid gap-x-16 gap-y-14 lg:grid-cols-2">
        <Section title="Attempts to pass">
          <BarTable
            caption="Learners by number of attempts until they passed"
            columnTitles={["Attempts", "Learners"]}
            bars={countLearnersByAttempts(standings)}
            emptyText="Nobody has passed yet."
          />
        </Section>
        <Section title="Time from the first attempt to the pass">
          <BarTable
            caption="Learners by time until they passed"
            columnTitles={["Time", "Learners"]}
            bars={countLearnersByTime(standings)}
            emptyText="Nobody has passed yet."
          />
        </Section>
      </div>
      <div class="mt-14">
        <Section title="Failures by check">
          <FailureTable {...countFailuresByPeriod(failures)} />
        </Section>
      </div>
    </details>
  );
}

function Figures({ standings, working, notBegun, excused, listUrl }: {
  standings: readonly ExerciseStanding[];
  working: number;
  notBegun: number;
  excused: number;
  listUrl: ListUrl;
}) {
  const passed = standings.filter(({ state }) => state === "passed").length;
  const figures = [
    ["Passed", "passed", passed],
    ["Not passed yet", "not passed", standings.length - passed],
    ...working > 0 ? [["Working", "only draft", working] as const] : [],
    ["Not begun", "no draft", notBegun],
    ["Excused", "excused", excused],
  ] as const;
  return (
    <dl class="flex flex-wrap gap-x-5 gap-y-4 sm:gap-x-12">
      {figures.map(([name, progress, value]) => (
        <div key={name} class="flex flex-col-reverse">
          <dt class="text-[0.9375rem] text-muted">{name}</dt>
          <dd class="text-3xl font-semibold tabular-nums tracking-tight">
            <a href={listUrl({ progress })} class="block text-accent hover:underline">
              {value.toLocaleString("en")}
            </a>
          </dd>
        </div>
      ))}
    </dl>
  );
}

function Section({ title, children }: { title: string; children: ComponentChildren }) {
  return (
    <section>
      <h2 class="mb-1 border-b-2 border-ink pb-2 text-xl font-semibold tracking-tight">{title}</h2>
      {children}
    </section>
  );
}
