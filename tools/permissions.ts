/**
 * Completes the permissions in `commands.mjs` with the settings and the programs of this machine.
 * As a program, it prints those of one task, one flag in each line.
 *
 * All tasks run with `--cached-only`, since `tools/task.ts` has installed their packages.
 */
import { join, relative } from "node:path";
import { exists } from "@/files/exists.ts";
import { ROOT } from "@/files/root.ts";
import { readDatabaseServer } from "@/server/db/database_url.ts";
import { readSettings, type Settings } from "@/server/site/settings.ts";
import { findCommand, locateSource, SETTINGS_VARIABLES } from "./commands.mjs";
import { findOnPath } from "./test/find_on_path.ts";
import { findPostgresFolder } from "./test/start_postgres.ts";

/** Variables that the PostgreSQL driver reads for all that the address leaves out. */
const POSTGRES_VARIABLES = ["PG*", "USER"];
/** Options in the address of a PostgreSQL server that name files for TLS. */
const POSTGRES_FILE_OPTIONS = ["sslrootcert", "sslcert", "sslkey"];

/** Permissions of a command with invalid settings: it only reads them and prints an error. */
const SETTINGS_ERROR_FLAGS = [`--allow-env=${SETTINGS_VARIABLES},$esbuildVariables`];

/** Permissions of the installation before each task. The Deno that it starts does the downloads. */
const INSTALL_FLAGS = [
  "--allow-read=.",
  "--allow-write=node_modules,_fresh",
  "--allow-env",
  "--allow-run=$deno",
];

type Values = string | readonly string[] | undefined;

/** The values of each `$name` in a flag. */
const PLACEHOLDERS: Record<string, () => Values | Promise<Values>> = {
  // Written as "." in a checkout, whose path may contain a comma.
  $project: () => Deno.cwd() === ROOT ? "." : ROOT,
  $packages: locatePackages,
  $temp: listTempFolders,
  // In a permission, two commas stand for one in the path.
  $ownExercises: () =>
    Deno.env.get("OWN_EXERCISES_DIR")?.replaceAll(",", ",,").concat("/exercises"),
  $knownResults: () => Deno.env.get("TRUTHLAB_KNOWN_RESULTS")?.replaceAll(",", ",,"),
  $data: () => readSettingsIfValid()?.dataDir,
  $log: () => readSettingsIfValid()?.logFile,
  $databaseFiles: () => listDatabaseFiles(readSettingsIfValid()?.databaseUrl),
  $databaseSocket: () => locateDatabase(readSettingsIfValid()?.databaseUrl).socket,

  $databaseHost: () => locateDatabase(readSettingsIfValid()?.databaseUrl).host,
  $address() {
    const { hostname = "127.0.0.1", port = 0 } = readSettingsIfValid() ?? {};
    return hostWithPort(hostname, port);
  },
  $siteHosts: () => listSiteHosts(readSettings()),

  $esbuildVariables: () => ["ESBUILD_BINARY_PATH", "ESBUILD_MAX_BUFFER", "ESBUILD_WORKER_THREADS"],
  $postgresVariables: () => POSTGRES_VARIABLES,
  $databaseVariables: () =>
    readSettingsIfValid()?.databaseUrl === undefined ? [] : POSTGRES_VARIABLES,

  $deno: () => Deno.execPath(),
  $esbuild: findEsbuildBinary,
  $git: () => findOnPath(["git"]),
  $setpriv: () => findOnPath(["setpriv"]),
  $sandbox: findSandboxTools,
  async $postgres() {
    const folder = await findPostgresFolder();
    return folder === undefined ? [] : [`${folder}/initdb`, `${folder}/postgres`];
  },
};

/** Returns the flags for `deno run` that a task gets with the settings of this process. */
export async function listPermissions(task: string): Promise<string[]> {
  if (task === "install") return await fillFlags(INSTALL_FLAGS);
  const { flags, needsSettings } = findCommand(task);
  const granted = needsSettings && readSettingsIfValid() === undefined
    ? SETTINGS_ERROR_FLAGS
    : flags;
  return ["--cached-only", ...await fillFlags(granted)];
}

