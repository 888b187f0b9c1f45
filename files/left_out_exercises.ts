/** The host's own exercises that the last build found broken. Lists of exercises and files skip them. */

/** Written by `tools/build/leave_out_broken_exercises.ts`. */
export const LEFT_OUT_FILE = "_fresh/left_out.json";

/** Returns what is wrong with each exercise that is left out, by slug. */
export function readLeftOutExercises(root: string): ReadonlyMap<string, string> {
  try {
    return new Map(JSON.parse(Deno.readTextFileSync(`${root}/${LEFT_OUT_FILE}`)));
  } catch {
    // There is no build, or this process may not read it.
    return new Map();
  }
}

/** Returns a warning for each exercise that is left out. */
export function describeLeftOutExercises(root: string): string[] {
  return Array.from(
    readLeftOutExercises(root),
    ([slug, problem]) => `The exercise ${slug} is left out until you fix it: ${problem}`,
  );
}
