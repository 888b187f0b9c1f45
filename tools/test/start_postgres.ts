import { exists } from "@/files/exists.ts";
import { findOnPath } from "./find_on_path.ts";

/** A temporary PostgreSQL server on loopback. Stopping it deletes all data. */
export interface PostgresServer {
  /** URL of an empty database. */
  readonly url: string;
  /**
   * Stops the server with a signal, and starts it with its data on another port, which changes `url`.
   * SIGQUIT is a crash: the next start has to recover.
   */
  restart(signal: "SIGINT" | "SIGQUIT"): Promise<void>;
  stop(): Promise<void>;
}

/** Paths of the server's programs, and the command that runs them as a user other than root. */
export interface PostgresPrograms {
  readonly folder: string;
  readonly asUser: readonly string[];
}

/** Folder with Debian's PostgreSQL versions, which are not on the PATH. */
const DEBIAN_POSTGRES_FOLDER = "/usr/lib/postgresql";
const POSTGRES_VERSION_MIN = 15;
/** Id of the user and group without rights, which every Linux has. */
const NOBODY_ID = 65_534;
const START_ATTEMPTS_MAX = 5;

/** Finds PostgreSQL's programs, or returns advice on how to get them. */
export async function findPostgres(): Promise<PostgresPrograms | { readonly advice: string }> {
  const folder = await findPostgresFolder();
  if (folder === undefined) {
    return {
      advice:
        `install PostgreSQL ${POSTGRES_VERSION_MIN}: on Debian, run "sudo apt-get install postgresql"`,
    };
  }
  if (Deno.uid() !== 0) return { folder, asUser: [] };
  // PostgreSQL refuses to run as root.
  const setpriv = await findOnPath(["setpriv"]);
  if (setpriv === undefined) return { advice: "install util-linux, for its setpriv" };
  return {
    folder,
    asUser: [setpriv, `--reuid=${NOBODY_ID}`, `--regid=${NOBODY_ID}`, "--clear-groups"],
  };
}

/** Returns the folder with PostgreSQL's programs, if they are installed. */
export async function findPostgresFolder(): Promise<string | undefined> {
  const versions: number[] = [];
  try {
    for await (const { name } of Deno.readDir(DEBIAN_POSTGRES_FOLDER)) {
      // The client's package has the same folder.
      if (exists(`${DEBIAN_POSTGRES_FOLDER}/${name}/bin/initdb`)) versions.push(Number(name));
    }
  } catch {
    // This is not Debian, or PostgreSQL is not installed.
  }
  const newest = Math.max(...versions.filter((version) => version >= POSTGRES_VERSION_MIN));
  if (newest >= POSTGRES_VERSION_MIN) return `${DEBIAN_POSTGRES_FOLDER}/${newest}/bin`;
  return (await findOnPath(["initdb"]))?.replace(/\/initdb$/, "");
}

/**
 * Creates a database cluster in a temporary folder and starts its server on a free port. Only a
 * durable one waits for the disk at each commit, like a production server.
 */
export async function startPostgres(
  programs: PostgresPrograms,
  { isDurable = false, settings = [] }: Partial<ServerOptions> = {},
): Promise<PostgresServer> {
  const folder = await Deno.makeTempDir({ prefix: "truthlab-postgres-" });
  // Allow other users to write to the folder, since the server does not run as root.
  await Deno.chmod(folder, 0o777);
  try {
    const dataFolder = `${folder}/data`;
    const [command, ...args] = [...programs.asUser, `${programs.folder}/initdb`];
    const flags = ["-U", "truthlab", "--auth=trust", "--no-sync", "-E", "UTF8", "--locale=C"];
    const initialization = await new Deno.Command(command, {
      args: [...args, "-D", dataFolder, ...flags],
      cwd: folder,
      stdin: "null",
    }).output();
    if (!initialization.success) throw new Error(new TextDecoder().decode(initialization.stderr));
    const cluster = { data: dataFolder, isDurable, settings };
    let server = await startOnFreePort(programs, cluster);
    const end = async (signal: Deno.Signal): Promise<void> => {
      server.process.kill(signal);
      await server.process.status;
    };
    return {
      get url(): string {
        return `postgres://truthlab@127.0.0.1:${server.port}/postgres`;
      },
      async restart(signal) {
        await end(signal);
        server = await startOnFreePort(programs, cluster);
      },
      async stop() {
        await end("SIGINT");
        await Deno.remove(folder, { recursive: true });
      },
    };
  } catch (error) {
    await Deno.remove(folder, { recursive: true });
    throw error;
  }
}

interface ServerOptions {
  readonly isDurable: boolean;
  /** Further settings, such as `ssl=on`. */
  readonly settings: readonly string[];
}

interface DatabaseCluster extends ServerOptions {
  /** Path of the data folder. */
  readonly data: string;
}

/**
 * Starts the server on a free port. PostgreSQL cannot choose one itself, and another process may
 * take a port that was free, so it tries several times.
 */
async function startOnFreePort(
  programs: PostgresPrograms,
  cluster: DatabaseCluster,
): Promise<{ readonly port: number; readonly process: Deno.ChildProcess }> {
  let output = "";
  for (let attempt = 0; attempt < START_ATTEMPTS_MAX; attempt++) {
    const port = findFreePort();
    const process = createServerCommand(programs, cluster, port);
    output = await readUntil(process.stderr, /ready to accept connections/);
    if (output.includes("ready to accept connections")) return { port, process };
    await process.status;
  }
  throw new Error(`PostgreSQL did not start, and it said: ${output}`);
}

function createServerCommand(
  { folder, asUser }: PostgresPrograms,
  { data, isDurable, settings }: DatabaseCluster,
  port: number,
) {
  const [command, ...args] = [...asUser, `${folder}/postgres`];
  const options = [
    `fsync=${isDurable ? "on" : "off"}`,
    // Autovacuum runs at random times and can change query plans, which makes tests unreliable.
    `autovacuum=${isDurable ? "on" : "off"}`,
    `port=${port}`,
    "listen_addresses=127.0.0.1",
  ]
    .concat("unix_socket_directories=", "max_connections=200", settings);
  return new Deno.Command(command, {
    args: [...args, "-D", data, ...options.flatMap((option) => ["-c", option])],
    cwd: data.replace(/\/data$/, ""),
    stdin: "null",
    stdout: "null",
    stderr: "piped",
  }).spawn();
}

export function findFreePort(): number {
  const listener = Deno.listen({ hostname: "127.0.0.1", port: 0 });
  const { port } = listener.addr as Deno.NetAddr;
  listener.close();
  return port;
}

/** Returns the text of a stream up to a match, or to its end. The rest is discarded. */
async function readUntil(stream: ReadableStream<Uint8Array>, pattern: RegExp): Promise<string> {
  const reader = stream.getReader();
  const decoder = new TextDecoder();
  let text = "";
  while (!pattern.test(text)) {
    const { value, done } = await reader.read();
    if (done) return text;
    text += decoder.decode(value, { stream: true });
  }
  (async () => {
    while (!(await reader.read()).done);
  })();
  return text;
}
