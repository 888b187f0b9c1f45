/** Hunts for gaps and false alarms in graders. See `deno task hunt --help`. */
import "@/sandbox/inner/lockdown.ts";
import type { Survivors } from "@/engine/exercise_files.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { type ExerciseFolders, readExerciseFolders } from "./check/exercise_folders.ts";
import { huntExercise } from "./hunt/hunt_exercise.ts";
import { listCorrectPrograms } from "./mutants/correct_programs.ts";
import { runCommand } from "./terminal/run_command.ts";
import { EXIT_USAGE, UsageError } from "./terminal/usage_error.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";
import { escapeControlCharacters } from "@/lib/control_characters.ts";

const HELP = `Hunts for wrong programs that a grader passes, and for right ones that it rejects.

  deno task hunt [--variants] [--effort N] [SLUG...]

  SLUG        hunt only in these exercises
  --variants  make all changes in the variants too. Default: only the subtle ones, such as
              comparing numbers as text
  --effort N  number of other seeds, and factor for the budget of placed faults. With 0, it
              only compares the survivors with their list. Default: 1

It makes mutants with one change each, and grades them. Those that survive, and the right programs,
then get other seeds, larger budgets, and single faults and pairs of faults in short runs. It prints
each failure as a script for the grader. List survivors that are right, with the reason, in
solutions/SLUG/survivors.ts. Budgets count work, so the output is the same on every machine.

Exit code: 0 nothing new, 1 a failure, a new survivor or a listed one that is gone,
${EXIT_USAGE} wrong usage.`;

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
