import { collectOutput } from "@/tests/server/start_site.ts";
import { limitWait } from "./wait.ts";

export interface StartedProgram {
  /** Resolves when the program has printed a line that matches. */
  find(pattern: RegExp): Promise<RegExpMatchArray>;
  stop(): Promise<void>;
}

/** Starts the program that an environment variable names, with a home folder of its own. */
export function startProgram(
  variable: "FIREFOX" | "WEBKIT_DRIVER" | "XVFB",
  args: readonly string[],
  env: Readonly<Record<string, string>> & { readonly HOME: string },
): StartedProgram {
  const path = Deno.env.get(variable);
  if (path === undefined) throw new Error(`Set ${variable} to the path of the program.`);
  const process = new Deno.Command(path, {
    args: [...args],
    // The user's settings, such as a proxy or a desktop session, must not reach the browser.
    clearEnv: true,
    env: { PATH: Deno.env.get("PATH") ?? "", LANG: "C.UTF-8", TMPDIR: env.HOME, ...env },
    stdin: "null",
    stdout: "piped",
    stderr: "piped",
  }).spawn();
  const output = collectOutput(process);
  let hasEnded = false;
  const ended = process.status.then(() => hasEnded = true);
  return {
    find: output.find,
    async stop() {
      if (!hasEnded) process.kill("SIGTERM");
      await limitWait(Promise.all([ended, output.ended]), `${variable} to end`);
    },
  };
}
