/** Starts Deno through `tools/launch.sh`, from Node and from Deno. */
import process from "node:process";
import { isatty } from "node:tty";
import { fileURLToPath } from "node:url";

const SCRIPT = fileURLToPath(new URL("../launch.sh", import.meta.url));

/**
 * Returns the program and the arguments that run Deno, whatever the user's shell has set.
 *
 * @param {string} deno the path of Deno.
 * @param {readonly string[]} args
 * @returns {[string, string[]]}
 */
export function createLaunchCommand(deno, args) {
  // Windows has no such shell, and runs only `deno task submit`.
  return process.platform === "win32" ? [deno, [...args]] : ["/bin/sh", [SCRIPT, deno, ...args]];
}

/** Lets this process outlast a hang-up if it has no terminal, as the script does for its program. */
export function ignoreHangUpWithoutTerminal() {
  if (!hasTerminal()) process.on("SIGHUP", () => {});
}

export function hasTerminal() {
  return [0, 1, 2].some((descriptor) => isatty(descriptor));
}
