import { getLanguage, locateFiles } from "@/languages/languages.ts";
import { formatVariant } from "@/server/exercises/variant.ts";
import type { ExerciseFolders } from "../check/exercise_folders.ts";
import { buildCatalog, type BuiltPrograms } from "./build_catalog.ts";

/** The solution of an exercise, or a variant. */
export interface CorrectProgram {
  /** Value of `of` in mutants of this program: `solution`, or a name like `variants/by_index`. */
  readonly name: string;
  /** Path of its file, or location of its entry in `variants.ts`. */
  readonly place: string;
  /** Text of its file, or the text that its file would have. */
  readonly text: string;
}

/** Lists the solution and all variants. Leaves out invalid ones: see `buildVariants`. */
export function listCorrectPrograms(folders: ExerciseFolders): CorrectProgram[] {
  const { slug, variants = {} } = folders;
  const language = getLanguage(folders.language);
  const built = [...buildVariants(folders).sources].map(([name, source]) => ({
    name: `variants/${name}`,
    place: `${locateFiles(slug, language).solutions}variants.ts: ${name}`,
    text: formatVariant(variants[name].why, source, language.comment),
  }));
  return [...listProgramFiles(folders), ...built];
}

/** Applies the edits in an exercise's `variants.ts`. */
export function buildVariants(folders: ExerciseFolders): BuiltPrograms {
  const { slug, variants = {} } = folders;
  const folder = `${locateFiles(slug, getLanguage(folders.language)).solutions}variants`;
  const catalog = { path: `${folder}.ts`, entries: variants, folder };
  return buildCatalog(catalog, listProgramFiles(folders));
}

function listProgramFiles({ slug, language, files }: ExerciseFolders): CorrectProgram[] {
  const { solution, solutions: folder } = locateFiles(slug, getLanguage(language));
  return [...files]
    .filter(([path]) => path === solution || path.startsWith(`${folder}variants/`))
    .map(([path, text]) => ({
      name: path.slice(folder.length, path.lastIndexOf(".")),
      place: path,
      text,
    }));
}
