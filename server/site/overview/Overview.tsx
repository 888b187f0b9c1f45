import type { ComponentChildren } from "preact";
import { matrixUrl } from "@/lib/matrix_view.ts";
import type { StoredCohort } from "@/server/classes/cohorts.ts";
import { formatLocalTime } from "@/server/classes/due_times/zoned_time.ts";
import { MistakeList } from "@/server/classes/mistakes/MistakeList.tsx";
import { NeedsHelpList } from "@/server/classes/needs_help/NeedsHelpList.tsx";
import { describeDistance, type ExerciseCounts } from "./current_exercises.ts";
import type { CohortOverview } from "./read_overview.ts";
import type { WaitingWork } from "./waiting_work.ts";

const LINK_CLASS = "font-medium text-accent hover:underline";
const CURRENT_TITLES = {
  coming: "Due next",
  both: "Due next, and due last",
  past: "Due last",
  undated: "Being worked on",
};

/** Shows a cohort's state in one screen. Each part links to the page that has the rest. */
export function Overview({ cohort, overview, isInstructor }: {
  cohort: StoredCohort;
  overview: CohortOverview;
  isInstructor: boolean;
}) {
  const { exercises, current, mistakes, help, waiting, nowMs } = overview;
  const path = `/teach/cohorts/${cohort.id}`;
  const exercisesLink = current.kind === "undated" && isInstructor
    ? "Set due times"
    : current.leftOut > 0
    ? `${current.leftOut} more at that time`
    : "All exercises";
  return (
    <div class="mt-5 grid gap-x-12 gap-y-6 text-[0.9375rem] lg:grid-cols-[minmax(0,1fr)_26rem]">
      <div class="min-w-0 space-y-6">
        <Part title={CURRENT_TITLES[current.kind]} link={[exercisesLink, `${path}/exercises`]}>
          {current.exercises.length === 0 && <p class="text-muted">This class has no exercises.</p>}
          <ul>
            {current.exercises.map((exercise) => (
              <ExerciseRow key={exercise.slug} exercise={exercise} cohort={cohort} nowMs={nowMs} />
            ))}
          </ul>
        </Part>
        <Part title="Most common mistakes">
          <MistakeList
            cohortId={cohort.id}
            mistakes={mistakes}
            exercises={exercises}
            mayWrite={isInstructor}
          />
          {mistakes.length > 0 && (
            <p class="text-sm text-muted">
              Programs that fail alike often have the same mistake, but not always.
            </p>
          )}
        </Part>
      </div>
      <div class="min-w-0 space-y-6">
        <Part
          title={help.total === 0
            ? "Needs help"
            : `Needs help (${help.total.toLocaleString("en")})`}
        >
          <NeedsHelpList cohortId={cohort.id} help={help} mayWrite={isInstructor} />
        </Part>
        <Part title="Waiting for staff">
          <WaitingList waiting={waiting} />
        </Part>
      </div>
    </div>
  );
}

function Part({ title, link, children }: {
  title: string;
  link?: readonly [text: string, href: string];
  children: ComponentChildren;
}) {
  return (
    <section aria-label={title} class="[&>p:only-of-type]:mt-2">
      <div class="flex flex-wrap items-baseline justify-between gap-x-4 border-b-2 border-ink pb-1.5">
        <h2 class="text-lg font-semibold">{title}</h2>
        {link && <a href={link[1]} class={`touch ${LINK_CLASS}`}>{link[0]}</a>}
      </div>
      {children}
    </section>
  );
}

function ExerciseRow({ exercise, cohort, nowMs }: {
  exercise: ExerciseCounts;
  cohort: StoredCohort;
  nowMs: number;
}) {
  const { slug, title, opens_at, due_at, begun } = exercise;
  const isClosed = opens_at !== null && Date.parse(opens_at) > nowMs && begun === 0;
  return (
    <li class="grid items-center gap-x-6 gap-y-1 border-b border-line py-1.5 sm:grid-cols-[minmax(0,1fr)_21rem]">
      <span class="min-w-0">
        <a href={`/teach/cohorts/${cohort.id}/exercises/${slug}`} class={LINK_CLASS}>{title}</a>
        {due_at !== null && (
          <span class="block text-sm text-muted">
            {`${describeDistance(due_at, nowMs)}: ${formatLocalTime(due_at, cohort.time_zone)}`}
          </span>
        )}
      </span>
      <span class="text-sm tabular-nums text-muted">
        {isClosed
          ? `Opens ${formatLocalTime(opens_at, cohort.time_zone)}`
          : <ProgressBar exercise={exercise} cohort={cohort} />}
      </span>
    </li>
  );
}

function ProgressBar({ exercise, cohort }: { exercise: ExerciseCounts; cohort: StoredCohort }) {
  const { slug, passed, begun } = exercise;
  const members = Number(cohort.members);
  const format = (count: number) => count.toLocaleString("en");
  const filter = {
    sort: "name",
    order: "asc",
    q: "",
    exercise: slug,
    progress: "not begun",
  } as const;
  return (
    <>
      <span class="font-semibold text-ink">{`${format(passed)} of ${format(members)} passed`}</span>
      {passed < begun && `, ${format(begun - passed)} unfinished`}
      {begun < members && (
        <>
          {", "}
          <a
            href={matrixUrl(cohort.id, filter)}
            class="underline underline-offset-4 hover:text-accent"
          >
            {`${format(members - begun)} not begun`}
          </a>
        </>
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

function WaitingList({ waiting }: { waiting: readonly WaitingWork[] }) {
  if (waiting.length === 0) return <p class="text-muted">Nothing is waiting.</p>;
  return (
    <ul>
      {waiting.map(({ text, href, isUrgent }) => (
        <li key={text} class="border-b border-line py-1.5">
          <a
            href={href}
            class={isUrgent ? "font-medium text-bad underline underline-offset-4" : LINK_CLASS}
          >
            {text}
          </a>
        </li>
      ))}
    </ul>
  );
}
