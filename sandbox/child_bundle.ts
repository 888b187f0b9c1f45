import { basename, dirname } from "node:path";
import type { OutputFile } from "esbuild";
import { createBundleOptions } from "@/files/bundle_options.ts";
import {
  HIDDEN_SERVICE_SUITE,
  listGradedSlugs,
  locateGrader,
  locatePublicSuite,
} from "@/files/locate_suites.ts";
import { hashTexts, listFiles } from "@/files/hash_files.ts";
import { CHILD_MODULES, type ChildHashes, hashChild } from "./hash_loaded_files.ts";
import { DEFAULT_LIMITS } from "./limits.ts";
import {
  createChildCommand,
  findCodeCacheFolder,
  findDenoFolder,
  findPartsFolder,
  OsSandboxError,
} from "./os_sandbox.ts";

/** Minimum number of child processes to start so that Deno caches the compiled bundle. */
const WARMING_RUNS_MIN = 3;
/**
 * Maximum number of child processes to start for the same reason. On a busy machine, one may end
 * before Deno has stored the compiled code.
 */
const WARMING_RUNS_MAX = 12;

/** Argument that makes a child process load all parts, so that Deno caches them. */
const LOAD_ALL_ARGUMENT = "--load-all";

/** Source folders bundled into every child process, in addition to its graders. */
export const BUNDLED_FOLDERS = [
  "debugger",
  "engine",
  "exercises",
  "explanations",
  "languages",
  "lib",
  "sandbox",
];

/** The files with an exercise's task and hints, and an import of one. */
const TEXT_FILE = /^exercises\/.*(?:\.md|\/exercise\.ts)$/;
const TEXT_IMPORT = /(?:from|import)[\s(]*["'`][^"'`\n]*(?:\.md|\/exercise\.ts)["'`]/;
const SOLUTION_IMPORT = /(?:from|import)[\s(]*["'][^"'\n]*\/solutions\//;

/**
 * Writes the file that a child process runs, and the parts that this file imports: the engine, the
 * inner sandbox and the graders in a folder. Does nothing if the sources have not changed.
 *
 * @returns the file's path.
 * @throws OsSandboxError if the file is missing and this process may not write it.
 */
export async function writeChildBundle(root: string, graders = "graders"): Promise<string> {
  const path = `${root}/_fresh/child-${(await hashBundleSources(root, graders)).slice(0, 16)}.js`;
  if (!await exists(path)) await writeBundle(path, root, graders);
  return path;
}

/**
 * Like `writeChildBundle`, but also caches the compiled code, which is only valid at this path.
 *
 * @param cacheDir where to keep the bundle's compiled code if this process cannot write to
 *   `_fresh`, as in an installed package.
 */
export async function buildChildBundle(
  root: string,
  graders = "graders",
  cacheDir?: string,
): Promise<string> {
  const path = await writeChildBundle(root, graders);
  if (
    await exists(findCodeCacheFolder(path)) || await warmCodeCache(path) || cacheDir === undefined
  ) {
    return path;
  }
  const copyPath = `${cacheDir}/${basename(path)}`;
  if (!await exists(copyPath)) {
    for (const file of await listBundleFiles(path)) {
      await writeAtomically(copyPath + file.slice(path.length), await Deno.readTextFile(file));
    }
  }
  // Do not wait until the cache is filled, so that the site starts sooner.
  if (!await exists(findCodeCacheFolder(copyPath))) warmCodeCache(copyPath);
  return copyPath;
}

/**
 * Hashes the files that a bundle may contain. Tasks, hints and solutions count only if some code
 * imports one, so that an author can edit them without waiting for a build.
 */
export async function hashBundleSources(root: string, graders: string): Promise<string> {
  const read = (path: string) => [path, Deno.readTextFileSync(`${root}/${path}`)] as const;
  // Include deno.json, since a new version of a package also changes the bundle.
  const files = ["deno.json", ...await listFiles(root, [...BUNDLED_FOLDERS, graders])].map(read);
  // A service's suites are in the file with its hints.
  const suites = listGradedSlugs(root, graders).map((slug) => locatePublicSuite(root, slug));
  const code = files.filter(([path]) => !TEXT_FILE.test(path) || suites.includes(path));
  const imports = (pattern: RegExp): boolean => code.some(([, text]) => pattern.test(text));
  const solutions = imports(SOLUTION_IMPORT) ? await listFiles(root, ["solutions"]) : [];
  return await hashTexts(new Map([...imports(TEXT_IMPORT) ? files : code, ...solutions.map(read)]));
}

/** Lists the paths of a bundle's parts, followed by its own. */
export async function listBundleFiles(bundle: string): Promise<string[]> {
  const folder = findPartsFolder(bundle);
  const parts = await Array.fromAsync(Deno.readDir(folder), ({ name }) => `${folder}/${name}`);
  return [...parts.filter((path) => path.endsWith(".js")), bundle];
}

/** Reads the hashes in a bundle's first line. A running site may not start the bundler. */
export async function readChildHashes(bundle: string): Promise<ChildHashes> {
  const text = await Deno.readTextFile(bundle);
  return JSON.parse(text.slice("//".length, text.indexOf("\n")));
}

async function writeBundle(path: string, root: string, graders: string): Promise<void> {
  try {
    // Fails without the permission to write, before esbuild is loaded.
    await Deno.mkdir(findPartsFolder(path), { recursive: true });
    const slugs = listGradedSlugs(root, graders);
    const entryPoint = await createEntryPoint(root, slugs, graders);
    const { main, parts } = await bundleSources(path, root, entryPoint);
    for (const part of parts) await writeAtomically(part.path, part.text);
    // This file comes last, so its presence means that the bundle is complete.
    const hashes = await hashChild(root, slugs, graders);
    await writeAtomically(path, `//${JSON.stringify(hashes)}\n${main.text}`);
  } catch (error) {
    if (!(error instanceof Deno.errors.NotCapable)) throw error;
    throw new OsSandboxError(
      "The program for child processes is missing or out of date: run `deno task build`",
      { cause: error },
    );
  }
}

