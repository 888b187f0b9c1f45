import { type InvisibleSyntax, listInvisibleCharacters } from "@/languages/invisible_characters.ts";
import type { ProgramDiagnostic } from "./protocol.ts";

/** Code that was pasted from a web page can have one in every line. */
const PROBLEMS_MAX = 100;

/** Returns a program's invisible characters, if any. They replace the errors that they cause. */
export function diagnoseInvisibleCharacter(
  source: string,
  syntax: InvisibleSyntax,
): ProgramDiagnostic[] | undefined {
  const found = listInvisibleCharacters(source, syntax).slice(0, PROBLEMS_MAX);
  return found.length === 0 ? undefined : found.map((each) => ({ ...each, severity: "error" }));
}
