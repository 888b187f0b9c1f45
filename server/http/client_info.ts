import { isIP } from "node:net";

/** Properties of a client's connection. Behind a proxy, they come from its headers. */
export interface ClientInfo {
  /** Returns whether the client uses TLS, to this site or to a trusted proxy. */
  isSecure(request: Request): boolean;
  /** Returns the client's IP address, for rate limits. */
  readIpAddress(request: Request, peer: Deno.Addr): string;
}

/**
 * Creates functions that read a client's protocol and IP address. The headers of a proxy only count
 * with `TRUST_PROXY=1`, since without a proxy any client can send them.
 *
 * @param onIgnoredHeaders called once, for the first request whose proxy headers are ignored.
 */
export function createClientInfo(
  trustsProxy: boolean,
  onIgnoredHeaders?: () => unknown,
): ClientInfo {
  let hasReportedHeaders = trustsProxy;
  return {
    isSecure(request) {
      if (request.url.startsWith("https:")) return true;
      if (!hasReportedHeaders && readLastHeaderEntry(request, "x-forwarded-for") !== undefined) {
        hasReportedHeaders = true;
        onIgnoredHeaders?.();
      }
      return trustsProxy && readLastHeaderEntry(request, "x-forwarded-proto") === "https";
    },
    readIpAddress(request, peer) {
      // Use the last entry, which the trusted proxy has added. The client may have sent the others.
      const forwardedAddress = trustsProxy
        ? readLastHeaderEntry(request, "x-forwarded-for")
        : undefined;
      if (forwardedAddress !== undefined) return removePort(forwardedAddress);
      return "hostname" in peer ? peer.hostname : "";
    },
  };
}

/** Some proxies add the client's port, which would give each connection a rate limit of its own. */
function removePort(address: string): string {
  return isIP(address) ? address : address.replace(/:\d+$/, "").replace(/^\[(.*)\]$/, "$1");
}

function readLastHeaderEntry(request: Request, name: string): string | undefined {
  const text = request.headers.get(name)?.split(",").at(-1)?.trim();
  return text === "" ? undefined : text;
}
