import { HttpError, page } from "fresh";
import type { ComponentChildren } from "preact";
import { BarTable } from "@/components/BarTable.tsx";
import { CohortHeader } from "@/components/CohortHeader.tsx";
import { FailureTable } from "@/components/FailureTable.tsx";
import { Page } from "@/components/Page.tsx";
import {
  countFailuresByDay,
  countFailuresByPeriod,
  countLearnersByAttempts,
  countLearnersByTime,
  type DailyFailures,
  type ExerciseStanding,
  listExerciseStandings,
} from "@/server/classes/grades/exercise_stats.ts";
import { listCohortExerciseEntries, loadCohort } from "@/server/classes/load_cohort.ts";
import { listClassMistakes } from "@/server/classes/mistakes/class_mistakes.ts";
import { MistakeList } from "@/server/classes/mistakes/MistakeList.tsx";
import { HELP_RULE_TEXT } from "@/server/classes/needs_help/help_rule.ts";
import { listLearnersNeedingHelp } from "@/server/classes/needs_help/list_learners_needing_help.ts";
import { NeedsHelpList } from "@/server/classes/needs_help/NeedsHelpList.tsx";
import { define } from "@/server/site/define.ts";
import { listClassFindings } from "@/server/submissions/deep_checks/class_findings.ts";
import { ClassFindingList } from "@/server/submissions/deep_checks/ClassFindingList.tsx";

const HELP_SHOWN_MAX = 30;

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
    const [standings, mistakes, help, failures, findings] = await Promise.all([
      listExerciseStandings(db, cohort.id, slug),
      listClassMistakes(db, cohort.id, { slugs: [slug] }),
      listLearnersNeedingHelp(db, cohort.id, { exercises: [exercise], limit: HELP_SHOWN_MAX }),
      countFailuresByDay(db, cohort.id, slug),
      listClassFindings(db, cohort.id, slug),
    ]);
    return page({ cohort, exercise, standings, mistakes, help, failures, findings });
  },
});

export default define.page<typeof handler>(({ data, state }) => {
  const { cohort, exercise, standings, mistakes, help, failures, findings } = data;
  const passedCount = standings.filter(({ state }) => state === "passed").length;
  const listProps = { cohortId: cohort.id, mayWrite: state.isInstructor };
  return (
    <Page title={`${exercise.title}: ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        title={exercise.title}
        currentTab="/exercises"
        role={state.learner!.role}
        otherInstructorNames={state.otherInstructorNames}
      />
      <Figures
        figures={[
          ["Passed", passedCount],
          ["Not passed yet", standings.length - passedCount],
          ["Not begun", Number(cohort.members) - standings.length],
        ]}
      />
      <div class="mt-10 grid items-start gap-x-16 gap-y-12 lg:grid-cols-[minmax(0,2fr)_minmax(0,1fr)]">
        <Section title="Mistakes">
          <MistakeList mistakes={mistakes} {...listProps} />
          <p class="mt-3 max-w-[70ch] text-sm text-muted">
            A learner who has not passed is listed once, if their latest graded program fails.
            “Fails like” compares it with programs that have one known mistake. Its own mistake may
            be a different one.
          </p>
        </Section>
        <Section title="Needs help">
          <NeedsHelpList help={help} slug={exercise.slug} {...listProps} />
          <p class="mt-3 max-w-[70ch] text-sm text-muted">{HELP_RULE_TEXT}</p>
        </Section>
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

function Figures({ figures }: { figures: readonly (readonly [string, number])[] }) {
  return (
    <dl class="mt-8 flex flex-wrap gap-x-12 gap-y-4">
      {figures.map(([name, value]) => (
        <div key={name} class="flex flex-col-reverse">
          <dt class="text-[0.9375rem] text-muted">{name}</dt>
          <dd class="text-3xl font-semibold tabular-nums tracking-tight">
            {value.toLocaleString("en")}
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
