import { isIP } from "node:net";
import { isLoopback } from "./is_loopback.ts";

/** Properties of a client's connection. Behind a proxy, they come from its headers. */
export interface ClientInfo {
  /** Notes who has sent a request. Until then, the other functions ignore its proxy's headers. */
  accept(request: Request, peer: Deno.Addr): void;
  /** Returns the site's scheme and host, as the client sees them. */
  readOrigin(request: Request): string;
  /** Returns whether the client uses TLS, to this site or to a trusted proxy. */
  isSecure(request: Request): boolean;
  /**
   * Returns the client's IP address. Some proxies pass on a header that the client has made up, so
   * the address alone must protect nothing.
   */
  readIpAddress(request: Request, peer: Deno.Addr): string;
}

export interface ClientInfoOptions {
  /** True if every peer is a trusted proxy. Default: only peers on this machine are. */
  readonly trustsProxy?: boolean;
  /** The address on which the site listens. */
  readonly hostname?: string;
  /** Called once, for the first request whose proxy headers are ignored. */
  readonly onIgnoredHeaders?: () => unknown;
}

const PROXY_HEADERS = [
  "forwarded",
  "via",
  "x-forwarded-for",
  "x-forwarded-host",
  "x-forwarded-proto",
  "x-real-ip",
];

/** Creates functions that read a client's origin and IP address. */
export function createClientInfo(options: ClientInfoOptions = {}): ClientInfo {
  const trustedRequests = new WeakSet<Request>();
  let hasReportedHeaders = false;
  const readOrigin = (request: Request) =>
    trustedRequests.has(request)
      ? findHiddenOrigin(request) ?? readForwardedOrigin(request)
      : new URL(request.url).origin;
  return {
    accept(request, peer) {
      const address = toAddress(peer);
      if (options.trustsProxy || isLoopback(address) || address === options.hostname) {
        trustedRequests.add(request);
      } else if (!hasReportedHeaders && request.headers.has("x-forwarded-for")) {
        hasReportedHeaders = true;
        options.onIgnoredHeaders?.();
      }
    },
    readOrigin,
    isSecure: (request) => readOrigin(request).startsWith("https:"),
    readIpAddress(request, peer) {
      // Use the last entry, which the proxy has added. The client may have sent the others.
      const forwardedAddress = trustedRequests.has(request)
        ? readLastHeaderEntry(request, "x-forwarded-for")
        : undefined;
      return forwardedAddress === undefined ? toAddress(peer) : removePort(forwardedAddress);
    },
  };
}

/** Returns whether a request shows that other machines can reach the site. */
export function isFromOutside(request: Request, peer: Deno.Addr): boolean {
  return !isLoopback(toAddress(peer)) || !isLocalName(new URL(request.url).hostname) ||
    PROXY_HEADERS.some((name) => request.headers.has(name)) ||
    findHiddenOrigin(request) !== undefined || hidesPlainHttpOrigin(request);
}

/**
 * Returns whether a proxy without TLS has replaced the `Host` header. Browsers send `Sec-Fetch-Site`
 * to every local address, so this request was sent to another one.
 */
export function hidesPlainHttpOrigin({ url, headers }: Request): boolean {
  const page = URL.parse(headers.get("origin") ?? headers.get("referer") ?? "");
  return !headers.has("sec-fetch-site") && isLocalName(new URL(url).hostname) &&
    page?.protocol === "http:" && !isLocalName(page.hostname);
}

function isLocalName(hostname: string): boolean {
  return isLoopback(hostname) || hostname === "0.0.0.0" || hostname.endsWith(".localhost");
}

/**
 * Returns the origin that a browser sees, if its proxy does not pass it on. By default, nginx
 * replaces the `Host` header and adds no other. Only requests from the site's own pages show this.
 */
export function findHiddenOrigin(request: Request): string | undefined {
  const { headers } = request;
  if (headers.get("sec-fetch-site") !== "same-origin") return undefined;
  const page = URL.parse(headers.get("origin") ?? headers.get("referer") ?? "");
  if (page === null || !["http:", "https:"].includes(page.protocol)) return undefined;
  return page.origin === readForwardedOrigin(request) ? undefined : page.origin;
}

function readForwardedOrigin(request: Request): string {
  const { origin, host } = new URL(request.url);
  const usesTls = readLastHeaderEntry(request, "x-forwarded-proto") === "https";
  return usesTls ? new URL(`https://${host}`).origin : origin;
}

function toAddress(peer: Deno.Addr): string {
  return "hostname" in peer ? peer.hostname : "";
}

/** Some proxies add the client's port, which would give each connection a rate limit of its own. */
function removePort(address: string): string {
  return isIP(address) ? address : address.replace(/:\d+$/, "").replace(/^\[(.*)\]$/, "$1");
}

function readLastHeaderEntry(request: Request, name: string): string | undefined {
  const text = request.headers.get(name)?.split(",").at(-1)?.trim();
  return text === "" ? undefined : text;
}
