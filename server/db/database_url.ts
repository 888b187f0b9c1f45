/** Reads a PostgreSQL URL as the package `pg` does. It imports none, since permissions depend on it. */
import { unescape } from "node:querystring";

/** The server that a URL names. */
export interface DatabaseServer {
  /** A host name, an IP address, or the folder of a Unix socket. */
  readonly host: string;
  /** Empty if the URL leaves it to PGPORT. */
  readonly port: string;
}

/** Returns the URL in a form that `URL` can parse, or undefined if it names no server and database. */
export function normalizeDatabaseUrl(text: string): string | undefined {
  // With `?host=`, libpq allows a user without a host before the path.
  const normalized = URL.canParse(text) ? text : text.replace(/@\/(?=.*[?&]host=)/, "@localhost/");
  const url = URL.parse(normalized);
  if (url === null || !/^postgres(?:ql)?:$/.test(url.protocol) || url.pathname.length <= 1) return;
  const { host, port } = readDatabaseServer(normalized);
  // A permission cannot name other hosts, or a socket with a comma.
  const isValid = /^(?:\/[^,\r\n]*|[\w.:-]+)$/.test(host) && /^\d*$/.test(port) &&
    Number(port) <= 65_535;
  return isValid ? normalized : undefined;
}

/** The options `host` and `port` take precedence over the other parts of the URL. */
export function readDatabaseServer(url: string): DatabaseServer {
  const { hostname, port, searchParams } = new URL(url);
  return {
    host: searchParams.get("host") || unescape(hostname.replace(/^\[(.+)\]$/, "$1")),
    port: searchParams.get("port") || port,
  };
}

/** Removes the password from a URL, and all options except those that name the server. */
export function removeUrlSecrets(url: string): string {
  const { username, host, pathname, searchParams } = new URL(url);
  const options = ["host", "port"].filter((name) => searchParams.get(name))
    .map((name) => `${name}=${searchParams.get(name)}`);
  return `postgres://${username === "" ? "" : `${username}@`}${host}${pathname}` +
    (options.length === 0 ? "" : `?${options.join("&")}`);
}
