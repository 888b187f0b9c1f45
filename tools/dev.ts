import process from "node:process";
import { exitOnError } from "@/lib/start_error.ts";
import { readSettings } from "@/server/site/settings.ts";
import { build, type SourceHashes } from "./build/build.ts";
import { servePages } from "./dev/serve_pages.ts";
import { readPermissions, startSite } from "./dev/start_site.ts";
import { watchSources } from "./dev/watch_sources.ts";
import { ROOT } from "@/lib/root.ts";
import { runCommand } from "./terminal/run_command.ts";
import { showProgressLine } from "./terminal/show_progress_line.ts";

const HELP = `Serves the site, and reloads its open pages when you save a source file.

  deno task dev

It uses the settings of \`deno task start\`, such as PORT.`;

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
