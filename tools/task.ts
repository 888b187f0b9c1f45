/**
 * Runs a task of deno.json: installs the packages, builds what the task needs, and starts its program
 * with its own permissions. The shell of `deno task` cannot pass those on, since it splits a
 * command's output at each space, also within a path.
 *
 * This process loads no package, and starts only Deno. Its `--allow-run` has no list, since Deno
 * would then start nothing while a variable such as LD_LIBRARY_PATH is set.
 */
import { existsSync } from "node:fs";
import { listPermissions, locateProgram } from "./permissions.ts";

const TASKS_WITH_SITE = ["bench", "check", "generate", "grader", "ok", "pack", "start", "test"];
const TASKS_WITH_GRADER = ["gate", "grade", "replay", "score"];

const FORWARDED_SIGNALS: readonly Deno.Signal[] = Deno.build.os === "windows"
  ? []
  : ["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT"];

/** Runs Deno. If it fails, ends this process with its exit code. */
async function runDeno(args: string[]): Promise<void> {
  const child = new Deno.Command(Deno.execPath(), { args, stdin: "inherit" }).spawn();
  const listeners = FORWARDED_SIGNALS.map((signal) =>
    [signal, () => forward(signal, child)] as const
  );
  for (const listener of listeners) Deno.addSignalListener(...listener);
  const { code } = await child.status;
  for (const listener of listeners) Deno.removeSignalListener(...listener);
  if (code !== 0) Deno.exit(code);
}

function forward(signal: Deno.Signal, child: Deno.ChildProcess): void {
  try {
    child.kill(signal);
  } catch {
    // It got the same signal from the terminal, and has already ended.
  }
}

async function runProgram(task: string, program: string, args: string[] = []): Promise<void> {
  await runDeno(["run", ...await listPermissions(task), program, ...args]);
}

/** Returns the path of the site's program, in a copy that later builds leave alone. */
async function copySite(): Promise<string> {
  const args = ["run", ...await listPermissions("build"), "tools/build/copy_site.ts"];
  const { code, stdout } = await new Deno.Command(Deno.execPath(), { args, stderr: "inherit" })
    .output();
  return code === 0 ? new TextDecoder().decode(stdout).trim() : Deno.exit(code);
}

// In a terminal, Deno would ask for a missing permission. The programs expect a refusal, and so do
// the processes that they start.
Deno.env.set("DENO_NO_PROMPT", "1");
const [task, ...args] = Deno.args;
if (!existsSync("node_modules/esbuild")) console.error("Downloading packages, once");
await runDeno(["install", "--quiet"]);
if (TASKS_WITH_SITE.includes(task)) await runProgram("build", locateProgram("build"));
if (TASKS_WITH_GRADER.includes(task)) await runProgram("build", "tools/build/build_grader.ts");
await runProgram(task, task === "start" ? await copySite() : locateProgram(task), args);
