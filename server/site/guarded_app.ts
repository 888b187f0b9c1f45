import { App } from "fresh";

/** The methods that Fresh's router knows. */
export const ROUTED_METHODS = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"];

/** The method and path of a request. */
export interface RequestLine {
  readonly method: string;
  readonly path: string;
}

const replacedLines = new WeakMap<Request, RequestLine>();

/**
 * An app that keeps malformed requests from Fresh's router, which fails on them with status 500 before any
 * middleware runs. Where possible, the middlewares get a harmless equivalent, so that the refusal has the
 * site's error page, headers and log line.
 */
export class GuardedApp<State> extends App<State> {
  override handler(): ReturnType<App<State>["handler"]> {
    const handle = super.handler();
    return async (request, info) => {
      // The URL includes the Host header, which may contain anything.
      const url = URL.parse(request.url);
      if (url === null) return new Response("Bad request", { status: 400 });
      return await handle(makeRoutable(request, url), info);
    };
  }
}

/** Returns the method and path that the client sent, even if the router got others. */
export function sentLineOf({ req, url }: { req: Request; url: URL }): RequestLine {
  return replacedLines.get(req) ?? { method: req.method, path: url.pathname };
}

/** Replaces an unknown method with PATCH, and escapes percent signs that cannot be decoded. */
function makeRoutable(request: Request, url: URL): Request {
  const method = ROUTED_METHODS.includes(request.method) ? request.method : "PATCH";
  const pathname = url.pathname.split("/")
    .map((segment) => canDecode(segment) ? segment : segment.replaceAll("%", "%25")).join("/");
  if (method === request.method && pathname === url.pathname) return request;
  const { headers, body } = request;
  const routable = new Request(Object.assign(new URL(url), { pathname }), {
    method,
    headers,
    body,
  });
  replacedLines.set(routable, { method: request.method, path: url.pathname });
  return routable;
}

function canDecode(segment: string): boolean {
  try {
    decodeURIComponent(segment);
    return true;
  } catch {
    return false;
  }
}
