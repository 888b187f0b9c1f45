import { readFile } from "node:fs/promises";
import { decodeSource } from "@/server/submissions/decode_source.ts";
import { UsageError } from "../terminal/usage_error.ts";

/**
 * Reads a program, with the same rules as the site.
 *
 * @throws UsageError if there is no such file, RequestError if it cannot be graded.
 */
export async function readProgram(file: string): Promise<string> {
  let bytes: Uint8Array;
  try {
    bytes = await readFile(file);
  } catch (error) {
    const { code } = error as { code?: string };
    if (code === "ENOENT") throw new UsageError(`There is no file ${file}`);
    if (code === "EISDIR") throw new UsageError(`${file} is a folder`);
    throw new UsageError(`Cannot read ${file}: ${(error as Error).message}`);
  }
  return decodeSource(bytes);
}
