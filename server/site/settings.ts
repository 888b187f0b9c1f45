import type { ProviderSettings } from "@/server/accounts/provider.ts";
import { normalizeDatabaseUrl } from "@/server/db/database_url.ts";
import { isLoopback } from "@/server/http/is_loopback.ts";
import type { GradingServiceOptions } from "@/server/submissions/grading_service.ts";
import { type MailSettings, readMailSettings } from "@/server/notifications/mail_settings.ts";
import { DEFAULT_LEARNER_RATES, type LearnerRates } from "@/server/submissions/rates.ts";
import { StartError } from "../start_error.ts";
import { type Operator, readOperator } from "./operator_settings.ts";
import { writeLog } from "./write_log.ts";

/** Settings of the site, from environment variables. */
export interface Settings {
  readonly hostname: string;
  readonly port: number;
  readonly dataDir: string;
  /** Whether programs need the operating system's sandbox. Default: once the site is public. */
  readonly requiresOsSandbox?: boolean;
  /** Rate limits per learner. */
  readonly rates: LearnerRates;
  /**
   * Number of submissions graded at the same time; 0: this process only serves pages. Default: see
   * `defaultWorkerCount` in `server/submissions/grading_service.ts`.
   */
  readonly graderCount?: number;
  /** True if passing programs get the deep check while the site is idle. */
  readonly hasDeepCheck: boolean;
  /** URL of the PostgreSQL database. Default: a SQLite file in the data folder. */
  readonly databaseUrl?: string;
  /** True if a proxy on another machine sends the client's address and scheme in headers. */
  readonly trustsProxy: boolean;
  /** True if only members may run programs on the server and store work. */
  readonly isMembersOnly: boolean;
  /** OpenID Connect provider for signing in. */
  readonly provider?: ProviderSettings;
  /** `HOST:PORT` of each learning platform that may open the site, and of its services. */
  readonly platformHosts: readonly string[];
  /** Mail server. Undefined: the site sends no e-mail. */
  readonly mail?: MailSettings;
  readonly operator: Operator;
  /** If set, allows reading /metrics without a session. */
  readonly metricsToken?: string;
  /** Path of the log file, or "-" for standard output. Default: see `setLogDestination`. */
  readonly logFile?: string;
  /** One for each setting that has no effect, with what to do instead. */
  readonly warnings: readonly string[];
}

type Environment = Pick<Deno.Env, "get">;

/**
 * Reads the environment variables. A new one also belongs in `SETTINGS_VARIABLES` of
 * tools/commands.mjs, so that Deno may read it, and in docs/settings.md.
 */
export function readSettings(env: Environment = Deno.env): Settings {
  const port = env.get("PORT") || "8000";
  if (!/^\d{1,5}$/.test(port) || Number(port) > 65_535) {
    throw new StartError(`PORT is "${port}": set it to a number from 0 to 65535`);
  }
  const dataDir = readPathSetting("DATA_DIR", env) ?? "data";
  return {
    hostname: readHostname(env.get("HOST")),
    port: Number(port),
    dataDir,
    requiresOsSandbox: env.get("GRADER_REQUIRE_OS_SANDBOX")
      ? readBooleanSetting("GRADER_REQUIRE_OS_SANDBOX", env)
      : undefined,
    trustsProxy: readBooleanSetting("TRUST_PROXY", env),
    isMembersOnly: readBooleanSetting("MEMBERS_ONLY", env),
    graderCount: readGraders(env.get("GRADERS")),
    hasDeepCheck: !env.get("DEEP_CHECK") || readBooleanSetting("DEEP_CHECK", env),
    databaseUrl: readDatabaseUrl(env.get("DATABASE_URL")),
    provider: readProvider(env),
    platformHosts: readHosts("LTI_HOSTS", env)
      .map((host) => /:\d+$/.test(host) ? host : `${host}:443`),
    mail: readMailSettings(env),
    operator: readOperator(env),
    rates: readRates(env.get("SUBMISSIONS_PER_MINUTE")),
    logFile: readPathSetting("LOG_FILE", env),
    metricsToken: readMetricsToken(env.get("METRICS_TOKEN")),
    warnings: describeIgnoredSettings(env),
  };
}

function describeIgnoredSettings(env: Environment): string[] {
  const sitePath = URL.parse(env.get("SITE_URL") ?? "")?.pathname ?? "/";
  const hasProviderOptions = env.get("OIDC_NAME") || env.get("OIDC_HOSTS");
  return [
    // `tools/truthlab.mjs` builds these exercises into the site, and then removes the variable.
    env.get("EXERCISES_DIR") &&
    'EXERCISES_DIR is ignored, since only the installed "truthlab" command reads it. Copy your ' +
      'exercises into the clone instead: see "Add your own exercises" in docs/settings.md.',
    sitePath !== "/" &&
    `The path "${sitePath}" in SITE_URL is ignored. The site does not work below a path: give it ` +
      "a host name of its own.",
    hasProviderOptions && !env.get("OIDC_ISSUER") &&
    "OIDC_NAME and OIDC_HOSTS are ignored. For single sign-on, also set OIDC_ISSUER, " +
      "OIDC_CLIENT_ID and OIDC_CLIENT_SECRET.",
  ].flatMap((warning) => warning || []);
}

/** Reads a setting that is 0 or 1. Rejects other values such as "no", which could be misread. */
export function readBooleanSetting(name: string, env: Environment = Deno.env): boolean {
  const text = env.get(name) || "0";
  if (text === "0" || text === "1") return text === "1";
  throw new StartError(`${name} is "${text}": set it to 1, or to 0`);
}

