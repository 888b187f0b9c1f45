/**
 * The site as `deno task dev` runs it. It loads changed modules without a restart: they and the
 * modules that import them get a new URL, and all others stay as they are.
 */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { registerHooks } from "node:module";
import process from "node:process";
import { createInterface } from "node:readline";
import type { Services } from "@/server/site/state.ts";

const ROOT_URL = new URL("../../", import.meta.url).href;
const CONTENT_URL = `${ROOT_URL}_fresh/content/`;
/**
 * Module that reads the compiled sections only once. It counts as the importer of all compiled
 * content.
 */
const SECTIONS_MODULE = `${ROOT_URL}server/chapter/sections.ts`;
const CONTENT_READERS = [SECTIONS_MODULE, `${ROOT_URL}server/chapter/search_index.ts`];
/**
 * URL of the module that imports other modules by path. It does not count as their importer, since
 * each new app calls it again.
 */
const IMPORT_MODULE = `${ROOT_URL}files/import_file.ts`;
/** Modules that only a restart can replace, since they open connections or change Preact. */
const MODULES_NEEDING_RESTART = /\/(?:fresh\/\w+|server\/site\/(?:open_services|serve))\.ts$/;

const importersByUrl = new Map<string, Set<string>>();
const versionsByUrl = new Map<string, number>();

registerHooks({
  resolve(specifier, context, nextResolve) {
    const resolved = nextResolve(specifier, context);
    const { url } = resolved;
    if (!url.startsWith(ROOT_URL) || url.includes("/node_modules/")) return resolved;
    const isContent = url.startsWith(CONTENT_URL);
    const importer = isContent ? SECTIONS_MODULE : context.parentURL?.replace(/\?.*/, "");
    if (!importersByUrl.has(url)) importersByUrl.set(url, new Set());
    if (importer !== undefined && importer !== IMPORT_MODULE) {
      importersByUrl.get(url)!.add(importer);
    }
    const version = `${versionsByUrl.get(url) ?? ""}${isContent ? hashFile(url) : ""}`;
    return version === "" ? resolved : { ...resolved, url: `${url}?${version}` };
  },
});

/**
 * Hashes a file's contents. The build writes all compiled content again, so only a hash shows what
 * has changed.
 */
function hashFile(url: string): string {
  return createHash("sha256").update(readFileSync(new URL(url))).digest("hex").slice(0, 16);
}

let currentHandler: Deno.ServeHandler;

/** Loads the routes. If a module is broken, rejects and keeps the previous routes. */
async function loadApp(services: Services): Promise<void> {
  const { createApp } = await import("@/server/site/app.ts");
  const newHandler = createApp(services).handler() as Deno.ServeHandler;
  const response = await newHandler(new Request("http://localhost/"), {} as Deno.ServeHandlerInfo);
  await response.body?.cancel();
  currentHandler = newHandler;
}

/** Loads changed files. Returns false if that needs a restart. */
async function loadChanges(paths: readonly string[], services: Services): Promise<boolean> {
  const changedModules = new Set(
    paths.flatMap((path) => /\.tsx?$/.test(path) ? new URL(path, ROOT_URL).href : CONTENT_READERS),
  );
  // The loop also visits importers that it adds.
  for (const url of changedModules) {
    for (const importer of importersByUrl.get(url) ?? []) changedModules.add(importer);
  }
  if ([...changedModules].some((url) => MODULES_NEEDING_RESTART.test(url))) return false;
  for (const url of changedModules) versionsByUrl.set(url, (versionsByUrl.get(url) ?? 0) + 1);
  await loadApp(services);
  return true;
}

/**
 * Reads a JSON list of changed paths from each line of standard input, and answers with "loaded",
 * "restart" or "failed".
 */
async function followChanges(services: Services): Promise<void> {
  for await (const line of createInterface({ input: process.stdin })) {
    try {
      console.log(await loadChanges(JSON.parse(line), services) ? "loaded" : "restart");
    } catch (error) {
      console.error(error);
      console.log("failed");
    }
  }
  // The development server has ended, so end this process too.
  process.exit();
}

const { readSettings } = await import("@/server/site/settings.ts");
const { openServices } = await import("@/server/site/open_services.ts");
const { serve } = await import("@/server/site/serve.ts");
const { exitOnError } = await import("@/server/start_error.ts");

await exitOnError(async () => {
  const settings = readSettings();
  const services = await openServices(settings);
  await loadApp(services);
  followChanges(services);
  await serve((request, info) => currentHandler(request, info), {
    ...settings,
    db: services.db,
    grading: services.grading,
  });
  await services.db.destroy();
});
process.exit();
