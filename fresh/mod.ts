/**
 * The part of Fresh 2's public API that this site uses, over Hono and Preact.
 *
 * Fresh itself is published on JSR only. This folder offers nothing that Fresh does not, so that the
 * import `fresh` can point to the original: see "Fresh and JSR" in docs/contributing/architecture.md.
 */
export { App, type ListenOptions } from "./app.ts";
export type { Context } from "./context.ts";
export { csp, type CSPOptions } from "./csp.ts";
export { csrf, type CsrfOptions } from "./csrf.ts";
export { createDefine, type Define } from "./define.ts";
export { HttpError } from "./http_error.ts";
export { trailingSlashes } from "./trailing_slashes.ts";
export {
  type HandlerByMethod,
  type HandlerFn,
  type LayoutConfig,
  type Method,
  type Middleware,
  page,
  type PageProps,
  type PageResponse,
  type RouteConfig,
  type RouteHandler,
} from "./types.ts";
