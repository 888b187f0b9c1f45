import process from "node:process";
import { ROOT } from "@/files/root.ts";
import { readSettings } from "@/server/site/settings.ts";
import { exitOnError } from "@/server/start_error.ts";
import { build, type SourceHashes } from "./build/build.ts";
import { servePages } from "./dev/serve_pages.ts";
import { readPermissions, startSite } from "./dev/start_site.ts";
import HELP from "./help/dev.txt" with { type: "text" };
import { runCommand } from "./terminal/run_command.ts";
import { showProgressLine } from "./terminal/show_progress_line.ts";

async function serveAndReload(): Promise<void> {
  const { hostname, port } = readSettings();
  const sourceHashes: SourceHashes = new Map();
  await build(ROOT, sourceHashes);
  showProgressLine("", process.stderr);
  const permissions = await readPermissions();
  let site = startSite(permissions, (line) => printStartMessage(line, pageServer.url));
  const pageServer = servePages({ hostname, port, getSiteUrl: () => site.url });

  for await (const paths of watchSources(ROOT)) {
    for (const source of sourceHashes.keys()) {
      if (paths.some((path) => `${path}/`.startsWith(`${source}/`))) sourceHashes.delete(source);
    }
    try {
      await build(ROOT, sourceHashes);
      const hasChangedModules = !paths.every((path) => path.endsWith(".css"));
      const result = hasChangedModules ? await site.load(paths) : "loaded";
      if (result === "restart") {
        site.stop();
        site = startSite(permissions, printLoggedError);
        await site.url;
      }
      if (result !== "failed") pageServer.reload();
    } catch (error) {
      // Keep running: the next change may fix the error.
      console.error((error as Error).message);
    }
  }
}

/** Top-level folders that do not affect the running site. */
const IGNORED_FOLDERS = /^(?:\.|_fresh$|node_modules$|data$|deploy$|docs$|tests$|tools$)/;
/** Matches source files, but not the temporary files of editors. */
const SOURCE_FILE = /^[^.][^~]*\.\w+$/;
const TEST_FILE = /_test\.tsx?$/;
/**
 * Time to collect changes, since saving one file causes several events, and some tools save many
 * files.
 */
const COLLECT_CHANGES_MS = 20;

/** Yields the paths of changed source files, relative to the root, whenever there are changes. */
async function* watchSources(root: string): AsyncGenerator<readonly string[]> {
  const folders = [...Deno.readDirSync(root)]
    .filter(({ name, isDirectory }) => isDirectory && !IGNORED_FOLDERS.test(name))
    .map(({ name }) => `${root}/${name}`);
  const changedPaths = new Set<string>();
  let reportChanges = () => {};
  const collectChanges = async () => {
    for await (const { kind, paths } of Deno.watchFs(folders)) {
      if (kind === "access") continue;
      for (const path of paths) {
        const name = path.slice(path.lastIndexOf("/") + 1);
        if (SOURCE_FILE.test(name) && !TEST_FILE.test(name)) {
          changedPaths.add(path.slice(root.length + 1));
        }
      }
      if (changedPaths.size > 0) reportChanges();
    }
  };
  collectChanges();
  while (true) {
    if (changedPaths.size === 0) await new Promise<void>((resolve) => reportChanges = resolve);
    await new Promise((resolve) => setTimeout(resolve, COLLECT_CHANGES_MS));
    const paths = [...changedPaths];
    changedPaths.clear();
    yield paths;
  }
}

/** Prints the site's start message, with the URL of the development server. */
function printStartMessage(line: string, url: string): void {
  if (line.startsWith("{")) printLoggedError(line);
  else {
    const message = line.replaceAll(/http:\/\/127\.0\.0\.1:\d+/g, url);
    console.log(message.replace(/localhost:\d+/, `localhost:${new URL(url).port}`));
  }
}

/** Prints a line of the log if it reports an error. */
function printLoggedError(line: string): void {
  if (line.includes('"error":')) console.error(line);
}

await runCommand({ help: HELP, run: () => exitOnError(serveAndReload) });
