import { waitUntil } from "@/tests/support/wait_until.ts";
import { locateProgram } from "@/tools/permissions.ts";

/** The real site, as `deno task start` runs it, on a free port with its own data. */
export interface TestSite {
  /** URL without a slash at the end, such as `http://127.0.0.1:40123`. */
  readonly url: string;
  readonly dataDir: string;
  readonly pid: number;
  /** The instructor's token, which only the first start prints. */
  readonly token: string;
  /** Returns the output so far. */
  readonly printed: () => string;
  readonly hasEnded: () => boolean;
  /** Sends a signal, and does not wait for its effect. */
  signal(signal: Deno.Signal): void;
  /** Stops the site gracefully, and resolves with its exit code. */
  stop(): Promise<number>;
  /** Kills the site, and resolves when its process has ended. Its data stay. */
  kill(): Promise<void>;
}

/** The deep check would take a core from other tests, and change pages while a test reads them. */
const DEFAULT_SETTINGS = { PORT: "0", HOST: "127.0.0.1", NO_COLOR: "1", DEEP_CHECK: "0" };

/** Flags for Deno. Benchmarks start sites too, and must measure them with their real priorities. */
export const PRIORITY_FLAGS: readonly string[] = Deno.mainModule.endsWith("_test.ts")
  ? ["--preload=./tests/support/raise_child_priority.ts"]
  : [];

/** A command with its own arguments, to which the command that it runs is appended. */
export type CommandWrapper = readonly [string, ...string[]];

/**
 * Starts the site with the permissions of its task, and waits until it is ready.
 *
 * @param wrapper runs the site in another environment.
 */
export async function startSite(
  dataDir?: string,
  settings: Readonly<Record<string, string>> = {},
  wrapper?: CommandWrapper,
): Promise<TestSite> {
  const folder = dataDir ?? await Deno.makeTempDir({ prefix: "site-" });
  const deno = Deno.execPath();
  const env = { ...DEFAULT_SETTINGS, DATA_DIR: folder, ...settings };
  const permissions = (await listPermissions(settings)).map((flag) =>
    flag.replaceAll(ANY_FOLDER, folder)
  );
  const [command, ...args] = [...wrapper ?? [], deno, "run", "--no-prompt", ...permissions];
  const process = new Deno.Command(command, {
    args: [...args, ...PRIORITY_FLAGS, locateProgram("start")],
    env,
    stdin: "null",
    stdout: "piped",
    stderr: "piped",
  }).spawn();
  const output = collectOutput(process);
  try {
    const [, url] = await output.find(/Truthlab is ready: (\S+)\//);
    const [, token = ""] = output.text().match(/token, shown this once: (\S+)/) ?? [];
    return {
      url,
      token,
      pid: process.pid,
      dataDir: folder,
      printed: output.text,
      hasEnded: output.hasEnded,
      signal: (signal) => process.kill(signal),
      async stop() {
        process.kill("SIGTERM");
        const { code } = await process.status;
        await output.ended;
        if (dataDir === undefined) await Deno.remove(folder, { recursive: true });
        return code;
      },
      async kill() {
        process.kill("SIGKILL");
        await process.status;
        await output.ended;
      },
    };
  } catch (error) {
    if (!output.hasEnded()) process.kill("SIGKILL");
    await process.status;
    await output.ended;
    throw error;
  }
}

/**
 * Replaces the path of the data folder, so that sites with equal settings share one entry in the
 * cache of permissions.
 */
const ANY_FOLDER = "/any-data-folder";
const permissionsBySettings = new Map<string, Promise<string[]>>();

/** Returns the permissions of a site with some settings. Computing them takes a process. */
function listPermissions(settings: Readonly<Record<string, string>>): Promise<string[]> {
  const key = JSON.stringify(settings);
  const env = { PORT: "0", HOST: "127.0.0.1", DATA_DIR: ANY_FOLDER, ...settings };
  const permissions = permissionsBySettings.get(key) ?? computeTaskPermissions("start", env);
  permissionsBySettings.set(key, permissions);
  return permissions;
}

/** Returns the permissions that a task computes for itself. */
export async function computeTaskPermissions(
  task: string,
  env: Readonly<Record<string, string>>,
): Promise<string[]> {
  const { stdout } = await new Deno.Command(Deno.execPath(), {
    args: ["run", "-R", "-E", "tools/permissions.ts", task],
    env,
    stdin: "null",
  }).output();
  return new TextDecoder().decode(stdout).trim().split("\n");
}

/** Reads the output and the errors of a process. */
export function collectOutput(process: Deno.ChildProcess) {
  let text = "";
  let hasEnded = false;
  const read = async (stream: ReadableStream<Uint8Array>) => {
    const decoder = new TextDecoder();
    for await (const part of stream) text += decoder.decode(part, { stream: true });
  };
  return {
    ended: Promise.all([read(process.stdout), read(process.stderr)]).then(() => hasEnded = true),
    hasEnded: () => hasEnded,
    text: () => text,
    /** Resolves when a line matches. Rejects if the process ends before that. */
    find: (pattern: RegExp, patienceMs?: number) =>
      waitUntil(`the process prints ${pattern}`, () => {
        // Match only complete lines, since a token could arrive in pieces.
        const match = text.slice(0, text.lastIndexOf("\n") + 1).match(pattern);
        if (match === null && hasEnded) throw new Error(`The process ended, and it said: ${text}`);
        return match;
      }, patienceMs),
  };
}
