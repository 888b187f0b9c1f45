import { isCoreExercise } from "@/content/places.ts";
import { describeMinutes, describeWorkload } from "@/lib/describe_minutes.ts";
import type { ExerciseEntry } from "@/server/exercises/exercises.ts";

/** Returns the exercises of a preset. Any value other than "core" stands for all of them. */
export function listPresetExercises(
  exercises: readonly ExerciseEntry[],
  preset: string,
): readonly ExerciseEntry[] {
  return preset === "core" ? exercises.filter(isCoreExercise) : exercises;
}

const OPTION_CLASS =
  "mt-2 rounded-lg border border-line bg-panel px-4 py-3 text-[0.9375rem] [&:has(:checked)]:border-accent";

/** Lets the creator of a cohort choose between the core and all exercises. */
export function PresetField({ exercises, preset }: {
  exercises: readonly ExerciseEntry[];
  preset: string;
}) {
  const core = exercises.filter(isCoreExercise);
  if (core.length === 0) return null;
  return (
    <fieldset class="min-w-0">
      <legend class="text-sm font-semibold">Exercises</legend>
      <div class={OPTION_CLASS}>
        <Option value="core" title="The core" exercises={core} isChosen={preset === "core"} />
        <ol class="mt-2 space-y-1.5 pl-7 text-sm">
          {core.map(({ slug, title, minutes, summary }) => (
            <li key={slug}>
              <span class="font-medium">{title}</span>
              <span class="text-muted">{` (${describeMinutes(minutes)}). ${summary}`}</span>
            </li>
          ))}
        </ol>
      </div>
      <div class={OPTION_CLASS}>
        <Option value="all" title="Everything" exercises={exercises} isChosen={preset !== "core"} />
        {exercises.some(({ isPrivate }) => isPrivate) && (
          <p class="mt-2 pl-7 text-sm text-muted">
            This includes the site’s private exercises. Set their opening times before students
            join.
          </p>
        )}
      </div>
      <p class="mt-1.5 text-sm text-muted">
        You can add tracks, change the list and set due times afterward.
      </p>
    </fieldset>
  );
}

function Option({ value, title, exercises, isChosen }: {
  value: string;
  title: string;
  exercises: readonly ExerciseEntry[];
  isChosen: boolean;
}) {
  return (
    <label class="flex cursor-pointer items-center gap-3">
      <input type="radio" name="preset" value={value} checked={isChosen} class="h-4 w-4 shrink-0" />
      <span>
        <span class="font-semibold">{title}</span>
        {`: ${describeWorkload(exercises)}`}
      </span>
    </label>
  );
}
