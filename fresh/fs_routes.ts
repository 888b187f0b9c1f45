import { listFolder } from "@/files/hash_files.ts";
import { importFile } from "@/files/import_file.ts";
import { createRouteSegment, type Route, type RouteSegment } from "./segments.ts";
import type { Middleware, RouteComponent, RouteConfig, RouteHandler } from "./types.ts";

interface RouteModule<State> {
  readonly default?: RouteComponent<State> | Middleware<State> | Middleware<State>[];
  readonly handler?: RouteHandler<unknown, State>;
  readonly handlers?: RouteHandler<unknown, State>;
  readonly config?: RouteConfig;
}

/** A route file, with its URL pattern, its module, and the segment of its folder. */
export interface FoundRoute<State> {
  readonly pattern: string;
  readonly route: Route<State>;
  readonly segment: RouteSegment<State>;
}

/** Loads every file below `routes/`, adding middlewares, layouts and error pages to segments. */
export async function loadRoutes<State>(
  folder: string,
  root: RouteSegment<State>,
): Promise<FoundRoute<State>[]> {
  const routes: FoundRoute<State>[] = [];
  const visit = async (path: string, segment: RouteSegment<State>): Promise<void> => {
    const entries = listFolder(folder + path)
      .sort((one, other) => one.name < other.name ? -1 : 1);
    for (const { name, isFile } of entries) {
      if (!isFile || !/\.tsx?$/.test(name) || /_test\.tsx?$/.test(name)) continue;
      const file = `${path}/${name}`;
      const module = await importFile(folder + file) as RouteModule<State>;
      const routePath = file.replace(/\.tsx?$/, "");
      const isSpecial = addSpecialFile(
        segment,
        routePath.slice(routePath.lastIndexOf("/") + 1),
        module,
        file,
      );
      if (isSpecial) continue;
      const route = toRoute(module, file);
      routes.push({
        pattern: route.config?.routeOverride ?? toUrlPattern(routePath),
        route,
        segment,
      });
    }
    for (const { name, isDirectory } of entries) {
      // Folders like `(_name)` contain shared files, not routes.
      if (isDirectory && !name.startsWith("(_")) {
        await visit(`${path}/${name}`, createRouteSegment(segment));
      }
    }
  };
  await visit("", root);
  return routes.sort(bySpecificity);
}

/** Adds a middleware, layout or error page to its segment. Returns false for all other files. */
function addSpecialFile<State>(
  segment: RouteSegment<State>,
  name: string,
  module: RouteModule<State>,
  file: string,
): boolean {
  if (name === "_middleware") {
    const middlewares = module.handlers ?? module.handler ?? module.default;
    if (middlewares === undefined) throw new Error(`${file}: export a middleware`);
    segment.middlewares.push(...[middlewares].flat() as Middleware<State>[]);
  } else if (name === "_app") {
    segment.app = module.default as RouteComponent<State>;
  } else if (name === "_layout") {
    const component = module.default as RouteComponent<State>;
    segment.layout = { component, config: module.config ?? {} };
  } else if (name === "_error" || name === "_500") {
    segment.error = withoutMethodHandlers(toRoute(module, file));
  } else if (name === "_404") {
    segment.notFound = withoutMethodHandlers(toRoute(module, file));
  } else {
    return false;
  }
  return true;
}

/**
 * Removes the method handlers of an error page, since it is rendered for failed requests with any
 * method.
 */
function withoutMethodHandlers<State>(route: Route<State>): Route<State> {
  return { ...route, handler: route.handler ?? (() => ({ data: undefined })) };
}

function toRoute<State>(module: RouteModule<State>, file: string): Route<State> {
  const handler = module.handlers ?? module.handler;
  const component = module.default as RouteComponent<State> | undefined;
  if (handler === undefined && component === undefined) {
    throw new Error(`${file}: export a page as default, or handlers`);
  }
  return { handler, component, config: module.config };
}

/**
 * Converts a file path to a URL pattern: `/chapter/[section]` to `/chapter/:section`,
 * `/chapter/index` to `/chapter`.
 */
export function toUrlPattern(routePath: string): string {
  const parts = routePath.split("/").filter((part) => part !== "" && !/^\(.*\)$/.test(part));
  if (parts.at(-1) === "index") parts.pop();
  return "/" + parts.map((part) =>
    part
      .replace(/^\[\.\.\.(.+)\]$/, ":$1{.+}")
      .replace(/^\[(.+)\]$/, ":$1")
  ).join("/");
}

/** Sorts fixed parts of a path before parameters: `/teach/open` before `/teach/:id`. */
function bySpecificity(one: { pattern: string }, other: { pattern: string }): number {
  const rankParts = (pattern: string) =>
    pattern.split("/").map((part) => part.includes("{") ? "2" : part.startsWith(":") ? "1" : "0")
      .join("");
  return rankParts(one.pattern) < rankParts(other.pattern) ? -1 : 1;
}
