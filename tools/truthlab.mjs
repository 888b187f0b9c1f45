#!/usr/bin/env node
/** The command of the installed package. It runs the others with the Deno that it depends on. */
import "./install/refuse_old_node.mjs";
import { spawn, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { homedir } from "node:os";
import { basename, delimiter, dirname, join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { isatty } from "node:tty";
import { parseEnv } from "node:util";
import { asksForHelp, COMMANDS, INSTALLED_COMMANDS, listFixedPermissions } from "./commands.mjs";
import { locateHelp, locateSource } from "./commands.mjs";
import { findProgram, locateBuild } from "./install/build_program.mjs";
import { addDependencies, findExercises, listSlugs } from "./install/find_exercises.mjs";
import { findOwnFolder, findOwnFolderForBackup } from "./install/find_own_folder.mjs";
import { rememberOwnFolder } from "./install/find_own_folder.mjs";
import { createLaunchCommand } from "./install/launch.mjs";
import { replaceTaskNames } from "./install/replace_task_names.mjs";
import { refuseOldDeno, refuseWindows } from "./install/requirements.mjs";
import { selectExercises } from "./install/select_exercises.mjs";
import { showOriginalPaths } from "./install/show_original_paths.mjs";
import {
  buildGrader,
  getDenoOptions,
  locateKnownResults,
  openWorkspace,
} from "./install/workspace.mjs";

const PACKAGE = dirname(import.meta.dirname);
const read = (path) => JSON.parse(readFileSync(join(PACKAGE, path), "utf8"));
const EXIT_USAGE = 64;
const CONFIG_FOLDER = process.env.XDG_CONFIG_HOME || join(homedir(), ".config");
const SETTINGS_FILE = join(CONFIG_FOLDER, "truthlab.env");

function formatHelp() {
  const lines = INSTALLED_COMMANDS
    .map((name) => `  ${name.padEnd(18)}${COMMANDS[name].installed.summary}`);
  return `Truthlab: a course on distributed agreement, with a grader.

  truthlab COMMAND [ARGUMENTS]

${lines.join("\n")}

"truthlab COMMAND --help" explains a command. The site's data is in ${dataDir()}.
Set DATA_DIR to use another folder, PORT for a port other than 8000, and EXERCISES_DIR to add
exercises of your own. Every command also reads its settings from ${SETTINGS_FILE}.

The manuals (docs/) and the course's own exercises are in ${PACKAGE}`;
}

/** @param {string} name */
function readHelp(name) {
  return COMMANDS[name].installed.authorHelp ??
    replaceTaskNames(readFileSync(join(PACKAGE, locateHelp(name)), "utf8")).trimEnd();
}

/** A backup or a new token must reach the same data as the service. The shell takes precedence. */
function loadSettings() {
  const settings = parseEnv(new TextDecoder().decode(readFileSync(SETTINGS_FILE)));
  for (const [name, value] of Object.entries(settings)) {
    const isFolder = name.endsWith("_DIR") && value !== "";
    // Only a shell expands it, and systemd reads this file too.
    if (value.startsWith("~/")) fail(`${SETTINGS_FILE}: write the full path in ${name}, without ~`);
    // A user service starts in the home folder.
    process.env[name] ??= isFolder ? resolve(homedir(), value) : value;
  }
}

function dataDir() {
  const { DATA_DIR, XDG_DATA_HOME } = process.env;
  return DATA_DIR || join(XDG_DATA_HOME || join(homedir(), ".local/share"), "truthlab");
}

/**
 * Returns the path of the Deno that npm installed with this package, or else of any Deno on the
 * PATH.
 */
function findDeno() {
  const { platform, arch } = process;
  const name = `@deno/${platform}-${arch}${platform === "linux" ? "-glibc" : ""}`;
  const isMusl = platform === "linux" && !process.report.getReport().header.glibcVersionRuntime;
  const packaged = isMusl ? undefined : findInPackage(`${name}/deno`);
  return packaged ?? findDenoOnPath() ?? fail(explainMissingDeno(name, isMusl));
}

/** Ends this process if that Deno is too old. */
function findDenoOnPath() {
  const folders = (process.env.PATH ?? "").split(delimiter);
  const deno = folders.map((folder) => join(folder, "deno")).find((path) => existsSync(path));
  if (deno === undefined) return undefined;
  const { stdout } = spawnSync(deno, ["--version"], { encoding: "utf8" });
  const version = stdout?.match(/^deno (\S+)/)?.[1];
  if (version !== undefined) refuseOldDeno(version);
  return deno;
}

function findInPackage(path) {
  try {
    return createRequire(import.meta.url).resolve(path);
  } catch {
    return undefined;
  }
}

function explainMissingDeno(name, isMusl) {
  const packages = read("package.json").optionalDependencies;
  if (!isMusl && Object.hasOwn(packages, name)) {
    return `npm did not install ${name}: install Truthlab again, with --include=optional`;
  }
  const advice = `put Deno ${Object.values(packages)[0]} or later on the PATH`;
  return isMusl
    ? `npm has no Deno for Linux with musl, such as Alpine: ${advice} (apk add deno), or use ` +
      "Debian or the container in docs/deployment.md"
    : `npm has no Deno for ${process.platform}-${process.arch}: ${advice}`;
}

function fail(message, code = 1) {
  console.error(`truthlab: ${message}`);
  process.exit(code);
}

function failWithoutCheckout(task, instead) {
  const advice = instead === undefined ? "" : `. ${instead}`;
  fail(
    `"${task}" needs a checkout of Truthlab: run "deno task ${task}" there${advice}`,
    EXIT_USAGE,
  );
}

function run(name, args) {
  const { build, installed } = COMMANDS[name];
  const isForAuthors = installed.authorHelp !== undefined;
  const option = installed.checkoutOptions?.find((option) => args.includes(option));
  if (option !== undefined) failWithoutCheckout(`${name} ${option}`);
  const own = findOwnFolder(dataDir());
  const needsOwn = isForAuthors || installed.writesExercises;
  if (needsOwn && own === undefined) {
    fail("set EXERCISES_DIR to the folder of your own exercises", EXIT_USAGE);
  }
  if (isForAuthors && listSlugs(own).length === 0) {
    fail(`${own} has no exercises: create one with "truthlab new exercise SLUG"`, EXIT_USAGE);
  }
  if (installed.isService && own !== undefined && listSlugs(own).length === 0) {
    console.error(
      `Warning: EXERCISES_DIR is ignored, since ${join(own, "exercises")} has no exercise. ` +
        'Set it to the folder that contains "exercises", "graders" and "solutions".',
    );
  }
  if (needsOwn) mkdirSync(own, { recursive: true });
  // Outlast a hang-up without a terminal, as `launch.sh` lets its program do.
  if (![0, 1, 2].some(isatty)) process.on("SIGHUP", () => {});
  const installation = { home: PACKAGE, deno: findDeno(), own };
  const acceptsAnyExercises = installed.ignoresExercises;
  const skipsBuild = installed.writesExercises &&
    !existsSync(locateBuild({ home: PACKAGE, acceptsAnyExercises }));
  if (isForAuthors || skipsBuild || build === "grader") {
    return runWithoutSite(name, args, installation);
  }
  const root = findProgram({ ...installation, acceptsAnyExercises });
  if (name === "start" && own !== undefined) rememberOwnFolder(dataDir(), own);
  runBundled(name, { args }, { root, deno: installation.deno, cwd: needsOwn ? own : undefined });
}

/** Runs a command that needs only some exercises: in a build that has them, or in a workspace. */
async function runWithoutSite(name, givenArgs, installation) {
  const { home, deno, own } = installation;
  const { build, installed: { authorHelp, writesExercises } } = COMMANDS[name];
  const exercises = findExercises(installation);
  const input = name === "replay" && givenArgs.includes("-")
    ? await text(process.stdin)
    : undefined;
  const { slugs, args } = selectExercises(name, givenArgs, { exercises, own, input });
  const call = { args, input };
  if (authorHelp === undefined) {
    const isBuiltIn = slugs.length > 0 &&
      addDependencies(exercises, slugs).every((slug) => exercises.get(slug) === home);
    for (const folder of isBuiltIn ? [undefined, own] : [own]) {
      const root = locateBuild({ home, own: folder });
      // A workspace can say what is wrong with an exercise that the build has left out.
      const hasAll = existsSync(root) && !slugs.some((slug) => listLeftOut(root).includes(slug));
      if (hasAll) return runBundled(name, call, { root, deno });
    }
  }
  const workspace = openWorkspace(installation, slugs);
  if (build !== undefined) buildGrader(workspace, deno);
  const { flags, env } = getDenoOptions(workspace);
  env.OWN_EXERCISES_DIR = own;
  if (name === "check") env.TRUTHLAB_KNOWN_RESULTS = locateKnownResults(installation);
  // The arguments of `grade` and `replay` name files in the current folder.
  const authorFolder = writesExercises && existsSync(own ?? "") ? own : workspace;
  const cwd = build === "grader" && authorHelp === undefined ? undefined : authorFolder;
  const program = (path) => join(workspace, path);
  const child = start(name, call, {
    root: workspace,
    deno,
    flags,
    program,
    env,
    cwd,
    stderr: "pipe",
  });
  createInterface({ input: child.stderr })
    .on("line", (line) => console.error(showOriginalPaths(line, workspace, { home, exercises })));
}

/** See `files/left_out_exercises.ts`. */
function listLeftOut(root) {
  return JSON.parse(readFileSync(join(root, "_fresh/left_out.json"), "utf8")).map(([slug]) => slug);
}

function runBundled(name, call, { root, deno, cwd }) {
  // The build has these exercises. A site that still sees the variable warns that it is ignored.
  const env = { ...process.env, DATA_DIR: dataDir() };
  delete env.EXERCISES_DIR;
  if (name === "backup" || name === "restore") {
    env.OWN_EXERCISES_DIR = findOwnFolderForBackup(dataDir());
  }
  const program = (path) => join(root, "_fresh/commands", `${basename(path, ".ts")}.js`);
  if (COMMANDS[name].installed.isService) {
    // See `analyzeBundle` in tools/build/bundle_site.ts.
    const offline = ["--no-config", "--no-lock", "--no-npm", "--no-remote"];
    const analysis = ["cache", ...offline, program(locateSource(name))];
    spawnSync(...createLaunchCommand(deno, analysis), { env, cwd });
  }
  const importMap = `--import-map=${join(root, "deno.json")}`;
  const flags = ["run", "--no-prompt", "--no-config", "--no-lock", importMap];
  start(name, call, { root, deno, flags, program, env, cwd, stderr: "inherit" });
}

/** Asks Deno for the permissions that depend on the settings or on the machine. */
function listPermissions(name, { deno, flags, program, env, cwd }) {
  const listing = [...flags, "-R", "-E", program("tools/permissions.ts"), name];
  const listed = spawnSync(...createLaunchCommand(deno, listing), { env, cwd });
  if (listed.error) fail(`cannot start Deno: ${listed.error.message}`);
  if (listed.status !== 0) fail(listed.stderr.toString().trim(), listed.status ?? 1);
  return listed.stdout.toString().trim().split("\n");
}

/** Starts a command with its own permissions. This process ends when the command does. */
function start(name, { args, input }, options) {
  const { root, deno, flags, program, env, cwd, stderr } = options;
  const permissions = listFixedPermissions(name, root === cwd ? "." : root) ??
    listPermissions(name, options);
  const denoArgs = [...flags, ...permissions, program(locateSource(name)), ...args];
  const [command, commandArgs] = createLaunchCommand(deno, denoArgs);
  // Deno replaces this process, so that every signal reaches it.
  if (COMMANDS[name].installed.isService) process.execve(command, [command, ...commandArgs], env);
  const child = spawn(command, commandArgs, {
    env,
    cwd,
    stdio: [input === undefined ? "inherit" : "pipe", "inherit", stderr],
  });
  child.on("error", (error) => fail(`cannot start Deno: ${error.message}`));
  // With wrong arguments, the command ends without reading its input.
  child.stdin?.on("error", () => {}).end(input);
  // Ignore Ctrl-C, since the terminal also sends it to the child process, which then ends.
  process.on("SIGINT", () => {});
  process.on("SIGTERM", () => child.kill("SIGTERM"));
  child.on("exit", (code, signal) => {
    // `process.exit` would cut off what is left of the command's error output.
    if (signal === null) return void (process.exitCode = code);
    process.removeAllListeners(signal);
    process.kill(process.pid, signal);
  });
  return child;
}

function main([name, ...args]) {
  if (name === undefined || name === "--help" || name === "-h") return console.log(formatHelp());
  if (name === "--version") {
    return console.log(`Truthlab ${read("deno.json").version}`);
  }
  if (INSTALLED_COMMANDS.includes(name)) {
    return asksForHelp(args) ? console.log(readHelp(name)) : run(name, args);
  }
  if (Object.hasOwn(COMMANDS, name)) failWithoutCheckout(name, COMMANDS[name].instead);
  fail(`unknown command "${name}": see truthlab --help`, EXIT_USAGE);
}

refuseWindows();
if (existsSync(SETTINGS_FILE)) loadSettings();
await main(process.argv.slice(2));
