/**
 * A workspace is a copy of the source in the cache, with only the exercises that a command needs.
 * Commands run there as in a checkout. So they need no build of the site, and a broken draft of
 * another exercise does not stop them.
 *
 *     workspaces/STAMP/source     one installation's source and packages, without exercises
 *     workspaces/STAMP/KEY        links to that source, and copies of some exercises
 *     workspaces/STAMP/known-KEY  the results that `check` remembers for one EXERCISES_DIR
 */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { copyFileSync, existsSync, linkSync, readdirSync, readFileSync } from "node:fs";
import { renameSync, rmSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { cacheDir, createParent, isRunning, listFiles, listSourceEntries } from "./cache.mjs";
import { markAsUsed, stampOf, withLock } from "./cache.mjs";
import { EXERCISE_FOLDERS, findExercises } from "./find_exercises.mjs";
import { createLaunchCommand } from "./launch.mjs";
import { replaceTaskNames } from "./replace_task_names.mjs";
import { updateExercises } from "./update_exercises.mjs";

/** @typedef {{ home: string, own?: string, deno: string }} Installation */

/** Folders that no command in a workspace needs. */
const UNUSED_FOLDERS = ["dist", "examples", "project", "routes", "static", "tests"];
const UNUSED_DAYS_MAX = 7;
/** Folder of a workspace with one file for each command that runs there, named by its process id. */
const USERS_FOLDER = "_fresh/users";

/**
 * Creates or updates the workspace for some exercises, and returns its path. Needs the network only
 * once for each version of the package, and writes nothing if no exercise has changed.
 *
 * @param {Installation} installation
 * @param {readonly string[]} slugs
 */
export function openWorkspace(installation, slugs) {
  const { home, own } = installation;
  const folder = join(cacheDir(), "workspaces", stampOf(home));
  const key = createKey([own, slugs.toSorted()]);
  const [source, workspace] = ["source", key].map((name) => join(folder, name));
  [folder, source, workspace, locateKnownResults(installation)].forEach(markAsUsed);
  if (!existsSync(workspace)) {
    createOnce(source, (part) => prepareSource(installation, part));
    createOnce(workspace, (part) => linkSource(source, part));
    [dirname(folder), folder].forEach(removeUnusedEntries);
  }
  registerUser(workspace);
  updateExercises(workspace, findExercises(installation), slugs);
  return workspace;
}

/**
 * Returns the folder for `tools/check/known_results.ts`. It is in no workspace, since another choice
 * of exercises gets another workspace.
 *
 * @param {Installation} installation
 */
export function locateKnownResults({ home, own }) {
  return join(cacheDir(), "workspaces", stampOf(home), `known-${createKey([own])}`);
}

/**
 * Builds the grader for a workspace's exercises, unless it is up to date. Ends this process if that
 * fails.
 *
 * @param {string} workspace
 * @param {string} deno
 */
export function buildGrader(workspace, deno) {
  const bundle = basename(runProgram(workspace, deno, "grader"));
  const users = listEntries(join(workspace, USERS_FOLDER)).map(Number);
  // Another command may still start child processes from an older bundle.
  if (!users.includes(process.pid) || users.filter(isRunning).length > 1) return;
  for (const name of readdirSync(join(workspace, "_fresh"))) {
    if (name.startsWith("child-") && !name.startsWith(bundle)) {
      rmSync(join(workspace, "_fresh", name), { recursive: true, force: true });
    }
  }
}

/**
 * Returns the arguments and variables with which Deno runs a module of a workspace.
 *
 * @param {string} workspace
 */
export function getDenoOptions(workspace) {
  return {
    flags: ["run", "--no-prompt", `--config=${join(workspace, "deno.json")}`],
    // Deno caches modules by path. Here, they are removed together with the workspace.
    env: { ...process.env, DENO_DIR: join(workspace, "_fresh/deno") },
  };
}

/**
 * @param {Installation} installation
 * @param {string} source
 */
function prepareSource({ home, deno }, source) {
  const copy = (path) => copyFileSync(join(home, path), createParent(join(source, path)));
  const names = listSourceEntries(home)
    .filter((name) => ![...EXERCISE_FOLDERS, ...UNUSED_FOLDERS].includes(name));
  for (const path of listFiles(home, names).filter((path) => !/_test\.tsx?$/.test(path))) {
    copy(path);
    // The other folders must not change, since verdicts record their hashes.
    if (/^(?:tools|server)\/.*\.(?:ts|txt)$/.test(path)) {
      editFile(join(source, path), replaceTaskNames);
    }
  }
  const run = (...args) => runDeno(deno, ["run", ...args], { cwd: source });
  const permissions = run("-R", "-E", "tools/permissions.ts", "install").split("\n");
  run(...permissions, "tools/install/install_packages.ts", "all");
  // From here on, Deno only reads the packages, and never asks the registry.
  editFile(
    join(source, "deno.json"),
    (text) => JSON.stringify({ ...JSON.parse(text), lock: false }),
  );
  listImages(home).forEach(copy);
  runProgram(source, deno, "images");
  rmSync(getDenoOptions(source).env.DENO_DIR, { recursive: true, force: true });
}

/**
 * Uses hard links, since the bundler would follow symbolic ones, and paths count in a verdict's
 * hashes.
 *
 * @param {string} source
 * @param {string} workspace
 */
function linkSource(source, workspace) {
  for (const path of [...listFiles(source, listSourceEntries(source)), ...listImages(source)]) {
    const [from, to] = [join(source, path), createParent(join(workspace, path))];
    try {
      linkSync(from, to);
    } catch {
      // Not every file system has hard links.
      copyFileSync(from, to);
    }
  }
  symlinkSync("../source/node_modules", join(workspace, "node_modules"));
}

/** @param {readonly unknown[]} values */
function createKey(values) {
  return createHash("sha256").update(JSON.stringify(values)).digest("hex").slice(0, 12);
}

/** @param {string} root */
function listImages(root) {
  return listEntries(join(root, "_fresh")).filter((name) => name.endsWith(".image"))
    .map((name) => `_fresh/${name}`);
}

/**
 * Runs `build_workspace.ts` with the permissions of a build, and returns its output.
 *
 * @param {string} root
 * @param {string} deno
 * @param {"images" | "grader"} part
 */
function runProgram(root, deno, part) {
  const { flags, env } = getDenoOptions(root);
  const run = (...args) => runDeno(deno, [...flags, ...args], { cwd: root, env });
  const permissions = run("-R", "-E", "tools/permissions.ts", "build").split("\n");
  return run(...permissions, "tools/install/build_workspace.ts", part);
}

/**
 * Returns the output of Deno. Ends this process if it fails.
 *
 * @param {string} deno
 * @param {readonly string[]} args
 * @param {import("node:child_process").SpawnSyncOptions} options
 */
function runDeno(deno, args, options) {
  const stdio = ["ignore", "pipe", "inherit"];
  const { status, stdout, error } = spawnSync(...createLaunchCommand(deno, args), {
    ...options,
    stdio,
  });
  if (error) console.error(`truthlab: cannot start Deno: ${error.message}`);
  return status === 0 ? stdout.toString().trim() : process.exit(status ?? 1);
}

/**
 * Creates a folder unless it exists. Other processes see it only once it is complete.
 *
 * @param {string} folder
 * @param {(part: string) => void} fill
 */
function createOnce(folder, fill) {
  withLock(folder, () => {
    if (existsSync(folder)) return;
    rmSync(`${folder}.part`, { recursive: true, force: true });
    fill(`${folder}.part`);
    renameSync(`${folder}.part`, folder);
  });
}

/** @param {string} workspace */
function registerUser(workspace) {
  const file = join(workspace, USERS_FOLDER, String(process.pid));
  try {
    writeFileSync(createParent(file), "");
    process.on("exit", () => rmSync(file, { force: true }));
  } catch {
    // The cache is read-only, so nothing removes bundles from it either.
  }
}

/** @param {string} folder */
function removeUnusedEntries(folder) {
  const oldest = Date.now() - UNUSED_DAYS_MAX * 24 * 60 * 60 * 1000;
  for (const path of readdirSync(folder).map((name) => join(folder, name))) {
    try {
      if (statSync(path).mtimeMs >= oldest) continue;
      // If this process is killed, it must not leave half a folder under a valid name.
      renameSync(path, `${path}.old`);
      rmSync(`${path}.old`, { recursive: true });
    } catch {
      // Another process was faster, or the folder is part of a container's image.
    }
  }
}

/** @param {string} folder */
function listEntries(folder) {
  return existsSync(folder) ? readdirSync(folder) : [];
}

/**
 * @param {string} path
 * @param {(text: string) => string} edit
 */
function editFile(path, edit) {
  writeFileSync(path, edit(readFileSync(path, "utf8")));
}
