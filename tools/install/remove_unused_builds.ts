/**
 * Deletes old builds in a folder. As a program, it takes the folder as its argument. It imports
 * nothing, since an installed package runs it without its packages.
 */

/** Short commands take no lock, and a site takes its lock only after it has started. */
const NEWEST_KEPT_COUNT = 2;

/** Keeps the builds that were used last, and all that a process holds: see `holdBuild`. */
export async function removeUnusedBuilds(folder: string): Promise<void> {
  const builds = [...Deno.readDirSync(folder)]
    .map(({ name }) => ({ name, usedAt: Number(Deno.statSync(`${folder}/${name}`).mtime) }))
    .sort((one, other) => other.usedAt - one.usedAt);
  for (const { name } of builds.slice(NEWEST_KEPT_COUNT)) {
    // An unfinished build has no manifest.
    using manifest = await Deno.open(`${folder}/${name}/_fresh/manifest.json`).catch(() => null);
    if (manifest !== null && !await manifest.tryLock(true).catch(() => false)) continue;
    // If this process is killed, it must not leave half a build under a valid name.
    await Deno.rename(`${folder}/${name}`, `${folder}/${name}.old`);
    await Deno.remove(`${folder}/${name}.old`, { recursive: true });
  }
}

if (import.meta.main) await removeUnusedBuilds(Deno.args[0]);
