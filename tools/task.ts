/**
 * Runs a task of deno.json: installs the packages, builds what the task needs, and starts its program
 * with its own permissions. The shell of `deno task` cannot pass those on, since it splits a
 * command's output at each space, also within a path.
 *
 * This process loads no package, and starts Deno through `launch.sh`. It must work in any shell.
 * Its `--allow-run` has no list, since Deno would then start nothing while LD_LIBRARY_PATH is set. It
 * runs without V8's compilers, since they do not fit under a low `ulimit -d`. Without them, importing
 * a module such as `node:fs` takes three times as long as starting Deno.
 */
import {
  asksForHelp,
  findCommand,
  listFixedPermissions,
  locateHelp,
  locateSource,
} from "./commands.mjs";
import { createLaunchCommand } from "./install/launch.mjs";
import { hasPackages, type PackageSet } from "./install/packages.ts";
import { refuseOldDeno, refuseWindows } from "./install/requirements.mjs";
import { watchLaunchers } from "./install/watch_launchers.ts";

const FORWARDED_SIGNALS: readonly Deno.Signal[] = ["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT"];
const EXIT_INTERRUPTED = 130;
/** After a hang-up, a terminal no longer counts as one. */
const HAS_TERMINAL = [Deno.stdin, Deno.stdout, Deno.stderr].some((each) => each.isTerminal());

/** These start helpers, such as esbuild, which must end with them. So each gets a process group. */
const BUILDING_TASKS = ["install", "build", "pack"];

/** Id of the running program, or the negative id of its process group. */
let signalTarget: number | undefined;
let isStopping = false;

/**
 * Runs a program with the permissions of a task. If it fails, ends this process with its exit code.
 *
 * @returns its standard output, if that is piped.
 */
async function runProgram(
  task: string,
  programAndArgs: readonly string[],
  stdout: "inherit" | "piped" = "inherit",
): Promise<string> {
  const fixed = task === "install" ? undefined : listFixedPermissions(task, ".");
  const permissions = fixed ?? await (await import("./permissions.ts")).listPermissions(task);
  const flags = ["run", "--no-prompt", ...permissions];
  const [command, args] = createLaunchCommand(Deno.execPath(), [...flags, ...programAndArgs]);
  if (isStopping) Deno.exit(EXIT_INTERRUPTED);
  const detached = BUILDING_TASKS.includes(task) && Deno.build.os !== "windows";
  const child = new Deno.Command(command, { args, stdin: "inherit", stdout, detached }).spawn();
  signalTarget = detached ? -child.pid : child.pid;
  const output = stdout === "piped" ? await new Response(child.stdout).text() : "";
  const { code } = await child.status;
  signalTarget = undefined;
  return code === 0 ? output.trim() : Deno.exit(code);
}

/** Ends the running program, and keeps the next one from starting. */
function stop(signal: Deno.Signal): void {
  // The command runs under `nohup`: see `launch.sh`.
  if (signal === "SIGHUP" && !HAS_TERMINAL) return;
  isStopping = true;
  if (signalTarget === undefined) return;
  try {
    // SIGQUIT would make a build dump its memory into the checkout.
    Deno.kill(signalTarget, signal === "SIGQUIT" ? "SIGTERM" : signal);
  } catch {
    // It got the same signal from the terminal, and has already ended.
  }
}

function choosePackages(task: string, args: readonly string[]): PackageSet {
  // This is how the installed program builds its site.
  if (task === "pack" && args.includes("--to")) return "site";
  return findCommand(task).needsAllPackages ? "all" : "site";
}

function chooseBuild(task: string, args: readonly string[]): string | undefined {
  // Only the check of the whole project reads the built chapter.
  if (task === "check" && args.some((arg) => !arg.startsWith("-"))) return "grader";
  return findCommand(task).build;
}

const [task, ...args] = Deno.args;
// Submitting needs neither a build nor a sandbox.
if (task !== "submit") refuseWindows();
refuseOldDeno(Deno.version.deno);
if (asksForHelp(args)) {
  console.log(Deno.readTextFileSync(locateHelp(task)).trimEnd());
  Deno.exit();
}
for (const signal of FORWARDED_SIGNALS) Deno.addSignalListener(signal, () => stop(signal));
watchLaunchers(() => {
  // A second signal would end a site without waiting for its requests.
  if (!isStopping) stop("SIGTERM");
});
const packages = choosePackages(task, args);
if (!await hasPackages(packages)) {
  await runProgram("install", ["tools/install/install_packages.ts", packages]);
}
const build = chooseBuild(task, args);
if (build !== undefined) await runProgram("build", [`tools/build/build_${build}.ts`]);
const program = task === "start"
  ? await runProgram("build", ["tools/build/build_site.ts", "--copy"], "piped")
  : locateSource(task);
await runProgram(task, [program, ...args]);
Deno.exit();
