import { spawn } from "node:child_process";
import { createInterface } from "node:readline";

/** A running site in a process of its own, on a free port. */
export interface SiteProcess {
  /** URL of the site, without a slash at the end. Rejects if the site does not start. */
  readonly url: Promise<string>;
  /** Loads changed files without a restart, if possible: see `tools/dev/site.ts`. */
  load(paths: readonly string[]): Promise<LoadResult>;
  stop(): void;
}

type LoadResult = "loaded" | "restart" | "failed";

const isLoadResult = (line: string): line is LoadResult => /^(?:loaded|restart|failed)$/.test(line);

/** Lets the site listen on any free port, since browsers use the port of the development server. */
const CHILD_ENVIRONMENT = { HOST: "127.0.0.1", PORT: "0" };

/** Returns the permissions that the site gets from `deno task start`. */
export async function readPermissions(): Promise<readonly string[]> {
  const { stdout } = await new Deno.Command(Deno.execPath(), {
    args: ["run", "--cached-only", "-R", "-E", "tools/permissions.ts", "start"],
    env: CHILD_ENVIRONMENT,
  }).output();
  return new TextDecoder().decode(stdout).trim().split("\n");
}

/** Starts the site. `onLine` receives what it prints. */
export function startSite(
  permissions: readonly string[],
  onLine: (line: string) => void,
): SiteProcess {
  const process = spawn(Deno.execPath(), [
    "run",
    "--no-prompt",
    ...permissions,
    "tools/dev/site.ts",
  ], {
    env: { ...Deno.env.toObject(), ...CHILD_ENVIRONMENT },
    stdio: ["pipe", "pipe", "inherit"],
  });
  let resolveLoad = (_result: LoadResult) => {};
  const url = new Promise<string>((resolve, reject) => {
    const lines = createInterface({ input: process.stdout });
    lines.on("line", (line) => {
      const [, siteUrl] = line.match(/^Truthlab is ready: (\S+)\/$/) ?? [];
      if (siteUrl !== undefined) resolve(siteUrl);
      if (isLoadResult(line)) resolveLoad(line);
      else onLine(line);
    });
    lines.on("close", () => {
      resolveLoad("restart");
      reject(new Error("The site does not start"));
    });
  });
  // Prevent an unhandled rejection. Requests that wait for the site report the error.
  url.catch(() => {});
  const load = async (paths: readonly string[]) => {
    if (process.exitCode !== null) return "restart";
    const loadResult = new Promise<LoadResult>((resolve) => resolveLoad = resolve);
    process.stdin.write(`${JSON.stringify(paths)}\n`);
    return await loadResult;
  };
  return { url, load, stop: () => void process.kill("SIGTERM") };
}
