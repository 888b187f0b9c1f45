import Continue from "@/islands/Continue.tsx";
import { UnlockedPuzzles } from "@/islands/path/UnlockedPuzzles.tsx";
import ReadMark from "@/islands/ReadMark.tsx";
import StopList from "@/islands/StopList.tsx";
import { anchorOfTask, type LearnerStop } from "@/lib/path.ts";
import type { Section } from "@/server/chapter/sections.ts";
import type { SectionPlace } from "./place_section.ts";
import { TaskCard } from "./TaskCard.tsx";

const OWN_TASKS_ID = "tasks";
const LIST_CLASS = "grid gap-x-8 sm:grid-cols-2";

/** The end of a section's page: its tasks, the way on, and the ways off the path. */
export function SectionEnd({ section, place }: { section: Section; place: SectionPlace }) {
  const { stop, ownTasks, practice, unlocked, optionalLessons, deeper, next } = place;
  const { slug, closingTask, objectives } = section;
  const endId = closingTask === undefined ? OWN_TASKS_ID : anchorOfTask(closingTask);
  return (
    <>
      {ownTasks.length > 0 && <OwnTasks tasks={ownTasks} />}
      <div class="border-t-2 border-ink pt-4">
        {objectives.length > 0 && <Objectives objectives={objectives} />}
        <nav id="continue" aria-label="Continue" class="not-printed mb-3 grid sm:block">
          <Continue after={stop.id} rendered={next} />
        </nav>
        <ReadMark slug={slug} endId={endId} />
      </div>
      {optionalLessons.length > 0 && <OptionalLessons stops={optionalLessons} />}
      {practice.length + unlocked.length > 0 && <Practice {...place} />}
      {deeper.length > 0 && <GoDeeper stops={deeper} />}
    </>
  );
}

function OwnTasks({ tasks }: { tasks: readonly LearnerStop[] }) {
  return (
    <section aria-labelledby={OWN_TASKS_ID}>
      <h2 id={OWN_TASKS_ID} class="text-2xl font-semibold">Put it into practice</h2>
      <div class={`mt-4 grid gap-4 ${tasks.length > 1 ? "sm:grid-cols-2" : ""}`}>
        {tasks.map((task) => <TaskCard key={task.id} stop={task} />)}
      </div>
    </section>
  );
}

function Objectives({ objectives }: { objectives: readonly string[] }) {
  return (
    <div class="mb-6">
      <h2 class="text-sm font-semibold">You can now</h2>
      <ul class="mt-2 space-y-1.5 text-[0.9375rem] leading-snug text-muted">
        {objectives.map((objective) => (
          <li key={objective} class="flex gap-2.5">
            <span
              aria-hidden="true"
              class="mt-[0.55em] h-1.5 w-1.5 shrink-0 rounded-full bg-accent"
            />
            {objective}
          </li>
        ))}
      </ul>
    </div>
  );
}

function OptionalLessons({ stops }: { stops: readonly LearnerStop[] }) {
  return (
    <nav aria-labelledby="optional-lessons" class="not-printed text-[0.9375rem]">
      <h2 id="optional-lessons" class="text-sm font-semibold">Optional reading</h2>
      <StopList stops={stops} class={LIST_CLASS} />
    </nav>
  );
}

function Practice({ practice, unlocked }: SectionPlace) {
  return (
    <nav aria-labelledby="optional-practice" class="not-printed text-[0.9375rem]">
      <h2 id="optional-practice" class="text-sm font-semibold">Optional practice</h2>
      {practice.length > 0 && <StopList stops={practice} hasAnchors class={LIST_CLASS} />}
      {unlocked.map((stop) => <UnlockedPuzzles key={stop.id} stop={stop} class="mt-2" />)}
    </nav>
  );
}

function GoDeeper({ stops }: { stops: readonly LearnerStop[] }) {
  return (
    <nav aria-labelledby="go-deeper" class="not-printed text-[0.9375rem]">
      <h2 id="go-deeper" class="text-sm font-semibold">Go deeper</h2>
      <p class="mt-1 text-sm text-muted">
        Elsewhere in the course, these build on this section.
      </p>
      <StopList stops={stops} hasAnchors class={LIST_CLASS} />
    </nav>
  );
}
