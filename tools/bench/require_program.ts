import { findOnPath } from "../test/find_on_path.ts";

/** Skips a benchmark. The message says what to install. */
export class MissingProgramError extends Error {
  override name = "MissingProgramError";
}

/** Returns the path of a program. Throws a MissingProgramError if it is not installed. */
export async function requireProgram(name: string, debianPackage: string): Promise<string> {
  const path = await findOnPath([name]);
  if (path !== undefined) return path;
  throw new MissingProgramError(`${name} is missing: run "sudo apt-get install ${debianPackage}"`);
}
