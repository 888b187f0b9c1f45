/** Start and graceful stop of the site, for `main.ts`. */
import { createFirstInstructorToken } from "@/server/accounts/instructor_token.ts";
import { removeUrlSecrets } from "@/server/db/database_url.ts";
import type { Database } from "@/server/db/schema.ts";
import type { GradingService } from "@/server/submissions/grading_service.ts";
import { StartError } from "../start_error.ts";
import HELP from "./help.txt" with { type: "text" };
import { listenForStop } from "./listen_for_stop.ts";
import { isOutOfFiles, OUT_OF_FILES_LOG_LINE } from "./open_files.ts";
import { isPublicSite, type Settings } from "./settings.ts";
import { formatStartForLog, formatStartForTerminal } from "./start_message.ts";
import { VERSION } from "../version.ts";
import { writeLog } from "./write_log.ts";

/**
 * Time within which further signals count as copies of the first. One Ctrl-C arrives from the
 * terminal, and again from each parent process. A second Ctrl-C ends the site at once.
 */
const SIGNAL_COPIES_MS = 500;
/** Time for which the port stays closed after the process has run out of files. */
const REOPEN_DELAY_MS = 1_000;

/** Rejects arguments, since the site would ignore them: settings are environment variables. */
export function refuseArguments([first]: readonly string[]): void {
  if (first === undefined) return;
  if (!["--help", "-h", "--version"].includes(first)) {
    throw new StartError(`The site takes no arguments such as "${first}": see --help`);
  }
  console.log(first === "--version" ? `Truthlab ${VERSION}` : HELP.trimEnd());
  Deno.exit(0);
}

/** Creates the data folder if it is missing, and checks that it is writable. */
export async function prepareDataDir(dataDir: string): Promise<void> {
  const probePath = `${dataDir}/.probe-${crypto.randomUUID()}`;
  try {
    await Deno.mkdir(dataDir, { recursive: true, mode: 0o700 });
    await Deno.writeTextFile(probePath, "");
    await Deno.remove(probePath);
  } catch (error) {
    throw new StartError(
      `Cannot write to the data folder ${dataDir}: set DATA_DIR to a writable folder`,
      { cause: error },
    );
  }
}

/** Serves until the process gets a signal, then completes running requests. */
export async function serve(
  handler: Deno.ServeHandler,
  options: Settings & {
    readonly db: Database;
    readonly grading: Pick<
      GradingService,
      "exercises" | "sandboxLayers" | "sandboxAdvice" | "endSubscriptions" | "close"
    >;
  },
): Promise<void> {
  const { hostname, port, dataDir, databaseUrl, db, grading } = options;
  const privateSlugs = (await grading.exercises()).filter(({ isPrivate }) => isPrivate)
    .map(({ slug }) => slug);
  let server = await closeIfOpeningFails(grading, () => listen(handler, { hostname, port }));
  let firstSignalMs: number | undefined;
  const stop = () => {
    if (firstSignalMs !== undefined) {
      if (performance.now() - firstSignalMs > SIGNAL_COPIES_MS) Deno.exit(130);
      return;
    }
    firstSignalMs = performance.now();
    // End event streams, which would otherwise stay open forever.
    grading.endSubscriptions();
    shutDown(server);
  };
  // Register signal handlers before the start message, since its reader may send a signal at once.
  using _signals = listenForStop(stop);
  // Only the first start can show the token. After that, only its hash is stored.
  const token = await createFirstInstructorToken(db, dataDir);
  const facts = {
    ...grading,
    url: formatServerUrl(server),
    localUrl: isReachableAsLocalhost(server) ? `http://localhost:${server.addr.port}/` : undefined,
    token,
    database: databaseUrl && removeUrlSecrets(databaseUrl),
    dataDir,
    warnings: options.warnings,
    privateSlugs,
    isOpenToNetwork: !options.isMembersOnly && isPublicSite(options),
  };
  const text = Deno.stdout.isTerminal() ? formatStartForTerminal(facts) : formatStartForLog(facts);
  // Not `console.log`, whose output OpenTelemetry may send elsewhere: the token is only for this
  // terminal.
  await Deno.stdout.write(new TextEncoder().encode(text));
  // Deno closes the port for good when it cannot accept a connection.
  const address = { hostname, port: server.addr.port };
  while (await runsOutOfFiles(server)) {
    await new Promise((resolve) => setTimeout(resolve, REOPEN_DELAY_MS));
    // Only now, since the log may need a file too.
    writeLog(OUT_OF_FILES_LOG_LINE);
    if (firstSignalMs !== undefined) break;
    try {
      server = listen(handler, address);
    } catch (error) {
      if (!isOutOfFiles(error)) throw error;
    }
  }
  await grading.close();
}

/** Waits until a server ends. If the cause is a lack of files, closes its idle connections. */
async function runsOutOfFiles(server: Deno.HttpServer): Promise<boolean> {
  try {
    await server.finished;
    return false;
  } catch (error) {
    if (!isOutOfFiles(error)) throw error;
    shutDown(server);
    return true;
  }
}

function shutDown(server: Deno.HttpServer): void {
  // `server.finished` reports the same errors.
  server.shutdown().catch(() => {});
}

/**
 * Starts the server with `open`. If that fails, for example because the port is taken, closes the
 * grading service, which is already running.
 */
async function closeIfOpeningFails<Result>(
  grading: Pick<GradingService, "close">,
  open: () => Result,
): Promise<Result> {
  try {
    return open();
  } catch (error) {
    await grading.close();
    throw error;
  }
}

function listen(
  handler: Deno.ServeHandler,
  options: { hostname: string; port: number },
): Deno.HttpServer<Deno.NetAddr> {
  const { hostname, port } = options;
  try {
    return Deno.serve({ ...options, automaticCompression: true, onListen: () => {} }, handler);
  } catch (error) {
    if (error instanceof Deno.errors.AddrInUse) {
      throw new StartError(
        `Port ${port} is in use: stop the program that uses it, or set PORT to another one`,
      );
    }
    if (error instanceof Deno.errors.PermissionDenied) {
      throw new StartError(
        `Not allowed to listen on ${hostname}:${port}: set PORT to 1024 or higher`,
      );
    }
    throw new StartError(
      `Cannot listen on ${hostname}:${port}: set HOST to an address of this machine`,
      { cause: error },
    );
  }
}

/** Returns whether the site is reachable as localhost. Browsers reject passkeys at IP addresses. */
function isReachableAsLocalhost({ addr }: Deno.HttpServer<Deno.NetAddr>): boolean {
  return ["127.0.0.1", "::1", "0.0.0.0", "::"].includes(addr.hostname);
}

function formatServerUrl(server: Deno.HttpServer<Deno.NetAddr>): string {
  const { hostname, port } = server.addr;
  return `http://${hostname.includes(":") ? `[${hostname}]` : hostname}:${port}/`;
}
