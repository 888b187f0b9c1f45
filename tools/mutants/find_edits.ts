import { diffArrays } from "diff";
import type { Edit } from "@/engine/exercise_files.ts";
import { occursOnce } from "@/server/exercises/apply_edits.ts";

/** A line of a diff, which occurs in the base, in the program, or in both. */
interface DiffLine {
  readonly text: string;
  readonly inBase: boolean;
  readonly inProgram: boolean;
}

/**
 * Finds edits that turn `base` into `program`. Each contains the changed lines, and as many lines
 * around them as needed for a unique search text.
 */
export function findEdits(base: string, program: string): Edit[] {
  const lines = diffLines(base, program);
  const isInEdit = lines.map(({ inBase, inProgram }) => inBase !== inProgram);
  for (;;) {
    const ranges = listChangedRanges(isInEdit);
    const edits = ranges.map(([from, to]) =>
      createEdit(lines.slice(from, to), to === lines.length)
    );
    // An edit that contains all lines cannot grow, even if its search text is empty.
    const ambiguousIndex = ranges.findIndex(([from, to], index) =>
      to - from < lines.length && !occursOnce(base, edits[index][0])
    );
    if (ambiguousIndex === -1) return edits.map((edit) => trimIndent(base, edit));
    const [from, to] = ranges[ambiguousIndex];
    // Add a line before and a line after in turn. Begin with the one before, such as the first line
    // of a function, which identifies the place best.
    const extendsBefore = from > 0 && ((to - from) % 2 === 1 || to === lines.length);
    isInEdit[extendsBefore ? from - 1 : to] = true;
  }
}

function diffLines(base: string, program: string): DiffLine[] {
  return diffArrays(base.split("\n"), program.split("\n")).flatMap(({ value, added, removed }) =>
    value.map((text) => ({ text, inBase: !added, inProgram: !removed }))
  );
}

/** Returns ranges of consecutive lines that belong to an edit. The end is excluded. */
function listChangedRanges(isInEdit: readonly boolean[]): [from: number, to: number][] {
  const ranges: [number, number][] = [];
  isInEdit.forEach((isIncluded, index) => {
    if (!isIncluded) return;
    if (isInEdit[index - 1]) ranges.at(-1)![1] = index + 1;
    else ranges.push([index, index + 1]);
  });
  return ranges;
}

function createEdit(lines: readonly DiffLine[], isAtEnd: boolean): Edit {
  const before = lines.filter(({ inBase }) => inBase).map(({ text }) => text);
  const after = lines.filter(({ inProgram }) => inProgram).map(({ text }) => text);
  if (after.length > 0) return [before.join("\n"), after.join("\n")];
  // A deleted line also needs its line break removed.
  return [before.map((line) => isAtEnd ? `\n${line}` : `${line}\n`).join(""), ""];
}

/**
 * Removes indentation that both sides of a one-line edit share, if the search text stays unique.
 */
function trimIndent(base: string, [search, replacement]: Edit): Edit {
  const [indent] = search.match(/^ */)!;
  const trimmedSearch = search.slice(indent.length);
  const canTrim = !search.includes("\n") && !replacement.includes("\n") &&
    replacement.startsWith(indent) && occursOnce(base, trimmedSearch);
  return canTrim ? [trimmedSearch, replacement.slice(indent.length)] : [search, replacement];
}
