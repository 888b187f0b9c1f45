import type { Middleware, RouteConfig } from "fresh";
import { listFiles } from "@/files/hash_files.ts";
import { importFile } from "@/files/import_file.ts";
import { ROOT } from "@/files/root.ts";
import { MethodError } from "@/server/http/describe_error.ts";
import { ROUTED_METHODS, sentLineOf } from "./guarded_app.ts";
import type { State } from "./state.ts";

/** A file in `routes/`. */
export interface SiteRoute {
  /** Such as `/chapter/:section`. */
  readonly pattern: string;
  readonly methods: readonly string[];
  /** True if one function handles all methods, even those that are not listed. */
  readonly takesAnyMethod: boolean;
}

interface RouteModule {
  readonly default?: unknown;
  readonly handler?: object;
  /** Fresh accepts both names. */
  readonly handlers?: object;
  readonly config?: RouteConfig;
}

/**
 * Answers OPTIONS, and refuses methods that a route does not support. Fresh would answer both with 404,
 * since it loads a route's file only after it has chosen the route.
 */
export function enforceMethods(): Middleware<State> {
  let routes: Promise<SiteRoute[]> | undefined;
  return async (ctx) => {
    const route = (await (routes ??= listRoutes())).find(({ pattern }) => pattern === ctx.route);
    if (route === undefined || route.takesAnyMethod) return await ctx.next();
    const { method } = sentLineOf(ctx);
    if (!route.methods.includes(method)) throw new MethodError(route.methods);
    if (method !== "OPTIONS") return await ctx.next();
    return new Response(null, { status: 204, headers: { "Allow": route.methods.join(", ") } });
  };
}

/** Lists all routes with the methods that they support, which Fresh does not reveal. */
export async function listRoutes(): Promise<SiteRoute[]> {
  const paths = (await listFiles(ROOT, ["routes"])).filter((path) =>
    /\/[^_/][^/]*\.tsx?$/.test(path)
  );
  return await Promise.all(
    paths.map(async (path) =>
      describeRoute(path, await importFile(`${ROOT}/${path}`) as RouteModule)
    ),
  );
}

/** Reads a route's pattern and methods from the path and the exports of its file. */
export function describeRoute(path: string, module: RouteModule): SiteRoute {
  const handler = module.handlers ?? module.handler ?? {};
  const takesAnyMethod = typeof handler === "function";
  const methods = takesAnyMethod ? ROUTED_METHODS : listMethods(handler, module.default);
  return { pattern: module.config?.routeOverride ?? toRoutePattern(path), methods, takesAnyMethod };
}

/** Converts a path such as `routes/chapter/[section].tsx` to `/chapter/:section`. */
export function toRoutePattern(path: string): string {
  return path.replace(/^routes|(?:\/index)?\.tsx?$/g, "").replace(/\[(\w+)\]/g, ":$1") || "/";
}

function listMethods(handler: object, Page: unknown): string[] {
  const methods = new Set(Object.keys(handler));
  if (Page !== undefined) methods.add("GET");
  if (methods.has("GET")) methods.add("HEAD");
  return [...methods.add("OPTIONS")];
}
