/**
 * The minimal permissions of each task. Some depend on the settings and on the programs that
 * this machine has. As a program, it prints those of one task, one flag in each line.
 *
 * All tasks run with `--cached-only`, since `tools/task.ts` has installed their packages.
 */
import { existsSync } from "node:fs";
import { join, relative } from "node:path";
import { ROOT } from "@/lib/root.ts";
import { readDatabaseServer } from "@/server/db/database_url.ts";
import { readSettings, type Settings } from "@/server/site/settings.ts";
import { findOnPath } from "./test/find_on_path.ts";
import { findPostgresFolder } from "./test/start_postgres.ts";

/**
 * Variables that `readSettings` reads. The site gets permission to read these and the variables of
 * its libraries.
 */
export const SETTINGS_VARIABLES = [
  "HOST",
  "PORT",
  "DATA_DIR",
  "GRADER_REQUIRE_OS_SANDBOX",
  "SUBMISSIONS_PER_MINUTE",
  "METRICS_TOKEN",
  "GRADERS",
  "DEEP_CHECK",
  "DATABASE_URL",
  "TRUST_PROXY",
  "MEMBERS_ONLY",
  "OIDC_ISSUER",
  "OIDC_CLIENT_ID",
  "OIDC_CLIENT_SECRET",
  "OIDC_NAME",
  "OIDC_HOSTS",
  "LTI_HOSTS",
  "SMTP_URL",
  "MAIL_FROM",
  "SITE_URL",
  "SITE_OPERATOR",
  "SITE_HELP",
  "LOG_FILE",
];

/** The project's folder. Written as "." in a checkout, whose path may contain a comma. */
const PROJECT_FOLDER = Deno.cwd() === ROOT ? "." : ROOT;

/** Variables that the PostgreSQL driver reads for all that the address leaves out. */
const POSTGRES_VARIABLES = ["PG*", "USER"];
/** Options in the address of a PostgreSQL server that name files for TLS. */
const POSTGRES_FILE_OPTIONS = ["sslrootcert", "sslcert", "sslkey"];

/** Variables that esbuild reads when it is loaded. */
const ESBUILD_VARIABLES = ["ESBUILD_BINARY_PATH", "ESBUILD_MAX_BUFFER", "ESBUILD_WORKER_THREADS"];

/**
 * Permissions of a command with invalid settings: it only reads the settings and prints an error.
 */
const SETTINGS_ERROR_PERMISSIONS = [
  "--cached-only",
  `--allow-env=${[...SETTINGS_VARIABLES, ...ESBUILD_VARIABLES].join()}`,
];

