import type { ComponentChildren } from "preact";
import { matrixUrl } from "@/lib/matrix_view.ts";
import type { StoredCohort } from "@/server/classes/cohorts.ts";
import { WORKING_TITLE, WorkingList } from "@/server/classes/grades/WorkingList.tsx";
import { MistakeList } from "@/server/classes/mistakes/MistakeList.tsx";
import { NeedsHelpList } from "@/server/classes/needs_help/NeedsHelpList.tsx";
import type { SectionFilter } from "@/server/classes/sections/SectionField.tsx";
import { createListUrl } from "@/server/http/list_url.ts";
import { ExerciseRow } from "./ExerciseRow.tsx";
import type { CohortOverview } from "./read_overview.ts";
import type { WaitingWork } from "./waiting_work.ts";

const LINK_CLASS = "font-medium text-accent hover:underline";
const DRAFTED_EXERCISES_MAX = 3;
const NAMES_PER_DRAFTED_EXERCISE_MAX = 3;
const CURRENT_TITLES = {
  coming: "Due next",
  both: "Current exercises",
  past: "Most recently due",
  undated: "Being worked on",
};

/** Shows a cohort's state in one screen. Each part links to the page that has the rest. */
export function Overview({ cohort, overview, isInstructor }: {
  cohort: StoredCohort;
  overview: CohortOverview;
  isInstructor: boolean;
}) {
  const { exercises, current, mistakes, help, waiting, filter } = overview;
  const path = `/teach/cohorts/${cohort.id}`;
  const exercisesUrl = createListUrl(`${path}/exercises`, { section: filter.section ?? "" });
  const exercisesLink = current.kind === "undated" && isInstructor
    ? "Set due times"
    : current.kind !== "undated" && current.leftOut.length > 0
    ? `${current.leftOut.length} more at that time`
    : "All exercises";
  const isUrgent = waiting.some((work) => work.isUrgent);
  const working = <Working cohort={cohort} overview={overview} />;
  return (
    <div class="mt-5 grid gap-x-12 gap-y-6 text-[0.9375rem] lg:grid-cols-[minmax(0,1fr)_24rem]">
      <SectionLinks path={path} filter={filter} />
      <div class="min-w-0 space-y-6">
        <Part title={CURRENT_TITLES[current.kind]} link={[exercisesLink, exercisesUrl]}>
          {current.exercises.length === 0 && <p class="text-muted">This class has no exercises.</p>}
          <ul>
            {current.exercises.map((exercise) => (
              <ExerciseRow
                key={exercise.slug}
                exercise={exercise}
                cohort={cohort}
                overview={overview}
              />
            ))}
          </ul>
        </Part>
        <Part title="Most common mistakes">
          <MistakeList
            cohortId={cohort.id}
            mistakes={mistakes}
            exercises={exercises}
          />
        </Part>
      </div>
      <div class="min-w-0 space-y-6">
        <Part
          title={help.total === 0
            ? "Needs help"
            : `Needs help (${help.total.toLocaleString("en")})`}
        >
          <NeedsHelpList
            cohortId={cohort.id}
            help={help}
            section={filter.section}
          />
        </Part>
        {!isUrgent && working}
        <Part title="Waiting for staff">
          <WaitingList waiting={waiting} />
        </Part>
        {isUrgent && working}
      </div>
    </div>
  );
}

function Working({ cohort, overview: { drafted, filter: { section } } }: {
  cohort: StoredCohort;
  overview: CohortOverview;
}) {
  if (drafted.length === 0) return null;
  const listUrl = matrixUrl(cohort.id, { section, progress: "only draft" });
  return (
    <Part title={WORKING_TITLE} link={["Show all", listUrl]}>
      {drafted.slice(0, DRAFTED_EXERCISES_MAX).map((exercise) => (
        <WorkingList
          key={exercise.slug}
          {...{ cohort, section, exercise }}
          drafts={exercise.drafts}
          namesMax={NAMES_PER_DRAFTED_EXERCISE_MAX}
        />
      ))}
    </Part>
  );
}

function Part({ title, link, children }: {
  title: string;
  link?: readonly [text: string, href: string];
  children: ComponentChildren;
}) {
  return (
    <section aria-label={title} class="[&>p:first-of-type]:mt-2">
      <div class="flex flex-wrap items-baseline justify-between gap-x-4 border-b-2 border-ink pb-1.5">
        <h2 class="text-lg font-semibold">{title}</h2>
        {link && <a href={link[1]} class={`touch ${LINK_CLASS}`}>{link[0]}</a>}
      </div>
      {children}
    </section>
  );
}

function SectionLinks({ path, filter }: { path: string; filter: SectionFilter }) {
  if (filter.sections.length === 0 && filter.section === undefined) return null;
  return (
    <nav aria-label="Sections" class="-mb-3 flex min-w-0 flex-wrap gap-1 text-sm lg:col-span-2">
      {["", ...filter.sections].map((section) => {
        const isCurrent = section === (filter.section ?? "");
        return (
          <a
            key={section}
            href={createListUrl(path, { section })}
            aria-current={isCurrent ? "page" : "false"}
            class={`max-w-full break-words rounded-full px-3 py-1 font-medium ${
              isCurrent ? "bg-line text-ink" : "text-muted hover:text-accent"
            }`}
          >
            {section || "All sections"}
          </a>
        );
      })}
    </nav>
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
