/**
 * Builds the program from its source: after an installation from git, and with the exercises in
 * EXERCISES_DIR.
 */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { renameSync, rmSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, dirname, join } from "node:path";

/** Folders that each have a subfolder for every exercise. */
const EXERCISE_FOLDERS = ["exercises", "graders", "solutions"];
/** Entries of an installation that are not its source. */
const NOT_SOURCE = /^(?:node_modules|_fresh|data|\..*|.*\.tgz)$/;

/**
 * Returns the folder of the built program.
 *
 * @param options `home`: the package. `deno`: the path of Deno. `own`: folder with further exercises.
 *   `acceptsAnyExercises`: any build of this installation will do, so a broken draft is no obstacle.
 */
export function findProgram({ home, deno, own, acceptsAnyExercises = false }) {
  if (acceptsAnyExercises) own = undefined;
  if (own === undefined && existsSync(join(home, "_fresh/commands"))) return home;
  const folder = join(cacheDir(), "built");
  const stamp = stampOf(home);
  const names = acceptsAnyExercises && existsSync(folder) ? readdirSync(folder) : [];
  const name = names.find((name) => name.startsWith(`${stamp}-`) && !name.includes(".")) ??
    `${stamp}-${own === undefined ? 0 : hashContent(own, EXERCISE_FOLDERS)}`;
  const built = join(folder, name);
  if (!existsSync(built)) withSource({ home, own }, (source) => build({ source, deno }, built));
  try {
    utimesSync(built, new Date(), new Date());
  } catch {
    // The cache is read-only, so nothing removes builds from it either.
  }
  return built;
}

function build({ source, deno }, built) {
  // Another process may have built it while this one waited.
  if (existsSync(built)) return;
  console.error("Building the site, which takes about a minute");
  rmSync(`${built}.part`, { recursive: true, force: true });
  runTask({ source, deno }, ["pack", "--to", `${built}.part`]);
  renameSync(`${built}.part`, built);
  const program = join(source, "tools/install/remove_unused_builds.ts");
  const flags = ["--no-config", "--no-lock", "--allow-read", "--allow-write"];
  spawnSync(deno, ["run", ...flags, program, dirname(built)], { stdio: "inherit" });
}

/** Runs a task in the program's source. Ends this process if the task fails. */
export function runTask({ source, deno }, args) {
  const PATH = `${dirname(deno)}${delimiter}${process.env.PATH}`;
  const env = { ...process.env, PATH };
  const options = { cwd: source, env, stdio: "inherit" };
  const { status } = spawnSync(deno, ["task", "--quiet", ...args], options);
  if (status !== 0) process.exit(status ?? 1);
}

/**
 * Updates a copy of the source, adds the exercises in the folder `own`, and calls `use` with the
 * path of the copy.
 */
export function withSource({ home, own }, use) {
  const source = join(cacheDir(), "source");
  const stamp = join(source, ".stamp");
  const lock = `${source}.lock`;
  mkdirSync(cacheDir(), { recursive: true });
  acquire(lock);
  const release = () => rmSync(lock, { force: true });
  process.on("exit", release);
  const homeStamp = stampOf(home);
  if (!existsSync(stamp) || readFileSync(stamp, "utf8") !== homeStamp) {
    rmSync(source, { recursive: true, force: true });
    const filter = (path) => path !== join(home, "node_modules") && path !== join(home, ".git");
    cpSync(home, source, { recursive: true, filter });
    writeFileSync(stamp, homeStamp);
  }
  // Real processes need our Raft, even if a host's exercise replaces raft-kv.
  cpSync(join(home, "exercises/raft-kv/raft.ts"), join(source, "tools/real/node/raft.ts"));
  for (const parent of EXERCISE_FOLDERS) {
    rmSync(join(source, parent), { recursive: true, force: true });
    cpSync(join(home, parent), join(source, parent), { recursive: true });
    for (const slug of own === undefined ? [] : listOwn(own)) {
      // A host's exercise replaces all files of the one with the same name.
      rmSync(join(source, parent, slug), { recursive: true, force: true });
      if (!existsSync(join(own, parent, slug))) continue;
      cpSync(join(own, parent, slug), join(source, parent, slug), { recursive: true });
    }
  }
  use(source);
  // When this process ends, the lock may be another's.
  process.off("exit", release);
  release();
}

/** Returns the names of the exercises in a folder. */
export function listOwn(own) {
  const folder = join(own, EXERCISE_FOLDERS[0]);
  return existsSync(folder) ? readdirSync(folder).filter((name) => !name.startsWith(".")) : [];
}

function cacheDir() {
  return join(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "truthlab");
}

/** Returns a text that differs between installations only if their source does. */
function stampOf(home) {
  return hashContent(home, readdirSync(home).filter((name) => !NOT_SOURCE.test(name)));
}

/** Hashes some entries of a folder. A copy has the same hash, wherever and whenever it was made. */
function hashContent(folder, names) {
  const hash = createHash("sha256");
  const add = (name) => {
    const path = join(folder, name);
    // Editors leave links without a target.
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats?.isFile()) hash.update(`${name}\0${stats.size}\0`).update(readFileSync(path));
    if (stats?.isDirectory()) {
      for (const entry of readdirSync(path).sort()) add(`${name}/${entry}`);
    }
  };
  names.toSorted().forEach(add);
  return hash.digest("hex").slice(0, 12);
}

/** Creates the lock file. Waits if another process is building. */
function acquire(lock) {
  while (true) {
    try {
      return writeFileSync(lock, String(process.pid), { flag: "wx" });
    } catch (error) {
      if (error.code !== "EEXIST") throw error;
    }
    if (!isRunning(Number(readFileSync(lock, "utf8")))) rmSync(lock, { force: true });
    else Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
  }
}

function isRunning(pid) {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return error.code === "EPERM";
  }
}
