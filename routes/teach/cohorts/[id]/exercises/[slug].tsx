import { type Context, HttpError, page } from "fresh";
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
  type FailureGroup,
  listExerciseStandings,
  listFailureGroups,
  listStuckLearners,
  type StuckLearner,
} from "@/server/classes/grades/exercise_stats.ts";
import { describeCounterexampleShape } from "@/server/submissions/grader/counterexample_shape.ts";
import { STUCK_AFTER_SUBMISSIONS } from "@/lib/matrix_view.ts";
import { formatInTimeZone } from "@/server/classes/due_times/zoned_time.ts";
import { listCohortExerciseEntries, loadCohort } from "@/server/classes/load_cohort.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";

const STUCK_LEARNERS_SHOWN_MAX = 30;
const FAILURE_GROUPS_SHOWN_MAX = 20;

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
    const [standings, stuck, failures, groups] = await Promise.all([
      listExerciseStandings(db, cohort.id, slug),
      listStuckLearners(db, cohort.id, slug, STUCK_LEARNERS_SHOWN_MAX),
      countFailuresByDay(db, cohort.id, slug),
      listFailureGroups(db, cohort.id, slug, FAILURE_GROUPS_SHOWN_MAX),
    ]);
    const describedGroups = await Promise.all(
      groups.map((group) => describeFailureGroup(ctx, group)),
    );
    return page({ cohort, exercise, standings, stuck, failures, groups: describedGroups });
  },
});

/** A group of similar failures. `steps` lists the events of one of them, as an example. */
type DescribedGroup = FailureGroup & { readonly steps: string };

async function describeFailureGroup(
  ctx: Context<State>,
  group: FailureGroup,
): Promise<DescribedGroup> {
  const example = await ctx.state.services.grading.submission(group.example);
  const check = example?.verdict?.checks.find(({ name }) => name === group.check);
  const counterexample = check?.counterexample;
  return { ...group, steps: counterexample ? describeCounterexampleShape(counterexample) : "" };
}

export default define.page<typeof handler>(({ data, state }) => {
  const { cohort, exercise, standings, stuck, failures, groups } = data;
  const passedCount = standings.filter(({ state }) => state === "passed").length;
  const stuckCount = standings.filter((each) =>
    each.state !== "passed" && each.failing_run >= STUCK_AFTER_SUBMISSIONS
  ).length;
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
          ["Working on it", standings.length - passedCount - stuckCount],
          ["Stuck", stuckCount],
          ["Not begun", Number(cohort.members) - standings.length],
        ]}
      />
      <div class="mt-12 grid gap-x-16 gap-y-14 lg:grid-cols-2">
        <StatisticsSection title="Attempts to pass">
          <BarTable
            caption="Learners by number of attempts until they passed"
            columnTitles={["Attempts", "Learners"]}
            bars={countLearnersByAttempts(standings)}
            emptyText="Nobody has passed yet."
          />
        </StatisticsSection>
        <StatisticsSection title="Time from the first attempt to the pass">
          <BarTable
            caption="Learners by time until they passed"
            columnTitles={["Time", "Learners"]}
            bars={countLearnersByTime(standings)}
            emptyText="Nobody has passed yet."
          />
        </StatisticsSection>
      </div>
      <div class="mt-14 space-y-14">
        <StatisticsSection title="Failures by check">
          <FailureTable {...countFailuresByPeriod(failures)} />
        </StatisticsSection>
        <StatisticsSection title="Most common failures">
          <FailureGroups groups={groups} />
        </StatisticsSection>
        <StatisticsSection title="Who is stuck">
          <StuckList
            stuck={stuck}
            cohort={cohort}
            stuckCount={stuckCount}
            slug={exercise.slug}
            mayWrite={state.isInstructor}
          />
        </StatisticsSection>
      </div>
    </Page>
  );
});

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

function StatisticsSection({ title, children }: { title: string; children: ComponentChildren }) {
  return (
    <section>
      <h2 class="mb-4 border-b-2 border-ink pb-2 text-xl font-semibold tracking-tight">{title}</h2>
      {children}
    </section>
  );
}

