import type { Variant } from "@/engine/exercise_files.ts";
import { applyEdits } from "./apply_edits.ts";
import { formatHiddenLine, removeTopComments } from "./hidden_program.ts";

/**
 * Returns a variant's complete program, with its comment at the top, as a file in `variants/` would
 * have it.
 *
 * @param base text of the file that it edits
 * @throws ProgramError if the edits do not apply to it
 */
export function createVariantText(base: string, { why, edits }: Variant, comment?: string): string {
  return formatVariant(why, applyEdits(removeTopComments(base), edits), comment);
}

/** Returns the text of a file in `solutions/<slug>/variants/`. */
export function formatVariant(why: string, source: string, comment = "//"): string {
  return `${formatHiddenLine(comment)}\n${why.replace(/^/gm, `${comment} `)}\n${source}`;
}