const PERMISSIONS: Record<string, () => Promise<string[]>> = {
  /** Not a task: it comes before each one. The Deno that it starts does the downloads. */
  install() {
    const run = `--allow-run=${Deno.execPath()}`;
    return Promise.resolve([
      "--allow-read=.",
      "--allow-write=node_modules,_fresh",
      "--allow-env",
      run,
    ]);
  },

  async build() {
    return [
      "--cached-only",
      `--allow-read=${PROJECT_FOLDER},${locatePackages()}`,
      "--allow-write=_fresh",
      // All environment variables, since esbuild's child process gets a copy of them.
      "--allow-env",
      // esbuild, and Deno for the child process that compiles the grader's bundle.
      `--allow-run=${await findEsbuildBinary()},${Deno.execPath()}`,
    ];
  },

  /** Builds, and forwards requests to the site. */
  async dev() {
    const { hostname = "127.0.0.1", port = 0 } = readSettingsIfValid() ?? {};
    return [...await PERMISSIONS.build(), `--allow-net=127.0.0.1,${hostWithPort(hostname, port)}`];
  },

  /** Copies the package's files to a temporary folder, where npm packs them. */
  async pack() {
    const run = `--allow-run=${await findEsbuildBinary()},${Deno.execPath()},npm`;
    return ["--cached-only", "--allow-read", "--allow-write", "--allow-env", run];
  },

  async start() {
    const settings = readSettingsIfValid();
    if (settings === undefined) return SETTINGS_ERROR_PERMISSIONS;
    const { hostname, port, provider, platformHosts, mail } = settings;
    const mailHosts = mail === undefined ? [] : [hostWithPort(mail.hostname, mail.port)];
    const hosts = [...provider?.hosts ?? [], ...platformHosts, ...mailHosts];
    // `launch.sh` may still remove a HOST that the shell has set.
    const addresses = new Set([hostname, "127.0.0.1"].map((each) => hostWithPort(each, port)));
    return await createServerPermissions(settings, [...addresses, ...hosts]);
  },

  /** Like the site, but may connect only to the database. */
  async grader() {
    const settings = readSettingsIfValid();
    if (settings === undefined) return SETTINGS_ERROR_PERMISSIONS;
    return await createServerPermissions(settings, []);
  },

  async grade() {
    return [
      "--cached-only",
      // The file to grade can be in any folder.
      "--allow-read",
      `--allow-env=${["GRADER_REQUIRE_OS_SANDBOX", "PATH", ...ESBUILD_VARIABLES].join()}`,
      `--allow-run=${[Deno.execPath(), ...await findSandboxTools()].join()}`,
    ];
  },

  /** Connects to the given site, and reads the token. */
  submit() {
    return Promise.resolve([
      "--cached-only",
      "--allow-net",
      // The program and the token file can be in any folder.
      "--allow-read",
      "--allow-env=TRUTHLAB_TOKEN,HOME,USERPROFILE,XDG_CONFIG_HOME",
    ]);
  },

  /** Starts the nodes, whose files are in a temporary folder. The programs can be in any folder. */
  real() {
    return Promise.resolve([
      "--cached-only",
      "--allow-read",
      `--allow-write=${listTempFolders().join()}`,
      "--allow-env",
      "--allow-net=127.0.0.1",
      `--allow-run=${Deno.execPath()}`,
    ]);
  },

  /** Can read all files, since the counterexamples can be in any folder. */
  replay() {
    return Promise.resolve(["--cached-only", "--allow-read", "--allow-env"]);
  },

  /** Creates files in the current folder, from the project's template. */
  new() {
    const write =
      "--allow-write=exercises,graders,solutions,content,deno.json,tsconfig.json,.truthlab";
    return Promise.resolve(["--cached-only", `--allow-read=.,${PROJECT_FOLDER}`, write]);
  },

  token() {
    return Promise.resolve(["--cached-only", "--allow-read", "--allow-write", "--allow-env"]);
  },

  /** Writes an exercise to any folder, and runs its checks in a child process. */
  exercise() {
    const run = `--allow-run=${Deno.execPath()}`;
    return Promise.resolve(["--cached-only", "--allow-read", "--allow-write", "--allow-env", run]);
  },

  /** Runs each benchmark in a process of its own. */
  bench() {
    const run = `--allow-run=${Deno.execPath()}`;
    return Promise.resolve(["--cached-only", "--allow-read", "--allow-env", run]);
  },

  hunt() {
    return Promise.resolve(["--cached-only", "--allow-read=.", "--allow-env"]);
  },

  /** In the installed program, the current folder is EXERCISES_DIR. */
  mutant() {
    const read = `--allow-read=.,${PROJECT_FOLDER}`;
    return Promise.resolve(["--cached-only", read, "--allow-env", "--allow-write=solutions"]);
  },

  /** Stores the scores. esbuild lists the files that they depend on. */
  async score() {
    return await createScoringPermissions(
      "server/submissions/grader_score",
      await findEsbuildBinary(),
    );
  },

  /** Stores the names of plans. Git says which exercises have changed. */
  async gate() {
    return await createScoringPermissions("tools/gate/plans.json", await findOnPath(["git"]));
  },

  /** No network and no other programs. The data folder and the backup can be in any folder. */
  backup() {
    return Promise.resolve([
      "--cached-only",
      "--allow-read",
      "--allow-write",
      `--allow-env=${SETTINGS_VARIABLES.join()}`,
    ]);
  },

  restore() {
    return PERMISSIONS.backup();
  },

  /** Has the permissions of `grader`, since it grades a few programs. */
  generate() {
    return PERMISSIONS.grader();
  },

  /** Connects only to the given server. The data folder can be anywhere. */
  "migrate:postgres"() {
    const url = readSettingsIfValid()?.databaseUrl;
    return Promise.resolve([
      "--cached-only",
      "--allow-read",
      "--allow-write",
      ...url === undefined ? [] : [`--allow-net=${locateDatabase(url).hosts.join()}`],
      `--allow-env=${[...SETTINGS_VARIABLES, ...POSTGRES_VARIABLES].join()}`,
    ]);
  },

  /** Runs other Deno processes, each with the permissions of its group of tests. */
  async test() {
    const programs = await Promise.all(
      ["pkill", "setpriv", "git"].map((name) => findOnPath([name])),
    );
    programs.push(...await findSandboxTools(), await findEsbuildBinary());
    const postgres = await findPostgresFolder();
    const allowedPrograms = [Deno.execPath(), ...programs.filter((path) => path !== undefined)]
      .concat(postgres === undefined ? [] : [`${postgres}/initdb`, `${postgres}/postgres`]);
    return [
      "--cached-only",
      // Browsers and sandboxing tools can be anywhere on the PATH.
      "--allow-read",
      `--allow-write=${listTempFolders().join()}`,
      // All variables, since esbuild lists the imports of tests.
      "--allow-env",
      "--allow-sys=uid",
      // Needed to find a free port.
      "--allow-net=127.0.0.1",
      `--allow-run=${allowedPrograms.join()}`,
    ];
  },

  /** Runs the tests and all other checks. */
  ok() {
    return PERMISSIONS.test();
  },

  /** Type-checks and grades the project's own programs. */
  async check() {
    const [, read, , run] = await PERMISSIONS.grade();
    // All variables, since the YAML parser reads one of its own.
    return ["--cached-only", read, run, "--allow-env", "--allow-write=_fresh"];
  },
};

