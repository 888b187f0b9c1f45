/** The installed program's cache: its folder, the names of its entries, and its locks. */
import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, realpathSync, rmSync } from "node:fs";
import { statSync, utimesSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";

/** Entries of an installation that are not its source. */
const NOT_SOURCE = /^(?:node_modules|_fresh|data|\..*|.*\.tgz)$/;

/** @type {Map<string, string>} */
const stamps = new Map();

/**
 * Creates the cache's folder if it is missing, and returns its real path. Deno compares permissions
 * with the real path of the current folder, so it would refuse to read a file through a link.
 *
 * @returns {string}
 */
export function cacheDir() {
  const folder = join(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "truthlab");
  mkdirSync(folder, { recursive: true });
  return realpathSync(folder);
}

/**
 * Returns a text that differs between installations only if their source does.
 *
 * @param {string} home the package.
 */
export function stampOf(home) {
  if (!stamps.has(home)) stamps.set(home, hashContent(home, listSourceEntries(home)));
  return stamps.get(home);
}

/** @param {string} home the package. */
export function listSourceEntries(home) {
  return readdirSync(home).filter((name) => !NOT_SOURCE.test(name));
}

/**
 * Hashes some entries of a folder. A copy has the same hash, wherever and whenever it was made.
 *
 * @param {string} folder
 * @param {readonly string[]} names
 */
export function hashContent(folder, names) {
  const hash = createHash("sha256");
  for (const path of listFiles(folder, names)) {
    const content = readFileSync(join(folder, path));
    hash.update(`${path}\0${content.length}\0`).update(content);
  }
  return hash.digest("hex").slice(0, 12);
}

/**
 * Lists the files at or below some entries of a folder, sorted, without the hidden files that
 * editors and Finder leave. Paths start at the folder.
 *
 * @param {string} folder
 * @param {readonly string[]} names
 * @returns {string[]}
 */
export function listFiles(folder, names) {
  return names.toSorted().flatMap((name) => {
    // Editors leave links without a target.
    const stats = statSync(join(folder, name), { throwIfNoEntry: false });
    if (!stats?.isDirectory()) return stats?.isFile() ? [name] : [];
    const entries = readdirSync(join(folder, name)).filter((entry) => !entry.startsWith("."));
    return listFiles(folder, entries.map((entry) => `${name}/${entry}`));
  });
}

/**
 * Records that an entry of the cache is in use, so that it is not removed.
 *
 * @param {string} path
 */
export function markAsUsed(path) {
  try {
    utimesSync(path, new Date(), new Date());
  } catch {
    // The cache is read-only, so nothing removes entries from it either.
  }
}

/**
 * Calls `use` while no other process holds the lock of a path.
 *
 * @param {string} path
 * @param {() => void} use
 */
export function withLock(path, use) {
  const lock = `${path}.lock`;
  mkdirSync(dirname(lock), { recursive: true });
  acquire(lock);
  const release = () => rmSync(lock, { force: true });
  process.on("exit", release);
  use();
  // When this process ends, the lock may be another's.
  process.off("exit", release);
  release();
}

/**
 * Creates the folder for a file, and returns the file's path.
 *
 * @param {string} path
 */
export function createParent(path) {
  mkdirSync(dirname(path), { recursive: true });
  return path;
}

/** @param {number} pid */
export function isRunning(pid) {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return error.code === "EPERM";
  }
}

/** @param {string} lock */
function isAbandoned(lock) {
  try {
    const owner = readFileSync(lock, "utf8");
    // The file is empty for a moment after its creation, and forever if the disk was full.
    return owner === "" ? Date.now() - statSync(lock).mtimeMs > 60_000 : !isRunning(Number(owner));
  } catch (error) {
    // Its owner has just released it.
    if (error.code === "ENOENT") return false;
    throw error;
  }
}

/** @param {string} lock */
function acquire(lock) {
  while (true) {
    try {
      return writeFileSync(lock, String(process.pid), { flag: "wx" });
    } catch (error) {
      if (error.code !== "EEXIST") throw error;
    }
    if (isAbandoned(lock)) rmSync(lock, { force: true });
    else Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
  }
}
