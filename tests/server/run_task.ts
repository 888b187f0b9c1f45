import { locateProgram } from "@/tools/permissions.ts";
import { computeTaskPermissions } from "./start_site.ts";

export interface TaskResult {
  readonly code: number;
  /** Standard output, followed by standard error. */
  readonly output: string;
  readonly stdout: string;
}

/** Returns a command with the permissions of its task. */
export async function createTaskCommand(
  name: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<Deno.Command> {
  const deno = Deno.execPath();
  const options = {
    env: { NO_COLOR: "1", ...env },
    stdin: "null",
    stdout: "piped",
    stderr: "piped",
  } as const;
  const flags = await computeTaskPermissions(name, env);
  const denoArgs = ["run", "--no-prompt", ...flags, locateProgram(name), ...args];
  return new Deno.Command(deno, { ...options, args: denoArgs });
}

/** Runs a command, and returns its output and exit code. */
export async function runTask(...args: Parameters<typeof createTaskCommand>): Promise<TaskResult> {
  const result = await (await createTaskCommand(...args)).output();
  const [stdout, stderr] = [result.stdout, result.stderr].map((each) =>
    new TextDecoder().decode(each)
  );
  return { code: result.code, output: stdout + stderr, stdout };
}
