import { dirname } from "node:path";
import { collectOutput } from "@/tests/server/start_site.ts";
import {
  killProcess,
  listDescendants,
  type ListedProcess,
} from "@/tests/support/list_processes.ts";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";

/**
 * The site as it runs in a container: the start script under an init process, in its own process
 * namespace.
 */
export interface Container {
  /** URL without a slash at the end, such as `http://127.0.0.1:40123`. */
  readonly url: string;
  /** Id of the server's process outside the namespace. */
  readonly pid: number;
  readonly printed: () => string;
  /** Lists all processes of the container, including zombies. */
  processes(): Promise<ListedProcess[]>;
  /** Lists zombies, and processes whose parent has ended. */
  leftBehind(): Promise<ListedProcess[]>;
  /** Stops the site gracefully, and deletes its data. */
  stop(): Promise<void>;
}

const NAMESPACE = [
  "unshare",
  "--user",
  "--map-root-user",
  "--pid",
  "--fork",
  "--mount-proc",
  "--kill-child=SIGTERM",
];

/** A waiting shell reaps orphans, like the init processes tini and catatonit. */
const INIT_SHELL = ["sh", "-c", `trap 'kill $site' TERM; "$@" & site=$!; wait; wait`, "init"];

/** Starts the site in a container. Requires user namespaces. */
export async function startContainer(
  settings: Readonly<Record<string, string>> = {},
  init: readonly string[] = INIT_SHELL,
): Promise<Container> {
  const dataDir = await Deno.makeTempDir({ prefix: "site-" });
  const path = `${dirname(Deno.execPath())}:${Deno.env.get("PATH")}`;
  const env = { PORT: "0", HOST: "127.0.0.1", DATA_DIR: dataDir, NO_COLOR: "1", PATH: path };
  const process = new Deno.Command("prlimit", {
    args: ["--core=0", ...NAMESPACE, ...init, "deploy/start.sh"],
    env: { ...env, ...settings },
    stdin: "null",
    stdout: "piped",
    stderr: "piped",
  }).spawn();
  const output = collectOutput(process);
  const alarm = setTimeout(() => process.kill("SIGKILL"), PATIENCE_MS);
  const [, url] = await output.find(/Truthlab is ready: (\S+)\//).finally(() =>
    clearTimeout(alarm)
  );
  const processes = () => listDescendants(process.pid);
  const [{ pid: first }] = await processes();
  const [{ pid }] = (await processes()).filter(({ parent }) => parent === first);
  return {
    url,
    pid,
    printed: output.text,
    processes,
    async leftBehind() {
      return (await processes()).filter((each) =>
        each.state.startsWith("Z") || (each.parent === first && each.pid !== pid)
      );
    },
    async stop() {
      // This also sends SIGTERM to the first process of the namespace.
      process.kill("SIGKILL");
      await process.status;
      const alarm = setTimeout(() => killProcess(pid), PATIENCE_MS);
      await output.ended;
      clearTimeout(alarm);
      await Deno.remove(dataDir, { recursive: true });
    },
  };
}
