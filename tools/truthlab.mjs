#!/usr/bin/env node
/** The command of the installed package. It runs bundled commands with the Deno it depends on. */
import "./install/refuse_windows.mjs";
import { spawn, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { homedir } from "node:os";
import { basename, delimiter, dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { findProgram, listOwn, runTask, withSource } from "./install/build_program.mjs";

const PACKAGE = dirname(dirname(fileURLToPath(import.meta.url)));
const read = (path) => JSON.parse(readFileSync(join(PACKAGE, path), "utf8"));
/**
 * Commands by name, each with its module and its description. `deno task` has the same commands.
 */
const COMMANDS = read("tools/commands.json");
/** These never build a host's exercises, so they work beside a broken draft. */
const COMMANDS_WITHOUT_EXERCISES = ["backup", "migrate:postgres", "new", "restore", "token"];
const EXIT_USAGE = 64;

function formatHelp() {
  const lines = Object.entries(COMMANDS).map(([name, [, about]]) => `  ${name.padEnd(18)}${about}`);
  return `Truthlab: a course on distributed agreement, with a grader.

  truthlab COMMAND [ARGUMENTS]

${lines.join("\n")}

"truthlab COMMAND --help" explains a command. The site's data is in ${dataDir()}.
Set DATA_DIR to use another folder, PORT for a port other than 8000, and EXERCISES_DIR to add
exercises of your own.`;
}

/**
 * Help for `check`. Printed here, since the command itself first copies the source and installs its
 * packages.
 */
const CHECK_HELP = `Checks the exercises in EXERCISES_DIR, and grades their programs.

  truthlab check [--quick]

  --quick  grade no programs

Exit code: 0 no errors, 1 errors found, ${EXIT_USAGE} wrong usage.`;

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
  const folders = (process.env.PATH ?? "").split(delimiter);
  const found = (isMusl ? undefined : findInPackage(`${name}/deno`)) ??
    folders.map((folder) => join(folder, "deno")).find((path) => existsSync(path));
  return found ?? fail(explainMissingDeno(name, isMusl));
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
      "Debian or the container in docs/hosting.md"
    : `npm has no Deno for ${process.platform}-${process.arch}: ${advice}`;
}

function fail(message, code = 1) {
  console.error(`truthlab: ${message}`);
  process.exit(code);
}

function run(name, args) {
  const isHelp = args.includes("--help") || args.includes("-h");
  if (name === "check" && isHelp) return console.log(CHECK_HELP);
  const deno = findDeno();
  const own = process.env.EXERCISES_DIR ? resolve(process.env.EXERCISES_DIR) : undefined;
  const needsOwn = ["check", "new"].includes(name) && !isHelp;
  if (needsOwn && own === undefined) {
    fail("set EXERCISES_DIR to the folder of your own exercises", EXIT_USAGE);
  }
  if (name === "check") {
    return withSource({ home: PACKAGE, own }, (source) => {
      runTask({ source, deno }, ["check", ...args, ...listOwn(own)]);
    });
  }
  if (needsOwn) mkdirSync(own, { recursive: true });
  const acceptsAnyExercises = isHelp || COMMANDS_WITHOUT_EXERCISES.includes(name);
  const root = findProgram({ home: PACKAGE, deno, own, acceptsAnyExercises });
  const env = { ...process.env, DATA_DIR: dataDir(), DENO_NO_UPDATE_CHECK: "1" };
  const options = { env, cwd: needsOwn ? own : undefined };
  const common = ["run", "--no-prompt", "--no-config", "--no-lock"];
  const program = (path) => join(root, "_fresh/commands", `${basename(path, ".ts")}.js`);
  const permissions = spawnSync(
    deno,
    [...common, "-R", "-E", program("permissions.ts"), name],
    options,
  );
  if (permissions.error) fail(`cannot start Deno: ${permissions.error.message}`);
  if (permissions.status !== 0) fail(permissions.stderr.toString());
  if (["start", "grader"].includes(name)) {
    // See `analyzeBundle` in tools/build/bundle_site.ts.
    const offline = ["--no-config", "--no-lock", "--no-npm", "--no-remote"];
    spawnSync(deno, ["cache", ...offline, program(COMMANDS[name][0])], options);
  }
  const flags = [
    ...common,
    `--import-map=${join(root, "deno.json")}`,
    ...permissions.stdout.toString().trim().split("\n"),
  ];
  const child = spawn(deno, [...flags, program(COMMANDS[name][0]), ...args], {
    ...options,
    stdio: "inherit",
  });
  // Ignore Ctrl-C, since the terminal also sends it to the child process, which then ends.
  process.on("SIGINT", () => {});
  process.on("SIGTERM", () => child.kill("SIGTERM"));
  child.on("exit", (code, signal) => {
    if (signal === null) process.exit(code);
    process.removeAllListeners(signal);
    process.kill(process.pid, signal);
  });
}

function main([name, ...args]) {
  if (name === undefined || name === "--help" || name === "-h") return console.log(formatHelp());
  if (name === "--version") {
    return console.log(`Truthlab ${read("deno.json").version}`);
  }
  if (Object.hasOwn(COMMANDS, name)) return run(name, args);
  fail(`unknown command "${name}": see truthlab --help`, EXIT_USAGE);
}

main(process.argv.slice(2));
