import { type Options, transform } from "sucrase";
import type { SourcePosition } from "@/engine/types.ts";
import { GuestError } from "@/engine/world/guest.ts";
import { createSyntaxError } from "@/languages/load_error.ts";

/** JavaScript with a mapping to the positions in the learner's TypeScript. */
export interface StrippedProgram {
  readonly code: string;
  /** Sucrase treats namespaces as types, and has silently removed their code. */
  readonly namespaces: readonly Required<SourcePosition>[];
  /** Converts a position in `code`, whose columns start at 0, to one in the learner's file. */
  locate(line: number, column: number): Required<SourcePosition>;
}

/**
 * Removes the types from a TypeScript file without moving lines.
 *
 * @throws GuestError with line and column if the file is not valid TypeScript.
 */
export function stripTypes(source: string): StrippedProgram {
  refuseFences(source);
  try {
    const { code } = transform(source, SUCRASE_OPTIONS);
    let locate: StrippedProgram["locate"] | undefined;
    return {
      code,
      namespaces: findNamespaces(source, code),
      locate: (line, column) => (locate ??= createLocate(source, code))(line, column),
    };
  } catch (error) {
    if (isTooDeep(error)) throw error;
    throw convertSucraseError(error, source);
  }
}

const TOKEN = /[\w$]+|\S/g;

const SUCRASE_OPTIONS: Options = {
  transforms: ["typescript"],
  disableESTransforms: true,
  preserveDynamicImport: true,
  filePath: "program.ts",
};

/**
 * Rejects a program that was pasted with its Markdown fence. To a parser, a fence is an empty
 * template followed by the start of another one, so its error message would point to some later
 * backtick.
 */
function refuseFences(source: string): void {
  const lines = source.split("\n");
  const hasText = (line: string) => line.trim() !== "";
  const first = lines.findIndex(hasText);
  const last = lines.findLastIndex(hasText);
  const index = lines[first]?.trimStart().startsWith("```")
    ? first
    : lines[last]?.trim() === "```"
    ? last
    : undefined;
  if (index === undefined) return;
  const column = lines[index].indexOf("```") + 1;
  throw createSyntaxError(
    { line: index + 1, column },
    "``` is Markdown, not TypeScript: delete it.",
  );
}

function findNamespaces(source: string, code: string): Required<SourcePosition>[] {
  if (!source.includes("namespace") && !source.includes("module")) return [];
  const codeLines = code.split("\n");
  return source.split("\n").flatMap((line, index) => {
    const match = /^(\s*(?:export\s+)?)(namespace|module)\s+[\w.]+\s*\{/.exec(line);
    // The word is still in the code, so it was not a namespace, but part of a comment or a string.
    if (match === null || codeLines[index]?.includes(match[2])) return [];
    return [{ line: index + 1, column: match[1].length + 1 }];
  });
}

/** Compares the lines, since Sucrase's source map has wrong columns after most template strings. */
function createLocate(source: string, code: string): StrippedProgram["locate"] {
  const [sourceLines, codeLines] = [source.split("\n"), code.split("\n")];
  const shiftsByLine: number[][] = [];
  return (line, column) => {
    shiftsByLine[line] ??= listShifts(sourceLines[line - 1] ?? "", codeLines[line - 1] ?? "");
    return { line, column: column + (shiftsByLine[line][column] ?? 0) + 1 };
  };
}

/** Returns for each column of a line without types how much further right it was with them. */
function listShifts(original: string, stripped: string): number[] {
  const tokens = original.matchAll(TOKEN);
  const shifts = new Array<number>(stripped.length);
  for (const { 0: text, index } of stripped.matchAll(TOKEN)) {
    let found = tokens.next().value;
    while (found !== undefined && found[0] !== text) found = tokens.next().value;
    shifts.fill((found?.index ?? index) - index, index, index + text.length);
  }
  // A token may also occur in the type before it, so count the end of the line from the right.
  const shift = original.length - stripped.length;
  let start = stripped.length;
  while (start > 0 && stripped[start - 1] === original[start - 1 + shift]) start--;
  return shifts.fill(shift, start);
}

/** Returns whether an error means that a recursive walk of the syntax tree overflowed the stack. */
export function isTooDeep(error: unknown): boolean {
  return error instanceof Error && /call stack|too much recursion/.test(error.message);
}

function convertSucraseError(error: unknown, source: string): GuestError {
  const message = error instanceof Error ? error.message : String(error);
  // Sucrase's format: "Error transforming program.ts: Unexpected token (3:5)".
  const match = /^(?:Error transforming [^:]*: )?([\s\S]*?) \((\d+):(\d+)\)$/.exec(message);
  if (match === null) return new GuestError(`This is not TypeScript: ${message}`);
  const [, what, line, column] = match;
  const problem = isAtEnd(source, Number(line)) ? UNEXPECTED_END_MESSAGE : what;
  return createSyntaxError({ line: Number(line), column: Number(column) }, `${problem}.`);
}

const UNEXPECTED_END_MESSAGE =
  "The file ends, and something is still open: look for a missing }, ) or ]";

/** Returns whether the given line and all lines after it are empty. */
function isAtEnd(source: string, line: number): boolean {
  return source.split("\n").slice(line - 1).join("").trim() === "";
}