/** Returns the flags for `deno run` that a task gets with the settings of this process. */
export function listPermissions(task: string): Promise<string[]> {
  if (Object.hasOwn(PERMISSIONS, task)) return PERMISSIONS[task]();
  throw new Error(`No permissions are listed for "${task}": add them in tools/permissions.ts`);
}

/** Returns the path of the module that a task runs. */
export function locateProgram(task: string): string {
  return task === "start" ? "_fresh/site/main.js" : `tools/${task.replace(":", "_")}.ts`;
}

/** Returns the temporary folder and its real path. On macOS, it is behind a symbolic link. */
export function listTempFolders(): string[] {
  const { TMPDIR, TMP, TEMP } = Deno.env.toObject();
  const folder = TMPDIR || TMP || TEMP || "/tmp";
  return existsSync(folder) ? [folder, Deno.realPathSync(folder)] : [folder];
}

/** Permissions for grading the project's own programs, with the help of one more program. */
async function createScoringPermissions(output: string, helper?: string): Promise<string[]> {
  const [, , , run] = await PERMISSIONS.grade();
  return [
    "--cached-only",
    `--allow-read=${PROJECT_FOLDER},${locatePackages()},${Deno.execPath()}`,
    `--allow-write=${output}`,
    // All variables, since esbuild and SES read them.
    "--allow-env",
    helper === undefined ? run : `${run},${helper}`,
  ];
}

/** Permissions for a process with a database and graders. */
async function createServerPermissions(
  settings: Settings,
  otherHosts: readonly string[],
): Promise<string[]> {
  const { dataDir, databaseUrl, logFile } = settings;
  const deno = Deno.execPath();
  const { hosts: databaseHosts, sockets } = locateDatabase(databaseUrl);
  const hosts = [...otherHosts, ...databaseHosts];
  const readable = [PROJECT_FOLDER, dataDir, deno, ...sockets, ...listDatabaseFiles(databaseUrl)];
  const writable = [dataDir, ...sockets, ...logFile === undefined ? [] : [logFile]];
  const env = [
    ...SETTINGS_VARIABLES,
    ...ESBUILD_VARIABLES,
    // The sandbox's tools find each other by it.
    "PATH",
    ...databaseUrl === undefined ? [] : POSTGRES_VARIABLES,
  ];
  return [
    "--cached-only",
    // Limits the memory for new objects. Requests create many short-lived ones, and without the
    // limit, a busy server holds 60 MB more than it uses. Old objects would grow to three times
    // the live ones before V8 collects them.
    "--v8-flags=--max-semi-space-size=4,--heap-growing-percent=50",
    // Aborts a request's signal only if the client has left. Without it, Deno prints a warning.
    "--unstable-no-legacy-abort",
    ...hosts.length === 0 ? [] : [`--allow-net=${hosts.join()}`],
    `--allow-read=${readable.join()}`,
    `--allow-write=${writable.join()}`,
    `--allow-env=${env.join()}`,
    `--allow-run=${[deno, ...await findSandboxTools()].join()}`,
  ];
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
function locateDatabase(url: string | undefined): { hosts: string[]; sockets: string[] } {
  if (url === undefined) return { hosts: [], sockets: [] };
  const server = readDatabaseServer(url);
  const port = server.port || Deno.env.get("PGPORT") || 5432;
  if (!server.host.startsWith("/")) {
    return { hosts: [hostWithPort(server.host, port)], sockets: [] };
  }
  const socket = join(server.host, `.s.PGSQL.${port}`);
  return { hosts: [`unix:${socket}`], sockets: [socket] };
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
