import { readFile, stat } from "node:fs/promises";
import { basename } from "node:path";
import type { Language } from "@/languages/language.ts";
import { findLanguageOfFile } from "@/languages/languages.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { assertSourceSize, decodeSource } from "@/server/submissions/decode_source.ts";
import { UsageError } from "../terminal/usage_error.ts";
import { detectOtherLanguage } from "./detect_other_language.ts";

/**
 * Reads a program, with the same rules as the site. All commands read programs this way.
 *
 * @throws UsageError if there is no such file, RequestError if it cannot be graded.
 */
export async function readProgram(file: string): Promise<string> {
  const source = decodeSource(await readBytes(file));
  const chosen = findLanguageOfFile(file);
  const actual = detectOtherLanguage(source, chosen.name);
  if (actual === undefined) return source;
  throw new RequestError(
    422,
    "wrong-ending",
    `${file} looks like ${actual.title}, but its name does not end with ${actual.extension}, so ` +
      `it counts as ${chosen.title}. Rename it to ${suggestName(file, actual)}, and try again.`,
  );
}

async function readBytes(file: string): Promise<Uint8Array> {
  try {
    // A huge file may not fit in memory.
    const stats = await stat(file);
    if (stats.isFile()) assertSourceSize(stats.size);
    return await readFile(file);
  } catch (error) {
    if (error instanceof RequestError) throw error;
    const { code } = error as { code?: string };
    if (code === "ENOENT") throw new UsageError(`There is no file ${file}`);
    if (code === "EISDIR") throw new UsageError(`${file} is a folder`);
    throw new UsageError(`Cannot read ${file}: ${(error as Error).message}`);
  }
}

function suggestName(file: string, { extension }: Language): string {
  return basename(file).replace(/(?:\.(?:js|py|ts|txt))+$/i, "") + extension;
}
