import { renderToString } from "preact-render-to-string";
import Workspace from "@/islands/Workspace.tsx";
import type { ExerciseWork } from "@/lib/workspace/exercise_work.ts";
import { lazyIsland } from "@/server/assets/lazy_island.ts";
import { ExerciseTask, type LearnerTask } from "./ExerciseTask.tsx";

const LazyWorkspace = lazyIsland(Workspace, "islands/Workspace.tsx");

/** An exercise in the text of a section. */
export function EmbeddedExercise({ work, task, label, origin }: {
  work: ExerciseWork;
  task: LearnerTask;
  /** Name of this kind of exercise on the path, such as "Build". */
  label: string;
  origin: string;
}) {
  const { slug, title, minutes } = task.exercise;
  const id = `exercise-${slug}`;
  const taskHtml = renderToString(<ExerciseTask {...task} stages={work.stages} origin={origin} />);
  return (
    <section id={id} aria-labelledby={`${id}-title`} class="embedded-exercise">
      <header class="flex flex-wrap items-baseline gap-x-3 px-4 pb-1 pt-3 text-sm">
        <p class="font-semibold text-accent">{label}</p>
        <h2 id={`${id}-title`} class="text-xl">{title}</h2>
        <p class="text-muted">About {minutes} minutes</p>
      </header>
      <LazyWorkspace exercise={work} taskHtml={taskHtml} isEmbedded />
    </section>
  );
}
