import { Hono } from "hono";
import { ROOT } from "@/files/root.ts";
import { type BuildCache, EMPTY_BUILD, loadBuild } from "./build_cache.ts";
import { Context, type ResolvedFreshConfig } from "./context.ts";
import { loadRoutes } from "./fs_routes.ts";
import { HttpError } from "./http_error.ts";
import { createRouteSegment, listMiddlewares, renderRoute, type Route } from "./segments.ts";
import type { Method, Middleware } from "./types.ts";

export type ListenOptions = Partial<Deno.ServeTcpOptions>;

export interface FreshConfig {
  readonly mode?: "development" | "production";
}

type Handler = (request: Request, info?: Deno.ServeHandlerInfo) => Promise<Response>;

/** The original request with its connection, which Hono passes to the handlers. */
interface IncomingRequest {
  readonly req: Request;
  readonly info: Deno.ServeHandlerInfo;
}

/** Connection of requests that do not come from a socket, as in tests. */
const UNKNOWN_CONNECTION: Deno.ServeHandlerInfo = {
  remoteAddr: { transport: "tcp", hostname: "127.0.0.1", port: 0 },
  completed: Promise.resolve(),
};

interface RouteRegistration<State> {
  readonly kind: "use" | "fs" | Method;
  readonly path: string;
  readonly middlewares: Middleware<State>[];
}

/** Passes requests through middlewares to routes. */
export class App<State> {
  readonly config: ResolvedFreshConfig;
  readonly #registrations: RouteRegistration<State>[] = [];

  constructor(config: FreshConfig = {}) {
    this.config = { root: ROOT, mode: config.mode ?? "production" };
  }

  /** Adds middlewares for all requests. */
  use(...middlewares: Middleware<State>[]): this {
    return this.#add("use", "*", middlewares);
  }

  get(path: string, ...middlewares: Middleware<State>[]): this {
    return this.#add("GET", path, middlewares);
  }

  post(path: string, ...middlewares: Middleware<State>[]): this {
    return this.#add("POST", path, middlewares);
  }

  /** Adds all routes in the folder `routes/`. */
  fsRoutes(): this {
    return this.#add("fs", "*", []);
  }

  #add(
    kind: RouteRegistration<State>["kind"],
    path: string,
    middlewares: Middleware<State>[],
  ): this {
    this.#registrations.push({ kind, path, middlewares });
    return this;
  }

  /**
   * Returns the request handler for `Deno.serve` or a test. Starts loading the routes immediately.
   * Earlier requests wait for them, and a broken route ends the process.
   */
  handler(): Handler {
    const handlerPromise = this.#load();
    return async (request, info) => await (await handlerPromise)(request, info);
  }

  async listen(options: ListenOptions = {}): Promise<void> {
    await Deno.serve(options as Deno.ServeTcpOptions, this.handler()).finished;
  }

  async #load(): Promise<Handler> {
    const hasFileRoutes = this.#registrations.some(({ kind }) => kind === "fs");
    const build = hasFileRoutes ? await loadBuild(this.config.root) : EMPTY_BUILD;
    const root = createRouteSegment<State>(null);
    const router = new Hono<{ Bindings: IncomingRequest }>({ strict: true });
    const routes = new Map<string, Route<State>>();
    const respond = this.#createResponder(build);

    const addRoute = (pattern: string, route: Route<State>, middlewares: Middleware<State>[]) => {
      routes.set(pattern, route);
      const chain = [...middlewares, (ctx: Context<State>) => renderRoute(ctx, route)];
      router.all(
        pattern,
        (c) => respond(c.env, chain, { pattern, params: c.req.param() }),
      );
    };
    for (const { kind, path, middlewares } of this.#registrations) {
      if (kind === "use") {
        root.middlewares.push(...middlewares);
      } else if (kind === "fs") {
        const foundRoutes = await loadRoutes(`${this.config.root}/routes`, root);
        for (const { pattern, route, segment } of foundRoutes) {
          addRoute(pattern, route, listMiddlewares(segment));
        }
      } else {
        const last = middlewares.at(-1)!;
        const precedingMiddlewares = [...listMiddlewares(root), ...middlewares.slice(0, -1)];
        const existing = routes.get(path);
        if (existing !== undefined) Object.assign(existing.handler as object, { [kind]: last });
        else addRoute(path, { handler: { [kind]: last } }, precedingMiddlewares);
      }
    }
    const notFoundChain = [...listMiddlewares(root), () => Promise.reject(new HttpError(404))];
    router.notFound((c) => respond(c.env, notFoundChain));
    return async (req, info = UNKNOWN_CONNECTION) => {
      // Hono would answer HEAD with an empty body, and therefore a length of 0, which HTTP forbids
      // (RFC 9110, section 8.6). Deno drops the body, and sends the true length if it knows it.
      return await router.fetch(req.method === "HEAD" ? new Request(req.url) : req, { req, info });
    };
  }

  /**
   * Returns a function that runs a request through a chain of middlewares. An error that none of
   * them catches becomes a plain response.
   */
  #createResponder(build: BuildCache) {
    return async (
      { req, info }: IncomingRequest,
      chain: Middleware<State>[],
      match?: { pattern: string; params: Record<string, string> },
    ): Promise<Response> => {
      const url = new URL(req.url);
      url.pathname = url.pathname.replace(/\/+/g, "/");
      const ctx = new Context<State>({
        req,
        url,
        info,
        route: match?.pattern ?? null,
        params: match?.params ?? {},
        config: this.config,
        build,
        next: () => Promise.reject(new HttpError(404)),
      });
      try {
        return await composeHandlers(chain, ctx)();
      } catch (error) {
        return createErrorResponse(error);
      }
    };
  }
}

/**
 * Combines middlewares into one: each `ctx.next` runs the following ones, and the last one runs the
 * original `next`.
 */
export function composeHandlers<State>(
  chain: Middleware<State>[],
  ctx: Context<State>,
): () => Promise<Response> {
  return chain.reduceRight<() => Promise<Response>>(
    (after, middleware) => async () => {
      ctx.next = after;
      return await middleware(ctx);
    },
    ctx.next,
  );
}

function createErrorResponse(error: unknown): Response {
  if (!(error instanceof HttpError)) {
    console.error(error);
    return new Response("Internal server error", { status: 500 });
  }
  return new Response(error.message || `Status ${error.status}`, { status: error.status });
}
