import { existsSync } from "node:fs";
import { basename } from "node:path";
import { asset } from "fresh/runtime";
import { listFolder } from "@/files/hash_files.ts";
import { ROOT } from "@/files/root.ts";
import { type BuildManifest, type BuiltFile, isIslandScript } from "./build_manifest.ts";

/** The files of the running site. Its pages contain this build's id, and load these islands. */
export interface ActiveBuild extends Omit<BuildManifest, "clientEntry"> {
  /** The folder that the paths of the files start from. */
  readonly root: string;
}

/** Name of the query parameter in which `asset` puts the build's id. */
export const [BUILD_ID_PARAMETER] = queryOfAssets().keys();

let activeBuild: ActiveBuild | undefined;

/** Returns the build that Fresh has loaded. It changes only under `deno task dev`. */
export function getActiveBuild(): ActiveBuild {
  const buildId = queryOfAssets().get(BUILD_ID_PARAMETER)!;
  if (activeBuild?.buildId !== buildId) activeBuild = readBuild(ROOT, buildId);
  return activeBuild;
}

/**
 * Reads the manifest. If Fresh's own builder has written scripts for this id, they take the place of
 * the adapter's.
 */
export function readBuild(root: string, buildId: string): ActiveBuild {
  const manifest: BuildManifest = JSON.parse(Deno.readTextFileSync(`${root}/_fresh/manifest.json`));
  const build = { ...manifest, root, buildId };
  const base = `/_fresh/js/${buildId}`;
  const folder = `_fresh/static${base}`;
  if (!existsSync(`${root}/${folder}`)) return build;

  const files = Object.entries(manifest.files).filter(([url]) => !isIslandScript(url));
  for (const { name } of listFolder(`${root}/${folder}`)) {
    if (!name.endsWith(".js")) continue;
    files.push([`${base}/${name}`, describeScript(`${folder}/${name}`, buildId)]);
  }
  const islands = Object.keys(manifest.islands)
    .map((path) => [path, `${base}/${basename(path, ".tsx")}.js`]);
  return { ...build, files: Object.fromEntries(files), islands: Object.fromEntries(islands) };
}

function describeScript(path: string, buildId: string): BuiltFile {
  return { path, hash: buildId, contentType: "text/javascript; charset=utf-8", isImmutable: true };
}

/** Fresh does not export the build's id, but adds it to every URL from `asset`. */
function queryOfAssets(): URLSearchParams {
  return new URL(asset("/"), "http://localhost").searchParams;
}
