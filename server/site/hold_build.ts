import { dirname } from "node:path";
import type { BuildManifest } from "@/server/assets/build_manifest.ts";
import { holdFile } from "@/server/assets/remove_unused_builds.ts";
import { StartError } from "../start_error.ts";

/** The build that this process runs from. */
export interface HeldBuild extends Disposable {
  /** Returns false if the build was deleted, or replaced by another one. */
  isPresent(): Promise<boolean>;
}

/** Marks a build as in use, so that `removeUnusedBuilds` keeps it. */
export async function holdBuild(root: string): Promise<HeldBuild> {
  const path = `${root}/_fresh/manifest.json`;
  const readManifest = async (): Promise<BuildManifest> =>
    JSON.parse(await Deno.readTextFile(path));
  const file = await holdFile(path).catch((cause) => {
    throw new StartError(`Could not find ${path}: run "deno task build" first`, { cause });
  });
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
