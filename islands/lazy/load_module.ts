import { download, keepTrying, noteModuleError } from "./download.ts";

/** Matches static imports, which the bundler writes at the top of a module. */
const IMPORT_PATTERN = /import(?:[\w$*{},\s]*from)?\s*"([^"]+)";?\s*/gy;
/** Matches the path that the bundler writes into an `import()`. All scripts share one folder. */
const DYNAMIC_IMPORT_PATTERN = /\.\/[\w-]+\.js/;

/** Imports of each module by URL, for modules that are loaded or loading. */
const importsByUrl = new Map<string, Promise<readonly string[]>>();

/**
 * Imports a module, however long the network is away: `loadModule(() => import("./editor.ts"))`.
 *
 * Some browsers remember a failed `import()` until the page is reloaded. So this first downloads
 * the module and its imports, and `import()` then finds them in the browser's cache.
 *
 * @param url of the module. Default: the one in the text of `importModule`.
 * @throws whatever the module throws while it loads.
 */
export async function loadModule<Module>(
  importModule: () => Promise<Module>,
  url: string | undefined = String(importModule).match(DYNAMIC_IMPORT_PATTERN)?.[0],
): Promise<Module> {
  if (url !== undefined) await downloadModule(new URL(url, import.meta.url).href, new Set());
  const outcome = await keepTrying(() => tryImport(importModule));
  if ("module" in outcome) return outcome.module;
  noteModuleError(outcome.error);
  throw outcome.error;
}

/** Rejects only if the network has failed. */
async function tryImport<Module>(
  importModule: () => Promise<Module>,
): Promise<{ readonly module: Module } | { readonly error: unknown }> {
  const [first] = await Promise.allSettled([importModule()]);
  if (first.status === "fulfilled") return { module: first.value };
  try {
    return { module: await importModule() };
  } catch (error) {
    // Each failed download is a new TypeError. A module that has thrown repeats the same object.
    if (error instanceof TypeError && error !== first.reason) throw error;
    return { error };
  }
}

async function downloadModule(url: string, seenUrls: Set<string>): Promise<void> {
  if (seenUrls.has(url)) return;
  seenUrls.add(url);
  const imports = importsByUrl.get(url) ?? downloadImports(url);
  importsByUrl.set(url, imports);
  await Promise.all((await imports).map((each) => downloadModule(each, seenUrls)));
}

async function downloadImports(url: string): Promise<readonly string[]> {
  const source = await (await download(url)).text();
  return [...source.matchAll(IMPORT_PATTERN)].map(([, path]) => new URL(path, url).href);
}
