import { isLoopback } from "@/server/http/is_loopback.ts";

/** An error of a learning platform, or of its connection. The log shows the message. */
export class PlatformError extends Error {
  override name = "PlatformError";
  /** HTTP status of the platform's answer, if there was one. */
  readonly status: number | undefined;
  /** True if other requests to the platform would fail too. */
  readonly isOutage: boolean;
  /** Time that the platform asks the site to wait, in milliseconds. */
  readonly retryAfterMs: number | undefined;

  constructor(message: string, options: PlatformErrorOptions = {}) {
    super(message, options);
    this.status = options.status;
    this.isOutage = options.isOutage ?? false;
    this.retryAfterMs = options.retryAfterMs;
  }
}

/** Returns a caught error if it is the platform's, and throws it again otherwise. */
export function toPlatformError(error: unknown): PlatformError {
  if (error instanceof PlatformError) return error;
  throw error;
}

type PlatformErrorOptions =
  & ErrorOptions
  & Partial<Pick<PlatformError, "status" | "isOutage" | "retryAfterMs">>;

/** Sends requests to the hosts of learning platforms that the settings name, and to no others. */
export interface PlatformClient {
  /** Returns the URL if the site may contact it. Throws PlatformError otherwise. */
  check(url: string): URL;
  /** Returns a response with a status of success. Throws PlatformError otherwise. */
  send(url: string, init?: RequestInit): Promise<Response>;
}

const RESPONSE_TIMEOUT_MS = 10_000;
/** Maximum length of a platform's explanation in an error message. */
const REASON_LENGTH_MAX = 200;

/**
 * Creates the client for requests to learning platforms.
 *
 * @param hosts `HOST:PORT` of each allowed host.
 */
export function createPlatformClient(hosts: readonly string[]): PlatformClient {
  const parseAllowedUrl = (text: string) => {
    const url = URL.parse(text);
    if (url === null) throw new PlatformError(`The platform sent an invalid address: "${text}"`);
    if (!isEncryptedOrLocal(url)) throw new PlatformError(`${url.origin} does not use HTTPS`);
    if (hosts.includes(hostWithPort(url))) return url;
    throw new PlatformError(`${url.host} is not listed in LTI_HOSTS: add it and restart the site`);
  };
  return {
    check: parseAllowedUrl,
    async send(text, init) {
      const url = parseAllowedUrl(text);
      // Reject redirects, which could lead to another host.
      const options = {
        redirect: "error",
        signal: AbortSignal.timeout(RESPONSE_TIMEOUT_MS),
      } as const;
      const response = await fetch(url, { ...init, ...options }).catch((error) => {
        throw new PlatformError(`${url.host} cannot be reached: ${error.message}`, {
          isOutage: true,
        });
      });
      if (response.ok) return response;
      throw await readPlatformError(url, response);
    },
  };
}

/**
 * Reads the JSON of a platform's answer.
 *
 * @throws PlatformError if it is something else, such as a page about maintenance.
 */
export async function readPlatformJson(response: Response): Promise<unknown> {
  return await response.json().catch((cause) => {
    throw new PlatformError("The platform's answer is not JSON", { cause });
  });
}

/** 500 is not among them: Moodle answers with it for a single locked grade. */
const OUTAGE_STATUSES = [408, 429, 502, 503, 504];

async function readPlatformError(url: URL, response: Response): Promise<PlatformError> {
  const { status, headers } = response;
  // Moodle explains nothing in the body, which is an empty list.
  const reason = toPlainText(await response.text().catch(() => ""))
    .slice(0, REASON_LENGTH_MAX).replace(/^\[\]$/, "");
  const isThrottledByCanvas = status === 403 && /rate limit exceeded/i.test(reason);
  return new PlatformError(`${url.host} answered ${status}${reason && `: ${reason}`}`, {
    status,
    isOutage: OUTAGE_STATUSES.includes(status) || isThrottledByCanvas,
    retryAfterMs: readRetryAfter(headers.get("retry-after") ?? ""),
  });
}

/** Reads a number of seconds or a date (RFC 9110, section 10.2.3). Returns milliseconds. */
function readRetryAfter(text: string): number | undefined {
  const ms = /^\d+$/.test(text) ? Number(text) * 1000 : Date.parse(text) - Date.now();
  return ms > 0 ? ms : undefined;
}

/** Removes the tags from a platform's text, which can be HTML. */
export function toPlainText(answer: string): string {
  const text = answer.replace(/<(style|script)\b[^]*?<\/\1>|<[^>]*>/gi, " ");
  return text.replace(/\s+/g, " ").trim();
}

/** Plain HTTP is for testing on one machine. */
function isEncryptedOrLocal({ protocol, hostname }: URL): boolean {
  return protocol === "https:" || (protocol === "http:" && isLoopback(hostname));
}

function hostWithPort({ hostname, port, protocol }: URL): string {
  return `${hostname}:${port || (protocol === "https:" ? "443" : "80")}`;
}
