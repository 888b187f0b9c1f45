import type { FunctionComponent, VNode } from "preact";
import { EmbeddedExercise } from "@/server/submissions/EmbeddedExercise.tsx";
import { loadExerciseWork } from "@/server/submissions/load_exercise_work.ts";
import { listLearnerStops, type PathContext } from "./learner_stops.ts";

/** Returns the component for `<Exercise slug="..." />` in a section with these exercises. */
export async function createExerciseTag(
  { state }: PathContext,
  slugs: readonly string[],
  origin: string,
): Promise<FunctionComponent<{ slug: string }>> {
  const stops = slugs.length === 0 ? [] : await listLearnerStops(state);
  const exercises = new Map<string, VNode>();
  for (const slug of slugs) {
    const exercise = await state.services.grading.exercise(slug);
    if (exercise === undefined) continue;
    const { label } = stops.find(({ id }) => id === `exercise/${slug}`)!;
    const loaded = await loadExerciseWork(state, exercise, stops);
    exercises.set(slug, <EmbeddedExercise {...loaded} label={label} origin={origin} />);
  }
  const Missing = state.isStaff ? UnknownExercise : UnavailableExercise;
  return ({ slug }) => exercises.get(slug) ?? <Missing slug={slug} />;
}

function UnavailableExercise() {
  return (
    <p role="note" class="rounded-xl border border-line bg-panel px-5 py-4 font-sans text-base">
      This exercise is not available. If your class uses it, sign in after it opens.
    </p>
  );
}

/** Leaves the rest of the section readable, since a site may have removed an exercise. */
function UnknownExercise({ slug }: { slug: string }) {
  return (
    <p role="note" class="rounded-xl border border-bad bg-bad/10 px-5 py-4 font-sans text-base">
      This site has no exercise “{slug}”. In this section's file, give{" "}
      <code>{'<Exercise slug="..." />'}</code> the name of a folder in{" "}
      <code>exercises/</code>, or remove the tag.
    </p>
  );
}
