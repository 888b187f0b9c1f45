import { hashFiles, sha256 } from "@/lib/hash_files.ts";
import { createBundleOptions } from "@/lib/source_aliases.ts";
import { CHILD_MODULES, type ChildHashes, hashChild } from "./hash_loaded_files.ts";
import { DEFAULT_LIMITS } from "./limits.ts";
import {
  createChildCommand,
  findCodeCacheFolder,
  findDenoFolder,
  OsSandboxError,
} from "./os_sandbox.ts";

/** Minimum number of child processes to start so that Deno caches the compiled bundle. */
const WARMING_RUNS_MIN = 3;
/**
 * Maximum number of child processes to start for the same reason. On a busy machine, one may end
 * before Deno has stored the compiled code.
 */
const WARMING_RUNS_MAX = 12;

/** Source folders bundled into every child process, in addition to its graders. */
const BUNDLED_FOLDERS = ["engine", "sandbox", "languages", "exercises", "lib"];

/**
 * Builds the single file that a child process runs: the engine, the inner sandbox and the graders
 * in a folder. Does nothing if the sources have not changed.
 *
 * @param cacheDir where to keep the bundle's compiled code if this process cannot write to
 *   `_fresh`, as in an installed package.
 * @returns the file's path.
 * @throws OsSandboxError if the file is missing and this process may not build it.
 */
export async function buildChildBundle(
  root: string,
  graders = "graders",
  cacheDir?: string,
): Promise<string> {
  // Include deno.json, since a new version of a package also changes the bundle.
  const versions = await Deno.readTextFile(`${root}/deno.json`);
  const hash = await sha256(await hashFiles(root, [...BUNDLED_FOLDERS, graders]) + versions);
  const name = `child-${hash.slice(0, 16)}.js`;
  const path = `${root}/_fresh/${name}`;
  if (!await exists(path)) await writeBundle(path, root, graders);
  if (
    await exists(findCodeCacheFolder(path)) || await warmCodeCache(path) || cacheDir === undefined
  ) {
    return path;
  }
  const copyPath = `${cacheDir}/${name}`;
  if (!await exists(copyPath)) {
    await Deno.mkdir(cacheDir, { recursive: true });
    await Deno.copyFile(path, copyPath);
  }
  // Do not wait until the cache is filled, so that the site starts sooner.
  if (!await exists(findCodeCacheFolder(copyPath))) warmCodeCache(copyPath);
  return copyPath;
}

/** Reads the hashes in a bundle's first line. A running site may not start the bundler. */
export async function readChildHashes(bundle: string): Promise<ChildHashes> {
  const text = await Deno.readTextFile(bundle);
  return JSON.parse(text.slice("//".length, text.indexOf("\n")));
}

async function writeBundle(path: string, root: string, graders: string): Promise<void> {
  try {
    await Deno.mkdir(`${root}/_fresh`, { recursive: true });
    // Writes a temporary file and renames it, so that no process starts an incomplete one.
    const temporaryPath = `${path}.${crypto.randomUUID()}`;
    await Deno.writeTextFile(temporaryPath, await bundleSources(root, graders));
    await Deno.rename(temporaryPath, path);
  } catch (error) {
    if (!(error instanceof Deno.errors.NotCapable)) throw error;
    throw new OsSandboxError(
      "The program for child processes is missing or out of date: run `deno task build`",
      { cause: error },
    );
  }
}

/**
 * Starts a few child processes so that Deno caches the compiled bundle in a folder that later ones
 * can read. This halves their startup time.
 *
 * @returns false if this process may not write there.
 */
async function warmCodeCache(path: string): Promise<boolean> {
  const cacheFolder = findCodeCacheFolder(path);
  const temporaryFolder = `${cacheFolder}.${crypto.randomUUID()}`;
  try {
    await Deno.mkdir(temporaryFolder);
  } catch {
    return false;
  }
  try {
    for (const isBrief of [false, true]) await fillCache(path, temporaryFolder, isBrief);
    await Deno.rename(temporaryFolder, cacheFolder);
  } catch {
    // This process may not start child processes, or another one created the cache first. Without a
    // cache, child processes only start more slowly, and the next start tries again.
    await Deno.remove(temporaryFolder, { recursive: true }).catch(() => {});
  }
  return true;
}

async function fillCache(bundle: string, cacheFolder: string, isBrief: boolean): Promise<void> {
  const osSandbox = { hasLimits: false, hasNamespaces: false };
  const launch = { deno: Deno.execPath(), bundle, isBrief };
  const [command, args] = createChildCommand(osSandbox, DEFAULT_LIMITS, launch);
  const folder = findDenoFolder(cacheFolder, isBrief);
  const env = { DENO_DIR: folder, DENO_NO_UPDATE_CHECK: "1" };
  const { size } = await Deno.stat(bundle);
  for (let run = 1; run <= WARMING_RUNS_MIN || await measureCachedCode(folder) < size; run++) {
    if (run > WARMING_RUNS_MAX) throw new Error("Deno stores no code");
    await new Deno.Command(command, { args, env, clearEnv: true, stdin: "null" }).output();
  }
}

/**
 * Returns the size of the compiled code that Deno has cached in a folder. A complete cache is
 * larger than the source.
 */
export async function measureCachedCode(cache: string): Promise<number> {
  let bytes = 0;
  for await (const { name } of Deno.readDir(cache)) {
    if (name.startsWith("v8_code_cache")) bytes += (await Deno.stat(`${cache}/${name}`)).size;
  }
  return bytes;
}

async function bundleSources(root: string, graders: string): Promise<string> {
  const slugs = [...Deno.readDirSync(`${root}/${graders}`)]
    .filter(({ isDirectory }) => isDirectory).map(({ name }) => name).sort();
  // Import esbuild only if needed: usually the bundle is up to date.
  const esbuild = await import("esbuild");
  // The synchronous API leaves no esbuild process running.
  const built = esbuild.buildSync({
    ...createBundleOptions(root),
    stdin: { contents: createEntryPoint(slugs, graders), resolveDir: root, loader: "ts" },
    target: "esnext",
    minifySyntax: true,
    minifyWhitespace: true,
    write: false,
  });
  return `//${JSON.stringify(await hashChild(root, slugs, graders))}\n${
    built.outputFiles![0].text
  }`;
}

/**
 * Creates the bundle's entry point. Graders are imported dynamically, so that each is evaluated
 * only when needed.
 */
function createEntryPoint(slugs: readonly string[], folder: string): string {
  const graders = slugs.map((slug) =>
    `${JSON.stringify(slug)}: () => import("@/${folder}/${slug}/grader.ts")`
  );
  return [
    ...CHILD_MODULES.map((path) => `import "@/${path}";`),
    `import { serveOneJob } from "@/sandbox/child_main.ts";`,
    `await serveOneJob({${graders.join()}});`,
  ].join("\n");
}

async function exists(path: string): Promise<boolean> {
  try {
    await Deno.stat(path);
    return true;
  } catch {
    return false;
  }
}
