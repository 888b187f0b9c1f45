import { readLanguageFiles } from "@/server/exercises/language_files.ts";
import type { SignatureJob } from "./mistake_namer.ts";

/** Returns whether a program is its exercise's starter. */
export async function isStarter(
  root: string,
  { slug, source, language }: SignatureJob,
): Promise<boolean> {
  const files = await readLanguageFiles(root, slug, language);
  return files !== undefined && isSameProgram(files.starter, source);
}

/** Compares two programs, apart from blank lines and line ends. */
export function isSameProgram(one: string, other: string): boolean {
  return normalize(one) === normalize(other);
}

function normalize(source: string): string {
  return source.trim().split(/[\r\n]/).map((line) => line.trimEnd()).filter(Boolean).join("\n");
}
