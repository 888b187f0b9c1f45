/** Checks the chapter's sections and the exercises. See `deno task check --help`. */
import { existsSync } from "node:fs";
import { isService } from "@/engine/service/service_suite.ts";
import { readLeftOutExercises } from "@/files/left_out_exercises.ts";
import { locateGrader, locatePublicSuite } from "@/files/locate_suites.ts";
import { DEFAULT_LANGUAGE, LANGUAGES } from "@/languages/languages.ts";
import { formatCount } from "@/lib/format_count.ts";
import { loadHiddenSuite, loadPublicSuite } from "@/server/exercises/load_suites.ts";
import { StartError } from "@/server/start_error.ts";
import { describeSourceErrors, explainBuildError } from "./build/explain_build_error.ts";
import { checkExerciseDeclarations, checkExerciseFiles } from "./check/check_exercise.ts";
import type { LoadedExercise } from "./check/check_exercise.ts";
import { checkPrograms, type Findings } from "./check/check_programs.ts";
import { checkSections } from "./check/check_sections.ts";
import { checkTranslatedHints, checkTranslationFiles } from "./check/check_translation.ts";
import { checkExerciseTypes, checkProgramTypes, checkProjectTypes } from "./check/check_types.ts";
import { writeDerivedFiles } from "./check/derived/write_derived_files.ts";
import {
  assertKnownSlugs,
  type ExerciseFolders,
  listSlugs,
  readExerciseFolders,
} from "./check/exercise_folders.ts";
import { listValidPrograms } from "./check/grade_programs.ts";
import HELP from "./help/check.txt" with { type: "text" };
import { runCommand } from "./terminal/run_command.ts";
import { showProgressLine } from "./terminal/show_progress_line.ts";

async function check(isQuick: boolean, selectedSlugs: readonly string[]): Promise<number> {
  const slugs = await listSlugs();
  assertKnownSlugs(selectedSlugs, slugs);
  const isAll = selectedSlugs.length === 0;
  const selected = isAll ? slugs : selectedSlugs;
  const findings: Findings = { complaints: [], notes: [] };
  const loaded = new Map<string, LoadedExercise>();
  for (const slug of selected) {
    const exercise = await loadExercise(slug, findings);
    if (exercise !== undefined) loaded.set(slug, exercise);
  }
  const { complaints, notes } = findings;
  const allExercises = await readExerciseFolders().catch(explainBuildError);
  const exercises = allExercises.filter(({ slug }) => selected.includes(slug));
  const translations = await readTranslations(selected);
  showProgressLine("Checking types");
  complaints.push(
    ...isAll
      ? await checkProjectTypes()
      : await checkExerciseTypes([...exercises, ...translations]),
    ...exercises.flatMap((folders) => checkExerciseFiles(folders, allExercises)),
    ...translations.flatMap(checkTranslationFiles),
  );
  for (const folders of translations) {
    complaints.push(...await checkTranslatedHints(Deno.cwd(), folders));
  }
  const runnable = exercises.filter(({ slug }) => loaded.has(slug));
  for (const folders of runnable) {
    complaints.push(...checkExerciseDeclarations(loaded.get(folders.slug)!, folders, slugs));
  }
  showProgressLine("Checking the programs' types");
  complaints.push(...await checkProgramTypes(runnable.flatMap(listValidPrograms)));
  const translated = translations.filter(({ slug }) => loaded.has(slug));
  const graded = await checkPrograms(
    [...runnable, ...translated].flatMap(listValidPrograms),
    isQuick,
  );
  if (isAll) showProgressLine("Checking the chapter's sections");
  const sections = isAll ? await checkSections(slugs) : { complaints: [], notes: [] };
  showProgressLine("");
  notes.push(...graded.notes, ...sections.notes.map((note) => `note: ${note}`));
  complaints.push(...graded.complaints, ...sections.complaints);
  for (const note of notes) console.log(note);
  for (const complaint of complaints) console.error(complaint);
  if (complaints.length > 0) return 1;
  console.log(`No errors in ${formatCount(selected.length, "exercise")}`);
  return 0;
}

/** Reads the files of some exercises in all languages but TypeScript. */
async function readTranslations(slugs: readonly string[]): Promise<ExerciseFolders[]> {
  const languages = LANGUAGES.filter((language) => language !== DEFAULT_LANGUAGE);
  return (await Promise.all(languages.map(({ name }) => readExerciseFolders(slugs, name)))).flat();
}

/**
 * Imports an exercise, and writes the files that follow from it. Returns undefined if it can't be
 * imported. The check of its files reports those that are missing.
 */
async function loadExercise(
  slug: string,
  { complaints, notes }: Findings,
): Promise<LoadedExercise | undefined> {
  const root = Deno.cwd();
  if (!existsSync(`exercises/${slug}/exercise.ts`)) return undefined;
  const problem = readLeftOutExercises(root).get(slug);
  if (problem !== undefined) {
    complaints.push(`The site leaves out ${slug}: ${problem}`);
    return undefined;
  }
  try {
    const { default: exercise } = await import(`@/exercises/${slug}/exercise.ts`);
    const examples = await loadPublicSuite(slug);
    if (examples === undefined) {
      const path = locatePublicSuite(root, slug);
      complaints.push(`${path} must export a \`suite\`: see writing.md in the docs`);
      return undefined;
    }
    if (!isService(examples) && locateGrader(root, slug) === undefined) return undefined;
    const grader = await loadHiddenSuite(slug);
    notes.push(...await writeDerivedFiles(slug, grader));
    return { slug, exercise, examples, grader };
  } catch (error) {
    const problems = error instanceof StartError ? [error.message] : describeSourceErrors(error);
    if (problems.length === 0) throw error;
    complaints.push(...problems);
    return undefined;
  }
}

await runCommand({
  help: HELP,
  options: { quick: { type: "boolean", default: false } },
  argumentCount: [0, Infinity],
  run: ({ quick }, slugs) => check(quick, slugs),
});
