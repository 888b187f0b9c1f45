import { locateProgram } from "@/tools/permissions.ts";
import { computeTaskPermissions } from "./start_site.ts";

export interface TaskResult {
  readonly code: number;
  readonly output: string;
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
  const { code, stdout, stderr } = await (await createTaskCommand(...args)).output();
  return { code, output: [stdout, stderr].map((each) => new TextDecoder().decode(each)).join("") };
}
