/**
 * Writes an exercise to a folder of the learner's choice, and runs its public checks whenever the
 * learner saves the program. See `deno task exercise --help`.
 */
import { basename } from "node:path";
import { ROOT } from "@/files/root.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { listLanguagesOf, readLanguageFiles } from "@/server/exercises/language_files.ts";
import { getLanguage } from "@/languages/languages.ts";
import { buildImages } from "./build/build_images.ts";
import { chooseFirstProgram } from "./exercise/choose_first_program.ts";
import { readExerciseFiles } from "./exercise/exercise_files.ts";
import { describeWrittenExercise, writeExerciseFolder } from "./exercise/exercise_folder.ts";
import { loadCheckoutRuntime } from "./exercise/load_checkout_runtime.ts";
import { createCheckCommand } from "./exercise/public_checks.ts";
import { watchProgram } from "./exercise/watch_program.ts";
import { quoteArgument } from "@/server/quote_argument.ts";
import HELP from "./help/exercise.txt" with { type: "text" };
import { runCommand } from "./terminal/run_command.ts";
import { UsageError } from "./terminal/usage_error.ts";

async function writeExercise(
  slug: string,
  folder: string,
  options: { readonly language?: string; readonly watch: boolean; readonly unfold: boolean },
): Promise<void> {
  const exercises = await listExercises(ROOT);
  const slugs = exercises.map((each) => each.slug).sort();
  if (!slugs.includes(slug)) {
    throw new UsageError(`There is no exercise "${slug}": choose one of ${slugs.join(", ")}`);
  }
  const { continues } = exercises.find((each) => each.slug === slug)!;
  const first = await chooseFirstProgram({
    slug,
    folder,
    languageOption: options.language,
    languages: await listLanguagesOf(ROOT, slug),
    earlier: exercises.find((each) => each.slug === continues),
    commandName: "deno task exercise",
    readStarter: async (slug, language) => (await readLanguageFiles(ROOT, slug, language))?.starter,
  });
  if (first === undefined) return;
  const { language, carried } = first;
  const files = await readExerciseFiles(ROOT, slug, language);
  const written = await writeExerciseFolder({ slug, files, carried }, folder);
  console.log(describeWrittenExercise(written, { continues, carried }));
  const { path } = written;
  const submitCommand = `deno task submit ${slug} ${quoteArgument(path)} --server URL`;
  if (options.watch) {
    if (getLanguage(language).imagePackages !== undefined) await buildImages(ROOT);
    await watchProgram({
      path,
      starter: files[basename(written.path)],
      readme: files["README.md"],
      runtime: await loadCheckoutRuntime(slug, language),
      command: createCheckCommand(slug),
      nextCommand: submitCommand,
      isUnfolded: options.unfold,
      checkHints: (await readLanguageFiles(ROOT, slug, language))?.checkHints,
    });
  } else {
    const choice = options.language === undefined ? "" : ` --language ${language}`;
    const watchCommand = `deno task exercise ${slug} ${quoteArgument(folder)}${choice} --watch`;
    console.log(`To run the checks on each save: ${watchCommand}`);
  }
}

await runCommand({
  help: HELP,
  options: {
    language: { type: "string" },
    watch: { type: "boolean", default: false },
    unfold: { type: "boolean", default: false },
  },
  argumentCount: [1, 2],
  run: (options, [slug, folder = slug]) => writeExercise(slug, folder, options),
});
