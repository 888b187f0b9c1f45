import type { Edit, Wording } from "@/engine/exercise_files.ts";
import { type DEFAULT_LANGUAGE, locateFiles } from "@/languages/languages.ts";
import { applyEdits, ProgramError } from "@/server/exercises/apply_edits.ts";
import { splitHints } from "@/server/exercises/split_hints.ts";
import { importDefault } from "../mistakes/import_changed.ts";
import { changeProse, selectCodeBlocks } from "./select_code_blocks.ts";

/** An exercise's texts in one language, as Markdown. */
export interface ExerciseTexts {
  readonly task: string;
  readonly hints: readonly string[];
  /** All hints as one text, with the headings of their stages. */
  readonly hintsFile: string;
}

/**
 * Returns an exercise's texts in one of its languages: README.md and hints.md, with the edits of the
 * language's `wording.ts`, and with the language's names. The hints keep only its code blocks.
 *
 * @throws Error if an edit does not apply.
 */
export async function readExerciseTexts(
  root: string,
  slug: string,
  language: typeof DEFAULT_LANGUAGE,
): Promise<ExerciseTexts> {
  const read = (path: string) => Deno.readTextFile(`${root}/${path}`).catch(ignoreMissingFile);
  const readme = await read(`exercises/${slug}/README.md`);
  const hints = selectCodeBlocks(await read(`exercises/${slug}/hints.md`), language.name);
  const { translateText } = language;
  if (translateText === undefined) return createTexts(readme, hints);
  const paths = locateFiles(slug, language);
  const [api, starter, ownHints] = await Promise.all(
    [paths.api, paths.starter, paths.hints].map(read),
  );
  const wordingPath = `exercises/${slug}/${language.subfolder}wording.ts`;
  const wording = await read(wordingPath) === ""
    ? {}
    : await importDefault<Wording>(`${root}/${wordingPath}`);
  const reword = (name: string, text: string, edits: readonly Edit[] = []) => {
    try {
      return applyEdits(text, edits);
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      throw new Error(`${wordingPath}: in ${name}, ${error.message}`, { cause: error });
    }
  };
  const task = translateText(reword("README.md", readme, wording.task), `${api}\n${starter}`);
  // Authors' exercises may have a whole file of hints for the language.
  if (ownHints !== "") return createTexts(task, ownHints);
  // Hints also speak of the names in their own code.
  const names = [api, starter, hints].join("\n");
  const translated = changeProse(
    hints,
    (prose) => translateText(reword("hints.md", prose, wording.hints), names),
  );
  return createTexts(task, translated);
}

function createTexts(task: string, hintsFile: string): ExerciseTexts {
  return { task, hints: splitHints(hintsFile), hintsFile };
}

/** Treats a missing file as an empty one: `deno task check` reports those that are required. */
function ignoreMissingFile(error: unknown): string {
  if (error instanceof Deno.errors.NotFound) return "";
  throw error;
}
