import { ProgramError } from "@/server/exercises/apply_edits.ts";
import { removeTopComments } from "@/server/exercises/hidden_program.ts";
import { formatVariant } from "@/server/exercises/variant.ts";
import type { ExerciseFolders } from "../check/exercise_folders.ts";
import { buildVariants } from "./correct_programs.ts";
import { readProgramName } from "./drafts.ts";
import { findEdits } from "./find_edits.ts";
import { readReason } from "./program_text.ts";
import { putCatalogEntries } from "./put_catalog_entries.ts";

/** Writes a variant as a complete program. A new variant starts as a copy of the solution. */
export function createVariantDraft(folders: ExerciseFolders, name: string): string {
  const { variants = {} } = folders;
  const { sources, complaints } = buildVariants(folders);
  if (complaints.has(name)) throw new ProgramError(complaints.get(name));
  const why = variants[name]?.why ?? "Explain what is unusual about the program.";
  return formatVariant(why, sources.get(name) ?? readBase(folders));
}

/**
 * Converts a file of `variants/` to edits. Returns the new text of `variants.ts`.
 *
 * @throws ProgramError if it is the same program as another one, or does not say what is unusual
 */
export function saveVariant(folders: ExerciseFolders, path: string): string {
  const { slug } = folders;
  const files = new Map(folders.files);
  const text = files.get(path)!;
  files.delete(path);
  const why = readReason(text);
  if (why === "") {
    throw new ProgramError(`${path}: in line 2, explain what is unusual: // <reason>`);
  }
  const name = readProgramName(path);
  const of = folders.variants?.[name]?.of;
  const variant = { why, of, edits: findEdits(readBase(folders, of), removeTopComments(text)) };
  const variants = { ...folders.variants, [name]: variant };
  const { complaints } = buildVariants({ ...folders, files, variants });
  if (complaints.has(name)) throw new ProgramError(complaints.get(name));
  return putCatalogEntries("variant", files.get(`solutions/${slug}/variants.ts`), {
    [name]: variant,
  });
}

function readBase({ slug, files }: ExerciseFolders, of = "solution"): string {
  return removeTopComments(files.get(`solutions/${slug}/${of}.ts`) ?? "");
}
