import { parse, serialize } from "hono/utils/cookie";

/** Reads and writes the cookies that identify a learner. */
export interface CookieJar {
  /** Returns the value of a cookie. */
  read(request: Request, name: string): string | undefined;
  /**
   * Returns the value of a cookie with the `__Host-` prefix, or of one that the site has set before
   * it used TLS. A value that starts with the prefix counts only in a cookie that has it too.
   */
  readWithAnyPrefix(request: Request, name: string): string | undefined;
  /**
   * Returns `__Host-` over TLS, and otherwise nothing. A value for `readWithAnyPrefix` must start
   * with it, and be invalid without it. A sibling subdomain then cannot plant its own session.
   */
  readPrefix(request: Request): string;
  /** Returns a Set-Cookie header that sets a cookie. */
  createSetCookieHeader(request: Request, name: string, cookie: NewCookie): string;
  /** Returns a Set-Cookie header that deletes a cookie, with or without the prefix. */
  createDeletionHeader(request: Request, name: string): string;
}

export interface NewCookie {
  readonly value: string;
  /** Lifetime in seconds. */
  readonly maxAge: number;
  /**
   * True if browsers should also send the cookie with forms from other sites (SameSite=None). Only
   * works over TLS.
   */
  readonly isForOtherSites?: boolean;
}

const PREFIX = "__Host-";

/**
 * Creates the reader and writer of cookies. Over TLS, their names get the `__Host-` prefix, so that
 * sibling subdomains cannot set them (RFC 6265bis, section 4.1.3.2). Browsers reject the prefix
 * without TLS.
 */
export function createCookieJar(usesTls: (request: Request) => boolean): CookieJar {
  // A proxy may not mention TLS, but a browser that has kept a prefixed cookie must be using it.
  const isSecure = (request: Request) =>
    usesTls(request) || /(?:^|; )__Host-/.test(request.headers.get("cookie") ?? "");
  const readPrefix = (request: Request) => isSecure(request) ? PREFIX : "";
  const nameOf = (request: Request, name: string) => readPrefix(request) + name;
  const findSentName = (request: Request, name: string) =>
    [nameOf(request, name), name].find((each) => findCookie(request, each) !== undefined) ??
      nameOf(request, name);
  const formatHeader = (request: Request, name: string, cookie: NewCookie) =>
    serialize(name, cookie.value, {
      path: "/",
      httpOnly: true,
      sameSite: cookie.isForOtherSites && isSecure(request) ? "None" : "Lax",
      secure: isSecure(request),
      maxAge: cookie.maxAge,
    });
  return {
    read: (request, name) => findCookie(request, nameOf(request, name)),
    readWithAnyPrefix(request, name) {
      const plain = findCookie(request, name);
      return findCookie(request, PREFIX + name) ?? (plain?.startsWith(PREFIX) ? undefined : plain);
    },
    readPrefix,
    createSetCookieHeader: (request, name, cookie) =>
      formatHeader(request, nameOf(request, name), cookie),
    createDeletionHeader: (request, name) =>
      formatHeader(request, findSentName(request, name), { value: "", maxAge: 0 }),
  };
}

function findCookie(request: Request, name: string): string | undefined {
  return parse(request.headers.get("cookie") ?? "", name)[name];
}