function FailureGroups({ groups }: { groups: readonly DescribedGroup[] }) {
  if (groups.length === 0) return <p class="text-muted">No counterexample yet.</p>;
  return (
    <>
      <p class="mb-4 max-w-[70ch] text-[0.9375rem] text-muted">
        Groups of submissions that fail the same check with the same kind of schedule, and so
        probably have the same mistake. #1 is the first node in the schedule. The examples are
        anonymous.
      </p>
      <ol>
        {groups.map(({ check, shape, steps, submissions, learners, example }) => (
          <li
            key={`${check} ${shape}`}
            class="grid gap-x-6 gap-y-1 border-b border-line py-2.5 sm:grid-cols-[minmax(0,1fr)_auto_auto] sm:items-baseline"
          >
            <span class="min-w-0">
              <span class="break-words font-mono text-[0.8125rem]">{check}</span>
              {steps !== "" && (
                <span class="block break-words text-sm text-muted">{foldRepeats(steps)}</span>
              )}
            </span>
            <span class="text-[0.9375rem] tabular-nums text-muted">
              {`${learners} ${learners === 1 ? "learner" : "learners"}, ${submissions} ${
                submissions === 1 ? "submission" : "submissions"
              }`}
            </span>
            <a
              href={`/teach/show/${example}/${check}`}
              aria-label={`Show one anonymous example that fails ${check}`}
              class="text-[0.9375rem] font-medium text-accent underline decoration-1 underline-offset-4 hover:decoration-2"
            >
              Show one
            </a>
          </li>
        ))}
      </ol>
    </>
  );
}

/** Shortens a list of steps: "a, a, a, b" becomes "a ×3, b". */
function foldRepeats(steps: string): string {
  const foldedSteps: { step: string; times: number }[] = [];
  for (const step of steps.split(", ")) {
    const lastStep = foldedSteps.at(-1);
    if (lastStep?.step === step) lastStep.times++;
    else foldedSteps.push({ step, times: 1 });
  }
  return foldedSteps.map(({ step, times }) => times === 1 ? step : `${step} ×${times}`).join(", ");
}

function StuckList({ stuck, stuckCount, cohort, slug, mayWrite }: {
  stuck: readonly StuckLearner[];
  stuckCount: number;
  cohort: { readonly id: string; readonly time_zone: string };
  slug: string;
  mayWrite: boolean;
}) {
  const cohortPath = `/teach/cohorts/${cohort.id}`;
  return (
    <>
      <p class="mb-4 max-w-[70ch] text-[0.9375rem] text-muted">
        {`Learners who have not passed, and whose last ${STUCK_AFTER_SUBMISSIONS} or more graded submissions failed first at ` +
          "the same check. The time of the last submission shows whether they are still trying."}
      </p>
      {stuck.length === 0 && <p>Nobody.</p>}
      <ol>
        {stuck.map(({ id, name, check, run, lastAt }) => (
          <li
            key={id}
            class="grid gap-x-6 gap-y-1 border-b border-line py-2.5 sm:grid-cols-[14rem_minmax(0,1fr)_auto] sm:items-baseline"
          >
            <a
              href={`${cohortPath}/learners/${encodeURIComponent(id)}?exercise=${slug}`}
              class="font-medium hover:text-accent"
            >
              {name}
            </a>
            <span class="text-[0.9375rem]">
              {`${run} times in a row at `}
              <span class="break-words font-mono text-[0.8125rem]">{check}</span>
            </span>
            <span class="text-sm text-muted">{formatInTimeZone(lastAt, cohort.time_zone)}</span>
          </li>
        ))}
      </ol>
      {mayWrite && stuckCount > 0 && (
        <p class="mt-4 font-medium text-accent">
          <a href={`${cohortPath}/announcements?to=${slug}`} class="hover:underline">
            Write to them
          </a>
        </p>
      )}
      {stuckCount > stuck.length && (
        <p class="mt-4 font-medium text-accent">
          <a href={`${cohortPath}?exercise=${slug}&progress=stuck`} class="hover:underline">
            {`All ${stuckCount.toLocaleString("en")}`}
          </a>
        </p>
      )}
    </>
  );
}
