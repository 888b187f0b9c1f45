import type { ComponentType } from "preact";
import { importFile } from "@/files/import_file.ts";
import { runtimeValues } from "./shared.ts";

/** The part of `_fresh/manifest.json` that describes the islands. */
interface BuildManifest {
  /** Identifies the build. `asset` adds it to URLs. */
  readonly buildId: string;
  /** The URL of the script that hydrates islands. */
  readonly clientEntry: string;
  /** URLs of the islands' modules, by path of the source file. */
  readonly islands: Readonly<Record<string, string>>;
}

/** A component that the browser hydrates. */
export interface Island {
  readonly name: string;
  readonly url: string;
}

/** The build, as used by the running server. */
export interface BuildCache {
  readonly manifest: BuildManifest;
  /** Islands by their component function, since the renderer sees only the component. */
  readonly islands: ReadonlyMap<unknown, Island>;
}

/** An empty build, for apps without islands. */
export const EMPTY_BUILD: BuildCache = {
  manifest: { buildId: "none", clientEntry: "", islands: {} },
  islands: new Map(),
};

/**
 * Reads the build and loads all islands.
 *
 * @throws Error if there is no build.
 */
export async function loadBuild(root: string): Promise<BuildCache> {
  const manifest = await readManifest(root);
  runtimeValues.buildId = manifest.buildId;
  const islands = new Map<unknown, Island>();
  for (const [path, url] of Object.entries(manifest.islands)) {
    const module = await importFile(`${root}/${path}`) as { default?: ComponentType };
    if (typeof module.default !== "function") {
      throw new TypeError(`${path}: an island must export its component as default`);
    }
    islands.set(module.default, { name: islandName(path), url });
  }
  return { manifest, islands };
}

async function readManifest(root: string): Promise<BuildManifest> {
  try {
    return JSON.parse(await Deno.readTextFile(`${root}/_fresh/manifest.json`)) as BuildManifest;
  } catch (error) {
    throw new Error(`Could not find ${root}/_fresh/manifest.json: run "deno task build" first`, {
      cause: error,
    });
  }
}

/**
 * Returns a unique identifier for an island: `islands/figures/SplitBrain.tsx` becomes
 * `figures_SplitBrain`.
 */
function islandName(path: string): string {
  return path.replace(/^islands\//, "").replace(/\.tsx$/, "").replace(/[^A-Za-z0-9]+/g, "_");
}
