import { diffLines } from "diff";
import type { MistakeProgram } from "@/server/practice/mistake_task.ts";

/** Maximum number of lines to show at once. Longer programs are shown in parts. */
const SHOWN_LINES_MAX = 75;
/** Minimum number of lines in a part. */
const PART_LINES_MIN = 45;

/** Finds the place where a program differs from the correct one. */
export function locateMistake(
  source: string,
  corrected: string,
): Pick<MistakeProgram, "lines" | "part" | "where" | "whereLines"> {
  const allLines = source.trimEnd().split("\n");
  const lines = findWrongLines(source, corrected);
  const part = splitProgram(allLines).find(([, last]) => lines[0] <= last)!;
  return { lines, part, ...findFunction(allLines, lines[0]) };
}

/** Returns the lines that must change. If lines are missing, returns those next to the gap. */
function findWrongLines(source: string, corrected: string): number[] {
  const allLines = source.split("\n");
  const isCode = (number: number) => /[^\s{}()[\];,]/.test(allLines[number - 1] ?? "");
  const wrongLines = new Set<number>();
  let nextLine = 1;
  let wasRemoved = false;
  for (const { added, removed, count } of diffLines(source, corrected)) {
    if (removed) {
      for (let number = nextLine; number < nextLine + count; number++) wrongLines.add(number);
    } else if (added && !wasRemoved) {
      wrongLines.add(allLines[nextLine - 2]?.trim() === "" ? nextLine - 2 : nextLine - 1);
      wrongLines.add(allLines[nextLine - 1]?.trim() === "" ? nextLine + 1 : nextLine);
    }
    if (!added) nextLine += count;
    wasRemoved = removed;
  }
  const sorted = [...wrongLines].sort((one, other) => one - other);
  return sorted.some(isCode) ? sorted.filter(isCode) : sorted;
}

/** Splits a long program at empty lines. Where it is split does not depend on the mistake. */
function splitProgram(lines: readonly string[]): [first: number, last: number][] {
  if (lines.length <= SHOWN_LINES_MAX) return [[1, lines.length]];
  const parts: [number, number][] = [];
  let first = 1;
  lines.forEach((line, index) => {
    const hasLinesLeft = lines.length - index > PART_LINES_MIN / 2;
    if (line !== "" || index + 1 - first < PART_LINES_MIN || !hasLinesLeft) return;
    parts.push([first, index]);
    first = index + 2;
  });
  return [...parts, [first, lines.length]];
}

const FUNCTION_PATTERN = /^(?: {2}(?:private )?|(?:export )?function | {4}def )(\w+)\(.*[{:]$/;

/**
 * Returns the name and lines of the method or function that a line belongs to. The name contains
 * the class if several classes have such a method.
 */
function findFunction(
  lines: readonly string[],
  number: number,
): Pick<MistakeProgram, "where" | "whereLines"> {
  const names = lines.map((line) => line.match(FUNCTION_PATTERN)?.[1]);
  const first = lines.findLastIndex((line, index) =>
    index < number && (names[index] !== undefined || /^\S.*[{:]$/.test(line))
  );
  const name = names[first];
  if (name === undefined) return { where: "", whereLines: [0, 0] };
  const last = findEndOfFunction(lines, first);
  const isUnique = names.filter((each) => each === name).length === 1;
  const [className] = lines.slice(0, first).join("\n").match(/(?<=^(?:export )?class )\w+/gm)
    ?.slice(-1) ?? [];
  return {
    where: isUnique || className === undefined ? name : `${className}.${name}`,
    whereLines: [first + 1, last + 1],
  };
}

/** Returns the index of a function's closing brace, or in Python, of its last indented line. */
function findEndOfFunction(lines: readonly string[], first: number): number {
  if (lines[first].endsWith("{")) {
    return lines.indexOf(lines[first].startsWith(" ") ? "  }" : "}", first);
  }
  const next = lines.findIndex((line, index) => index > first && /^ {0,4}\S/.test(line));
  return lines.findLastIndex((line, index) => line !== "" && (next === -1 || index < next));
}
