import { existsSync } from "node:fs";
import { dirname } from "node:path";

/**
 * Writes a temporary file and renames it, so that a starting server never reads an incomplete one.
 * Writes nothing if the file is up to date.
 */
export async function writeJson(path: string, value: unknown): Promise<void> {
  const text = JSON.stringify(value);
  if (existsSync(path) && text === await Deno.readTextFile(path)) return;
  await Deno.mkdir(dirname(path), { recursive: true });
  const temporaryPath = `${path}.${crypto.randomUUID()}`;
  await Deno.writeTextFile(temporaryPath, text);
  await Deno.rename(temporaryPath, path);
}