/** Conda's compilers set HOST to their target, such as `x86_64-conda-linux-gnu`. */
const COMPILER_TARGET_PATTERN = /^\w+-(?:conda\w*-linux-gnu|apple-darwin[\d.]*)$/;

function readHostname(text: string | undefined): string {
  return !text || COMPILER_TARGET_PATTERN.test(text) ? "127.0.0.1" : text;
}

/** Maximum number of concurrent gradings. */
const GRADERS_MAX = 256;

function readPathSetting(name: string, env: Environment): string | undefined {
  const path = env.get(name)?.replace(/(?<=.)\/+$/, "");
  if (path === undefined || path === "") return undefined;
  // Commas separate the paths of a permission, and line breaks separate permissions.
  if (!/[\r\n,]/.test(path)) return path;
  throw new StartError(`${name} is "${path}": choose a path without commas and line breaks`);
}

function readGraders(text: string | undefined): number | undefined {
  if (text === undefined || text === "") return undefined;
  if (/^\d{1,3}$/.test(text) && Number(text) <= GRADERS_MAX) return Number(text);
  throw new StartError(`GRADERS is "${text}": set it to a number from 0 to ${GRADERS_MAX}`);
}

function readDatabaseUrl(text: string | undefined): string | undefined {
  if (text === undefined || text === "") return undefined;
  const url = normalizeDatabaseUrl(text);
  if (url !== undefined) return url;
  // The message does not include the value, which may contain a password.
  throw new StartError(
    "DATABASE_URL is not the address of a PostgreSQL database: use " +
      "postgres://USER:PASSWORD@HOST:PORT/NAME, or postgres:///NAME?host=FOLDER for a socket",
  );
}

function readProvider(env: Environment): ProviderSettings | undefined {
  const [issuer, clientId, clientSecret] = ["OIDC_ISSUER", "OIDC_CLIENT_ID", "OIDC_CLIENT_SECRET"]
    .map((name) => env.get(name) ?? "");
  if (issuer === "" && clientId === "" && clientSecret === "") return undefined;
  if (issuer === "" || clientId === "" || clientSecret === "") {
    throw new StartError(
      "OIDC_ISSUER, OIDC_CLIENT_ID and OIDC_CLIENT_SECRET belong together: set all three, or none",
    );
  }
  const url = URL.parse(issuer);
  // Plain HTTP is for testing on one machine.
  const isSafe = url?.protocol === "https:" ||
    (url?.protocol === "http:" && isLoopback(url.hostname));
  if (url === null || !isSafe) {
    throw new StartError(
      `OIDC_ISSUER is "${issuer}": set it to an address that starts with https://`,
    );
  }
  const name = env.get("OIDC_NAME") || url.hostname;
  const hosts = [hostWithPort(url), ...readHosts("OIDC_HOSTS", env)];
  return { issuer, clientId, clientSecret, name, hosts };
}

/** Reads a list of hosts, separated by commas. */
function readHosts(name: string, env: Environment): string[] {
  const hosts = (env.get(name) ?? "").split(",").map((host) => host.trim())
    .filter((host) => host !== "");
  const invalidHost = hosts.find((host) => !/^\w[\w.-]*(?::\d+)?$/.test(host));
  if (invalidHost === undefined) return hosts;
  throw new StartError(`${name} has "${invalidHost}": write HOST or HOST:PORT`);
}

function hostWithPort({ hostname, port, protocol }: URL): string {
  return `${hostname}:${port || (protocol === "https:" ? "443" : "80")}`;
}

/** Returns whether the settings show that other machines can reach the site. */
export function isPublicSite({ hostname, trustsProxy }: Settings): boolean {
  return trustsProxy || !isLoopback(hostname);
}

/** Returns the options for grading. */
export function createGradingOptions(
  settings: Settings,
): Omit<GradingServiceOptions, "db" | "limits"> {
  const { dataDir, requiresOsSandbox, rates, graderCount: workers, databaseUrl: url } = settings;
  return {
    dataDir,
    requiresOsSandbox,
    isPublic: isPublicSite(settings),
    rates,
    workers,
    hasDeepCheck: settings.hasDeepCheck,
    connectPeers: url === undefined
      ? undefined
      : async (onMessage) =>
        await (await import("@/server/db/peer_connection.ts")).connectToPeers({
          url,
          onMessage,
          log: writeLog,
        }),
  };
}

function readRates(text: string | undefined): LearnerRates {
  if (text === undefined || text === "") return DEFAULT_LEARNER_RATES;
  const perMinute = Number(text);
  if (!/^\d{1,6}$/.test(text) || perMinute < 1) {
    throw new StartError(`SUBMISSIONS_PER_MINUTE is "${text}": set it to a whole number above 0`);
  }
  const burst = Math.max(DEFAULT_LEARNER_RATES.submissions.burst, perMinute);
  return { ...DEFAULT_LEARNER_RATES, submissions: { burst, perMinute } };
}

/** Minimum length of METRICS_TOKEN, so that it cannot be guessed. */
const TOKEN_LENGTH_MIN = 20;

function readMetricsToken(text: string | undefined): string | undefined {
  if (text === undefined || text === "") return undefined;
  // The message does not include the value, which is a secret.
  if (!/^[\x21-\x7e]+$/.test(text) || text.length < TOKEN_LENGTH_MIN) {
    throw new StartError(
      `METRICS_TOKEN is invalid: use at least ${TOKEN_LENGTH_MIN} letters and digits`,
    );
  }
  return text;
}
