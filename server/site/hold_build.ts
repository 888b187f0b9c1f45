import { dirname } from "node:path";
import type { BuildManifest } from "@/server/assets/build_manifest.ts";
import { StartError } from "@/lib/start_error.ts";

/** The build that this process runs from. */
export interface HeldBuild extends Disposable {
  /** Returns false if the build was deleted, or replaced by another one. */
  isPresent(): Promise<boolean>;
}

/**
 * Marks a build as in use, for `tools/install/remove_unused_builds.ts`. The mark is a shared lock on
 * its manifest, which the kernel releases however the process ends.
 */
export async function holdBuild(root: string): Promise<HeldBuild> {
  const path = `${root}/_fresh/manifest.json`;
  const readManifest = async (): Promise<BuildManifest> =>
    JSON.parse(await Deno.readTextFile(path));
  const file = await Deno.open(path).catch((cause) => {
    throw new StartError(`Could not find ${path}: run "deno task build" first`, { cause });
  });
  // Some network file systems have no locks. Nothing can remove builds there either.
  await file.lock(false).catch(() => {});
  const { buildId, files } = await readManifest();
  const samples = new Map(Object.values(files).map(({ path }) => [dirname(path), path]));
  return {
    async isPresent() {
      try {
        await Promise.all(samples.values().map((sample) => Deno.stat(`${root}/${sample}`)));
        return (await readManifest()).buildId === buildId;
      } catch {
        return false;
      }
    },
    [Symbol.dispose]: () => file.close(),
  };
}