/** Writes a temporary file and renames it, so that no process reads an incomplete one. */
async function writeAtomically(path: string, text: string): Promise<void> {
  const temporaryPath = `${path}.${crypto.randomUUID()}`;
  await Deno.mkdir(dirname(path), { recursive: true });
  await Deno.writeTextFile(temporaryPath, text);
  await Deno.rename(temporaryPath, path);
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
  args.push(LOAD_ALL_ARGUMENT);
  const options = { args, env, clearEnv: true, stdin: "null" } as const;
  const size = await measureSource(bundle);
  for (let run = 1; run <= WARMING_RUNS_MIN || await measureCachedCode(folder) < size; run++) {
    if (run > WARMING_RUNS_MAX) throw new Error("Deno stores no code");
    await new Deno.Command(command, options).output();
  }
}

/** Returns the number of bytes in a bundle and its parts. */
export async function measureSource(bundle: string): Promise<number> {
  let bytes = 0;
  for (const path of await listBundleFiles(bundle)) bytes += (await Deno.stat(path)).size;
  return bytes;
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

/** Splits the code into parts, since loading all graders takes a fifth of a child's start. */
async function bundleSources(
  path: string,
  root: string,
  entryPoint: string,
): Promise<{ main: OutputFile; parts: OutputFile[] }> {
  // Import esbuild only if needed: usually the bundle is up to date.
  const esbuild = await import("esbuild");
  // The synchronous API leaves no esbuild process running.
  const { outputFiles } = esbuild.buildSync({
    ...createBundleOptions(root),
    stdin: { contents: entryPoint, resolveDir: root, loader: "ts" },
    target: "esnext",
    minifySyntax: true,
    minifyWhitespace: true,
    // A child process then loads only one grader and one language.
    splitting: true,
    outdir: dirname(path),
    chunkNames: `${basename(findPartsFolder(path))}/[hash]`,
    write: false,
  });
  const main = outputFiles.find((file) => basename(file.path) === "stdin.js")!;
  return { main, parts: outputFiles.filter((file) => file !== main) };
}

/**
 * Creates the bundle's entry point. Only dynamic imports keep their order in a split bundle, and
 * lockdown must come before the engine: its error classes would otherwise extend the untamed `Error`.
 */
async function createEntryPoint(
  root: string,
  slugs: readonly string[],
  folder: string,
): Promise<string> {
  const graders = await Promise.all(slugs.map(async (slug) => {
    // Both suites share a part, since each further file slows down the start of every child process.
    const [grader, examples] = [locateGrader(root, slug, folder), locatePublicSuite(root, slug)];
    let code = grader === undefined
      ? `import { hiddenServiceSuite } from "@/${HIDDEN_SERVICE_SUITE}";
        import { suite as service } from "@/${examples}";
        export const suite = hiddenServiceSuite(service);`
      : `export * from "@/${grader}";`;
    // Tests and authors' workspaces have empty graders, or graders without an exercise.
    if (await exists(`${root}/${examples}`)) {
      code += `export * as examples from "@/${examples}";`;
    }
    return `${JSON.stringify(slug)}: () => import("data:text/javascript,${encodeURI(code)}")`;
  }));
  return [
    ...CHILD_MODULES.map((path) => `await import("@/${path}");`),
    `const { loadEverything, serveOneJob } = await import("@/sandbox/child_main.ts");`,
    `const graders = {${graders.join()}};`,
    `if (Deno.args[0] === "${LOAD_ALL_ARGUMENT}") await loadEverything(graders);`,
    `await serveOneJob(graders);`,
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
