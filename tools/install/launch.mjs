/** Starts Deno through `tools/launch.sh`, from Node and from Deno. */
import { isWindows } from "./requirements.mjs";

const SCRIPT = `${import.meta.dirname}/../launch.sh`;

/**
 * Returns the program and the arguments that run Deno, whatever the user's shell has set.
 *
 * @param {string} deno the path of Deno.
 * @param {readonly string[]} args
 * @returns {[string, string[]]}
 */
export function createLaunchCommand(deno, args) {
  // Windows has no such shell, and runs only `deno task submit`.
  return isWindows() ? [deno, [...args]] : ["/bin/sh", [SCRIPT, deno, ...args]];
}
