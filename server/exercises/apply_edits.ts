import type { Edit } from "@/engine/exercise_files.ts";

/** Thrown if a mutant or variant is invalid. The message explains the problem and the fix. */
export class ProgramError extends Error {
  override readonly name = "ProgramError";
}

/**
 * Replaces each search text in `base`. The order of the edits does not matter, since all of them
 * refer to the original text.
 *
 * @throws ProgramError if a search text does not occur exactly once, or if two of them overlap
 */
export function applyEdits(base: string, edits: readonly Edit[]): string {
  const locatedEdits = edits.map(([search, replacement]) => ({
    search,
    replacement,
    at: findOnce(base, search),
  })).sort((one, other) => one.at - other.at);
  let text = "";
  let previousEnd = 0;
  for (const { search, replacement, at } of locatedEdits) {
    if (at < previousEnd) {
      throw new ProgramError(`two edits overlap at ${quoteSearchText(search)}: combine them`);
    }
    text += base.slice(previousEnd, at) + replacement;
    previousEnd = at + search.length;
  }
  return text + base.slice(previousEnd);
}

/** Returns whether a search text occurs exactly once in `base`. */
export function occursOnce(base: string, search: string): boolean {
  const at = base.indexOf(search);
  return search !== "" && at !== -1 && at === base.lastIndexOf(search);
}

function findOnce(base: string, search: string): number {
  if (occursOnce(base, search)) return base.indexOf(search);
  if (search === "") throw new ProgramError("a search text is empty: use a line next to it");
  const text = quoteSearchText(search);
  throw new ProgramError(
    base.includes(search)
      ? `${text} occurs more than once: add a line before or after it`
      : `${text} does not occur: update the search text`,
  );
}

/** Quotes the first line of a search text, which is enough to recognize the edit. */
function quoteSearchText(search: string): string {
  const [first, ...others] = search.trim().split("\n");
  return `"${first}${others.length > 0 ? " …" : ""}"`;
}
