/** Checks the chapter's sections and the exercises. See `deno task check --help`. */
import { withPublicPlans } from "@/engine/with_public_plans.ts";
import { DEFAULT_LANGUAGE, LANGUAGES } from "@/languages/languages.ts";
import { rejectDeletedFields } from "@/server/exercises/deleted_names.ts";
import { openGrader } from "@/server/submissions/grader/grader.ts";
import { explainBuildError } from "./build/explain_build_error.ts";
import { checkSections } from "./check/check_sections.ts";
import { checkTranslatedHints, checkTranslationFiles } from "./check/check_translation.ts";
import { checkExerciseTypes, checkProgramTypes, checkProjectTypes } from "./check/check_types.ts";
import { checkExerciseDeclarations, checkExerciseFiles } from "./check/check_exercise.ts";
import {
  assertKnownSlugs,
  type ExerciseFolders,
  readExerciseFolders,
} from "./check/exercise_folders.ts";
import {
  gradePrograms,
  listComplaints,
  listTestPrograms,
  type TestProgram,
} from "./check/grade_programs.ts";
import { checkPlans } from "./check/check_plans.ts";
import { runCommand } from "./terminal/run_command.ts";
import { showProgressLine } from "./terminal/show_progress_line.ts";
import { EXIT_USAGE } from "./terminal/usage_error.ts";

const HELP =
  `Checks the source's types, the chapter's sections and the exercises, and says how to fix errors.

  deno task check [--quick] [SLUG...]

  SLUG     check only these exercises
  --quick  grade no programs

It checks files, descriptions and types, runs the searches and scripts on the solution, and grades
every program in exercises/ and solutions/.

Exit code: 0 no errors, 1 errors found, ${EXIT_USAGE} wrong usage.`;

async function check(isQuick: boolean, selectedSlugs: readonly string[]): Promise<number> {
  const allExercises = await readExerciseFolders().catch(explainBuildError);
  const slugs = allExercises.map(({ slug }) => slug);
  assertKnownSlugs(selectedSlugs, slugs);
  const isAll = selectedSlugs.length === 0;
  const selectedExercises = isAll
    ? allExercises
    : allExercises.filter(({ slug }) => selectedSlugs.includes(slug));
  const translations = await readTranslations(selectedExercises.map(({ slug }) => slug));
  showProgressLine("Checking types");
  const complaints = [
    ...isAll
      ? await checkProjectTypes()
      : await checkExerciseTypes([...selectedExercises, ...translations]),
    ...selectedExercises.flatMap((folders) => checkExerciseFiles(folders, allExercises)),
    ...translations.flatMap(checkTranslationFiles),
  ];
  for (const folders of translations) {
    complaints.push(...await checkTranslatedHints(Deno.cwd(), folders));
  }
  // All other checks import these files, so they must be valid.
  if (complaints.length === 0) {
    const programs = selectedExercises.flatMap(listTestPrograms);
    for (const folders of selectedExercises) {
      showProgressLine(`Checking ${folders.slug}`);
      complaints.push(...await importAndCheckExercise(folders, slugs));
    }
    showProgressLine("Checking the programs' types");
    complaints.push(...await checkProgramTypes(programs));
    showProgressLine("Running the searches and scripts on the solutions");
    complaints.push(...await checkPlans(programs.filter(({ kind }) => kind === "solution")));
    const allPrograms = [...programs, ...translations.flatMap(listTestPrograms)];
    if (!isQuick) complaints.push(...await checkVerdicts(allPrograms));
  }
  if (isAll) showProgressLine("Checking the chapter's sections");
  const sections = isAll ? await checkSections(slugs) : { complaints: [], notes: [] };
  showProgressLine("");
  complaints.push(...sections.complaints);
  for (const note of sections.notes) console.log(`note: ${note}`);
  for (const complaint of complaints) console.error(complaint);
  const gradingNote = isQuick ? "" : ", every program graded";
  const subject = selectedExercises.length === 1
    ? "1 exercise"
    : `${selectedExercises.length} exercises`;
  if (complaints.length === 0) console.log(`No errors in ${subject}${gradingNote}`);
  return complaints.length === 0 ? 0 : 1;
}

/** Reads the files of some exercises in all languages but TypeScript. */
async function readTranslations(slugs: readonly string[]): Promise<ExerciseFolders[]> {
  const languages = LANGUAGES.filter((language) => language !== DEFAULT_LANGUAGE);
  return (await Promise.all(languages.map(({ name }) => readExerciseFolders(slugs, name)))).flat();
}

async function importAndCheckExercise(
  folders: ExerciseFolders,
  slugs: readonly string[],
): Promise<string[]> {
  const { slug } = folders;
  const [exercise, examples, grader] = await Promise.all([
    import(`@/exercises/${slug}/exercise.ts`),
    import(`@/exercises/${slug}/examples.ts`),
    import(`@/graders/${slug}/grader.ts`),
  ]);
  rejectDeletedFields(slug, grader.suite);
  const loaded = {
    slug,
    exercise: exercise.default,
    examples: examples.suite,
    grader: withPublicPlans(grader.suite, examples.suite),
  };
  return checkExerciseDeclarations(loaded, folders, slugs);
}

async function checkVerdicts(programs: readonly TestProgram[]): Promise<string[]> {
  const grader = await openGrader({ root: Deno.cwd() });
  try {
    let gradedCount = 0;
    const showCount = () =>
      showProgressLine(`Graded ${gradedCount++} of ${programs.length} programs`);
    showCount();
    return listComplaints(await gradePrograms(grader, programs, showCount));
  } finally {
    await grader.close();
  }
}

await runCommand({
  help: HELP,
  options: { quick: { type: "boolean", default: false } },
  argumentCount: [0, Infinity],
  run: ({ quick }, slugs) => check(quick, slugs),
});
