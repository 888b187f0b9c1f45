/** Hunts for gaps and false alarms in graders. See `deno task hunt --help`. */
import "@/sandbox/inner/lockdown.ts";
import type { Survivors } from "@/engine/exercise_files.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { type ExerciseFolders, readExerciseFolders } from "./check/exercise_folders.ts";
import HELP from "./help/hunt.txt" with { type: "text" };
import { huntExercise } from "./hunt/hunt_exercise.ts";
import { listCorrectPrograms } from "./mutants/correct_programs.ts";
import { runCommand } from "./terminal/run_command.ts";
import { UsageError } from "./terminal/usage_error.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";
import { escapeControlCharacters } from "@/lib/control_characters.ts";

async function hunt(slugs: readonly string[], effort: string, variants: boolean): Promise<number> {
  if (!/^\d+$/.test(effort)) throw new UsageError("--effort needs a whole number, such as 2");
  const exercises = await readExerciseFolders(slugs.length === 0 ? undefined : slugs);
  const unknownSlug = slugs.find((slug) => exercises.every((folders) => folders.slug !== slug));
  if (unknownSlug !== undefined) throw new UsageError(`There is no exercise "${unknownSlug}"`);
  let problemCount = 0;
  for (const folders of exercises) {
    const suite = await loadHiddenSuite(folders.slug);
    problemCount += huntExercise({
      suite,
      seed: HIDDEN_SUITE_SEED,
      effort: Number(effort),
      load: (source) => createGuest(source, suite.exports),
      programs: listCorrectPrograms(folders),
      hasVariants: variants,
      survivors: await readSurvivors(folders),
      print: (line) => console.log(escapeControlCharacters(line)),
    });
  }
  return problemCount === 0 ? 0 : 1;
}

async function readSurvivors({ slug, files }: ExerciseFolders): Promise<Survivors> {
  const path = `solutions/${slug}/survivors.ts`;
  return files.has(path) ? (await import(`@/${path}`)).default : [];
}

await runCommand({
  help: HELP,
  options: {
    effort: { type: "string", default: "1" },
    variants: { type: "boolean", default: false },
  },
  argumentCount: [0, Infinity],
  run: ({ effort, variants }, slugs) => hunt(slugs, effort, variants),
});
