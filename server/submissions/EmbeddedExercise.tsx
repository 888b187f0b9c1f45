import { CohortNotes } from "@/components/CohortNotes.tsx";
import { VerdictLabel } from "@/components/VerdictLabel.tsx";
import EmbeddedWorkspace from "@/islands/EmbeddedWorkspace.tsx";
import type { ExerciseWork } from "@/islands/workspace/use_workspace.ts";
import { lazyIsland } from "@/server/assets/lazy_island.ts";
import { TaskText } from "@/server/exercises/TaskText.tsx";
import { OtherLanguageNote, TaskVersions } from "@/server/exercises/TaskVersions.tsx";
import { type LearnerTask, RegradeFailures } from "./ExerciseTask.tsx";

const LazyWorkspace = lazyIsland(EmbeddedWorkspace, "islands/EmbeddedWorkspace.tsx");

/**
 * An exercise in the text of a section. The task stays outside the island, so that its text does not
 * add to the section's script.
 */
export function EmbeddedExercise({ work, task, label }: {
  work: ExerciseWork;
  task: LearnerTask;
  /** Name of this kind of exercise on the path, such as "Build it". */
  label: string;
}) {
  const { exercise: { slug, title, minutes }, versions, cohortNotes, regradeFailures } = task;
  const id = `exercise-${slug}`;
  return (
    // A click anywhere inside gives it the focus, which lets the code scroll: see embedded.css.
    <section
      id={id}
      aria-labelledby={`${id}-title`}
      tabindex={-1}
      class="embedded-exercise task-scope"
    >
      <header class="flex flex-wrap items-baseline gap-x-3 px-4 py-2.5 text-sm">
        <p class="font-semibold text-accent">{label}</p>
        <h2 id={`${id}-title`} class="!m-0 !text-xl">{title}</h2>
        <p class="!m-0 text-muted">About {minutes} minutes</p>
        <p class="embedded-passed ml-auto">
          <VerdictLabel verdict="passed" />
        </p>
      </header>
      {/* The tab index lets readers scroll the task with the keyboard. */}
      <div role="group" aria-label="Task" tabindex={0} class="embedded-task">
        <OtherLanguageNote versions={versions} />
        <CohortNotes {...cohortNotes} />
        <RegradeFailures failures={regradeFailures} />
        <TaskVersions versions={versions}>
          {({ Readme }) => Readme && <TaskText Readme={Readme} stages={work.stages} isEmbedded />}
        </TaskVersions>
      </div>
      <LazyWorkspace exercise={work} />
    </section>
  );
}
