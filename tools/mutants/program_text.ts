import { HIDDEN_LINE, removeTopComments } from "@/server/exercises/hidden_program.ts";

/** A wrong program in a file of its own, in `solutions/<slug>/wrong/`. */
export interface WrongProgram {
  readonly fails: string;
  readonly why: string;
  /** Code without the comment lines at the top, as a learner would write it. */
  readonly source: string;
}

const LINE_WIDTH = 100;

/**
 * Returns the program's text, starting with comments that name the failing check and the reason.
 */
export function formatWrongProgram({ fails, why, source }: WrongProgram): string {
  return [`// FAILS: ${fails}`, HIDDEN_LINE, ...wrapComment(why), "", source].join("\n");
}

/** Parses the output of `formatWrongProgram`. Missing fields are empty. */
export function parseWrongProgram(text: string): WrongProgram {
  return {
    fails: readExpectedFailure(text) ?? "",
    why: readReason(text).replaceAll("\n", " ").trim(),
    source: removeTopComments(text),
  };
}

/** Returns why a program is wrong or unusual, as the comment lines at its top say. */
export function readReason(text: string): string {
  const [header] = text.match(/^(?:\/\/.*\n)*/)!;
  return header.trimEnd().split("\n")
    .filter((line) => line !== HIDDEN_LINE && !line.startsWith("// FAILS:"))
    .map((line) => line.replace(/^\/\/ ?/, ""))
    .join("\n");
}

/** Returns the check that a wrong program must fail, according to its first line. */
export function readExpectedFailure(text: string): string | undefined {
  return text.match(/^\/\/ FAILS: ([a-z0-9-]+)\n/)?.[1];
}

function wrapComment(text: string): string[] {
  const lines = ["//"];
  for (const word of text.split(/\s+/)) {
    const line = `${lines.at(-1)} ${word}`;
    if (line.length > LINE_WIDTH) lines.push(`// ${word}`);
    else lines[lines.length - 1] = line;
  }
  return lines;
}