/** Replaces the placeholders in flags. Drops a flag whose list turns out empty. */
async function fillFlags(flags: readonly string[]): Promise<string[]> {
  const filled = await Promise.all(flags.map(async (flag) => {
    if (!flag.includes("$")) return [flag];
    const [name, ...items] = flag.split(/[=,]/);
    const lists = items.map((item) => item.startsWith("$") ? PLACEHOLDERS[item]() : item);
    const values = (await Promise.all(lists)).flatMap((list) => list ?? []);
    return values.length === 0 ? [] : [`${name}=${values.join()}`];
  }));
  return filled.flat();
}

/** Returns the path of the module that a task runs. */
export function locateProgram(task: string): string {
  return task === "start" ? "_fresh/site/main.js" : locateSource(task);
}

/** Returns the temporary folder and its real path. On macOS, it is behind a symbolic link. */
export function listTempFolders(): string[] {
  const { TMPDIR, TMP, TEMP } = Deno.env.toObject();
  const folder = TMPDIR || TMP || TEMP || "/tmp";
  return exists(folder) ? [folder, Deno.realPathSync(folder)] : [folder];
}

/** Lists the addresses that the site listens on, and the services that it connects to. */
function listSiteHosts({ hostname, port, provider, platformHosts, mail }: Settings): string[] {
  // `launch.sh` may still remove a HOST that the shell has set.
  const addresses = new Set([hostname, "127.0.0.1"].map((each) => hostWithPort(each, port)));
  const mailHosts = mail === undefined ? [] : [hostWithPort(mail.hostname, mail.port)];
  return [...addresses, ...provider?.hosts ?? [], ...platformHosts, ...mailHosts];
}

/** Returns the programs that start a sandboxed child. Without `prlimit`, as on a Mac, `nice` does. */
async function findSandboxTools(): Promise<string[]> {
  const paths = [await findOnPath(["bwrap"]), await findOnPath(["prlimit", "nice"])];
  return paths.filter((path) => path !== undefined);
}

function hostWithPort(hostname: string, port: number | string): string {
  return `${hostname.includes(":") ? `[${hostname}]` : hostname}:${port}`;
}

/** Returns what a connection to a PostgreSQL server needs: its address, and the path of its socket. */
function locateDatabase(url: string | undefined): { host?: string; socket?: string } {
  if (url === undefined) return {};
  const server = readDatabaseServer(url);
  const port = server.port || Deno.env.get("PGPORT") || 5432;
  if (!server.host.startsWith("/")) return { host: hostWithPort(server.host, port) };
  const socket = join(server.host, `.s.PGSQL.${port}`);
  return { host: `unix:${socket}`, socket };
}

function listDatabaseFiles(url: string | undefined): string[] {
  const options = URL.parse(url ?? "")?.searchParams;
  // In a permission, two commas stand for one in the path.
  return POSTGRES_FILE_OPTIONS.flatMap((name) => options?.get(name)?.replaceAll(",", ",,") || []);
}

function readSettingsIfValid(): Settings | undefined {
  try {
    return readSettings();
  } catch {
    return undefined;
  }
}

/** Returns the path of the esbuild executable that npm has installed for this machine. */
export async function findEsbuildBinary(): Promise<string> {
  const { imports } = JSON.parse(await Deno.readTextFile(`${ROOT}/deno.json`));
  const version = imports.esbuild.split("@").at(-1);
  const { os, arch } = Deno.build;
  const cpu = arch === "aarch64" ? "arm64" : "x64";
  const platform = `${os}-${cpu}`;
  return `${locatePackages()}/.deno/@esbuild+${platform}@${version}/node_modules/@esbuild/${platform}/bin/esbuild`;
}

/**
 * Returns the real path of node_modules, from the project's folder. In a workspace of the installed
 * program, node_modules is a link, which esbuild follows.
 */
function locatePackages(): string {
  return relative(Deno.realPathSync(ROOT), Deno.realPathSync(`${ROOT}/node_modules`));
}

if (import.meta.main) console.log((await listPermissions(Deno.args[0])).join("\n"));
