/**
 * Keeps old builds from filling a disk. It imports only Node's modules, since
 * `tools/install/remove_old_builds.ts` runs without an import map.
 */
import { existsSync, statSync } from "node:fs";

/** Short commands take no lock, and a site takes its lock only after it has started. */
const NEWEST_KEPT_COUNT = 2;

/**
 * Opens a build's file with a shared lock, which keeps the build from being removed. The kernel
 * releases it however the process ends.
 *
 * @param path the manifest of a site, or the bundle of the grader's child processes.
 */
export async function holdFile(path: string): Promise<Deno.FsFile> {
  const file = await Deno.open(path);
  // Some network file systems have no locks. Nothing can remove builds there either.
  await file.lock(false).catch(() => {});
  return file;
}

/**
 * Deletes the builds in a folder, except those that were used last and those that a process holds.
 *
 * @param pattern matches the start of the names that belong to one build, such as `child-1f` in
 *   `child-1f.js` and `child-1f.js.parts`. Other entries stay.
 */
export async function removeUnusedBuilds(folder: string, pattern = /^[^.]+/): Promise<void> {
  const names = Array.from(Deno.readDirSync(folder), ({ name }) => name).sort();
  const builds = [...Map.groupBy(names, (name) => name.match(pattern)?.[0])]
    .filter(([build]) => build !== undefined)
    .map(([build, entries]) => {
      const paths = entries.map((name) => `${folder}/${name}`);
      return { path: `${folder}/${build}`, paths, usedAtMs: Math.max(...paths.map(readChangeMs)) };
    })
    .sort((one, other) => other.usedAtMs - one.usedAtMs);
  for (const { path, paths } of builds.slice(NEWEST_KEPT_COUNT)) {
    // An unfinished build has neither file.
    const heldPath = [`${path}/_fresh/manifest.json`, `${path}.js`].find(existsSync);
    using file = heldPath === undefined ? null : await Deno.open(heldPath);
    if (file !== null && !await file.tryLock(true).catch(() => false)) continue;
    for (const each of paths) await removeEntry(each);
  }
}

/** An entry that has just disappeared belongs to a build that another process is working on. */
function readChangeMs(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
}

/** If this process is killed, it must not leave half a folder under a valid name. */
async function removeEntry(path: string): Promise<void> {
  const oldPath = `${path}.${crypto.randomUUID()}.old`;
  await Deno.rename(path, oldPath);
  await Deno.remove(oldPath, { recursive: true });
}
