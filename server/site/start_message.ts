/** Facts about the started site for the start message. */
export interface StartFacts {
  /** URL of the site, which ends with a slash. */
  readonly url: string;
  /** URL with the host name "localhost", if browsers on this machine can use it. */
  readonly localUrl?: string;
  /** The instructor's token. Only the first start knows it. */
  readonly token?: string;
  readonly sandboxLayers: string;
  readonly sandboxAdvice?: string;
  /** URL of the database, without its password. */
  readonly database?: string;
  readonly dataDir: string;
  /** True if other machines can reach the site, and it is not closed. */
  readonly isOpenToNetwork?: boolean;
  /** The exercises that visitors do not see. */
  readonly privateSlugs?: readonly string[];
  /** Problems that do not keep the site from starting. */
  readonly warnings?: readonly string[];
}

const OPEN_SITE_NOTE = "Anybody who can reach this site can run programs on it. " +
  "To allow only staff and students, set MEMBERS_ONLY=1.";

type Line = string | false | undefined;

/** Returns the start message for a person at a terminal: what to open, and what to do. */
export function formatStartForTerminal(facts: StartFacts): string {
  // Browsers allow passkeys at localhost, but not at an IP address.
  const url = facts.localUrl ?? facts.url;
  return joinLines([
    `Truthlab is ready: ${url}`,
    facts.token !== undefined &&
    `To teach, open      ${url}teach/open#${facts.token}  (it works once, and is shown once)`,
    ...describePrivateExercises(url, facts.privateSlugs),
    `Sandbox: ${facts.sandboxLayers}`,
    facts.sandboxAdvice !== undefined && `To do: ${facts.sandboxAdvice}`,
    facts.isOpenToNetwork && OPEN_SITE_NOTE,
    ...facts.warnings?.map((warning) => `Warning: ${warning}`) ?? [],
    `The data is in "${facts.database ?? facts.dataDir}". Press Ctrl-C to stop.`,
  ]);
}

/** Returns the start message for a service's log, with more details. */
export function formatStartForLog(facts: StartFacts): string {
  const { url, localUrl, token, sandboxAdvice, database } = facts;
  return joinLines([
    `Truthlab is ready: ${url}`,
    localUrl !== undefined && `  For passkeys, open ${localUrl}`,
    token !== undefined &&
    `  To teach, open ${url}teach/open and enter this token, shown this once: ${token}`,
    ...describePrivateExercises(url, facts.privateSlugs).map((line) => `  ${line}`),
    `  Sandbox: ${facts.sandboxLayers}`,
    sandboxAdvice !== undefined && `  The sandbox is incomplete: ${sandboxAdvice}`,
    facts.isOpenToNetwork && `  ${OPEN_SITE_NOTE}`,
    ...facts.warnings?.map((warning) => `  Warning: ${warning}`) ?? [],
    database !== undefined && `  Database: ${database}`,
    `  The data is in "${facts.dataDir}". Stop with Ctrl-C.`,
  ]);
}

function describePrivateExercises(url: string, slugs: readonly string[] = []): string[] {
  if (slugs.length === 0) return [];
  return [
    `Private until a class opens them: ${slugs.join(", ")}`,
    `  To see them, sign in as staff at ${url}teach, then open ${url}exercises/${slugs[0]}`,
  ];
}

function joinLines(lines: readonly Line[]): string {
  return lines.filter((line) => typeof line === "string").map((line) => `${line}\n`).join("");
}
