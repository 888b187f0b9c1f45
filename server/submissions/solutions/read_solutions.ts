import { ROOT } from "@/files/root.ts";
import type { Language } from "@/languages/language.ts";
import { DEFAULT_LANGUAGE, locateFiles } from "@/languages/languages.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { readVariants } from "./read_variants.ts";

/** A program that passes all checks. */
export interface AcceptedProgram {
  /** A readable name, such as "Array by index". */
  readonly name: string;
  readonly source: string;
}

/** Solutions of an exercise, only for learners who may see them: see `readSolutionAccess`. */
export interface ExerciseSolutions {
  readonly solution: AcceptedProgram;
  /** Correct programs that differ from the usual solution. */
  readonly variants: readonly AcceptedProgram[];
}

/**
 * Returns an exercise's accepted programs in one of its languages, or undefined if there is no such
 * exercise.
 */
export async function readSolutions(
  slug: string,
  language: Language = DEFAULT_LANGUAGE,
): Promise<ExerciseSolutions | undefined> {
  // Check the slug against the list before using it in a path.
  if (!(await listExerciseSlugs(ROOT)).includes(slug)) return undefined;
  const path = locateFiles(slug, language).solution;
  const variants = await readVariants(ROOT, slug, language);
  return {
    solution: createProgram(path, await Deno.readTextFile(`${ROOT}/${path}`)),
    variants: Array.from(variants, ([path, text]) => createProgram(path, text)),
  };
}

function createProgram(path: string, text: string): AcceptedProgram {
  const lowercaseName = path.replace(/^.*\//, "").replace(/\.\w+$/, "").replaceAll("_", " ");
  // Strip the marker line that guards against bundling, and point the import to the file that
  // learners have.
  const source = text.replace(/^\S+ hidden: .*\n/, "")
    .replace(/"@\/exercises\/[a-z0-9-]+\/api\.ts"/, '"./api.ts"');
  return { name: lowercaseName[0].toUpperCase() + lowercaseName.slice(1), source };
}
