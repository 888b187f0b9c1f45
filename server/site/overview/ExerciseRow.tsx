import { type MatrixFilter, matrixUrl } from "@/lib/matrix_view.ts";
import type { StoredCohort } from "@/server/classes/cohorts.ts";
import { formatLocalTime } from "@/server/classes/due_times/zoned_time.ts";
import { StageCounts } from "@/server/classes/mistakes/StageCounts.tsx";
import { createListUrl } from "@/server/http/list_url.ts";
import { describeDistance } from "./current_exercises.ts";
import type { CohortOverview, OverviewExercise } from "./read_overview.ts";

interface ExerciseRowProps {
  readonly exercise: OverviewExercise;
  readonly cohort: StoredCohort;
  readonly overview: CohortOverview;
}

/** An exercise on the overview: when it is due, and how far people are. */
export function ExerciseRow(props: ExerciseRowProps) {
  const { exercise, cohort, overview: { nowMs, filter: { section }, staged } } = props;
  const { slug, title, opens_at, begun } = exercise;
  const isClosed = opens_at !== null && Date.parse(opens_at) > nowMs && begun === 0;
  return (
    <li class="grid items-center gap-x-6 gap-y-1 border-b border-line py-1.5 sm:grid-cols-[minmax(0,1fr)_22rem]">
      <span class="min-w-0 break-words">
        <a
          href={createListUrl(`/teach/cohorts/${cohort.id}/exercises/${slug}`, {
            section: section ?? "",
          })}
          class="font-medium text-accent hover:underline"
        >
          {title}
        </a>
        <span class="block text-sm text-muted">{describeDue(props)}</span>
      </span>
      <span class="text-sm tabular-nums text-muted">
        {isClosed
          ? `Opens ${formatLocalTime(opens_at, cohort.time_zone)}`
          : <Progress {...props} />}
      </span>
      {staged?.slug === slug && (
        <div class="sm:col-span-2">
          <StageCounts cohortId={cohort.id} section={section} {...staged} />
        </div>
      )}
    </li>
  );
}

/** If the counted sections have different due times, gives the first and the last. */
function describeDue({ exercise: { dueTimes }, cohort, overview }: ExerciseRowProps): string {
  if (dueTimes.length === 0) return "";
  const [first, last] = [dueTimes[0].dueAt, dueTimes.at(-1)!.dueAt];
  const format = (time: string): string => formatLocalTime(time, cohort.time_zone);
  if (first === last) return `${describeDistance(first, overview.nowMs)}: ${format(first)}`;
  return `first section due ${format(first)}; last ${format(last)}`;
}

function Progress({ exercise, cohort, overview: { filter: { section } } }: ExerciseRowProps) {
  const { slug, passed, begun, drafts, members, excused } = exercise;
  const format = (count: number) => count.toLocaleString("en");
  const link = (progress: MatrixFilter["progress"], text: string) => (
    <a
      href={matrixUrl(cohort.id, { section, exercise: slug, progress })}
      class="whitespace-nowrap underline decoration-1 underline-offset-4 hover:text-accent"
    >
      {text}
    </a>
  );
  const others = [
    [begun - passed, "not passed", "not passed yet"],
    [drafts.length, "only draft", "working"],
    [members - begun - drafts.length, "no draft", "not begun"],
    [excused, "excused", "excused"],
  ] as const;
  return (
    <>
      <span class="font-semibold text-ink">
        {link("passed", `${format(passed)} of ${format(members)} passed`)}
      </span>
      {others.flatMap(([count, progress, words]) =>
        count > 0 ? [", ", link(progress, `${format(count)} ${words}`)] : []
      )}
      <svg
        viewBox={`0 0 ${members} 1`}
        preserveAspectRatio="none"
        aria-hidden="true"
        class="mt-1 h-2 w-full rounded-full bg-line"
      >
        <rect width={begun} height="1" class="fill-accent opacity-30" />
        <rect width={passed} height="1" class="fill-accent" />
      </svg>
    </>
  );
}
