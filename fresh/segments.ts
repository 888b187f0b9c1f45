import { type Context, getPageFrame, renderComponent } from "./context.ts";
import { HttpError } from "./http_error.ts";
import type {
  HandlerFn,
  LayoutConfig,
  Method,
  Middleware,
  RouteComponent,
  RouteConfig,
  RouteHandler,
} from "./types.ts";

/** A page with its handlers, from a file in `routes/` or a call of `app.get`. */
export interface Route<State> {
  readonly component?: RouteComponent<State>;
  readonly handler?: RouteHandler<unknown, State>;
  readonly config?: RouteConfig;
}

/**
 * A folder of `routes/`, with the middlewares, layout and error pages that apply to the routes in
 * it.
 */
export interface RouteSegment<State> {
  readonly parent: RouteSegment<State> | null;
  readonly middlewares: Middleware<State>[];
  app: RouteComponent<State> | null;
  layout: { component: RouteComponent<State>; config: LayoutConfig } | null;
  error: Route<State> | null;
  notFound: Route<State> | null;
}

export function createRouteSegment<State>(parent: RouteSegment<State> | null): RouteSegment<State> {
  return { parent, middlewares: [], app: null, layout: null, error: null, notFound: null };
}

/** Returns all middlewares that run before a route in this segment, starting with the root's. */
export function listMiddlewares<State>(segment: RouteSegment<State>): Middleware<State>[] {
  const inherited = segment.parent === null ? [] : listMiddlewares(segment.parent);
  return [...inherited, createSegmentMiddleware(segment), ...segment.middlewares];
}

/**
 * Returns a middleware that adds the segment's layout to pages, and shows its error page if a
 * handler below throws.
 */
function createSegmentMiddleware<State>(segment: RouteSegment<State>): Middleware<State> {
  return async (ctx) => {
    const frame = getPageFrame(ctx);
    const outerFrame = { ...frame };
    if (segment.app !== null) frame.app = segment.app;
    if (segment.layout !== null) {
      const { component, config } = segment.layout;
      if (config.skipAppWrapper) frame.app = null;
      frame.layouts = config.skipInheritedLayouts ? [component] : [...frame.layouts, component];
    }
    const innerFrame = { ...frame };
    try {
      return await ctx.next();
    } catch (error) {
      Object.assign(frame, innerFrame);
      const status = error instanceof HttpError ? error.status : 500;
      const page = status === 404 && segment.notFound !== null ? segment.notFound : segment.error;
      if (page === null) throw error;
      ctx.error = error;
      return await renderRoute(ctx, page, status);
    } finally {
      Object.assign(frame, outerFrame);
    }
  };
}

/** Runs the route's handler, and renders its page with the result. */
export async function renderRoute<State>(
  ctx: Context<State>,
  route: Route<State>,
  status = 200,
): Promise<Response> {
  const frame = getPageFrame(ctx);
  if (route.config?.skipAppWrapper) frame.app = null;
  if (route.config?.skipInheritedLayouts) frame.layouts = [];
  const handler = handlerFor(route, ctx.req.method as Method);
  if (handler === undefined) throw new HttpError(405);
  const result = await handler(ctx);
  if (result instanceof Response) return result;
  const component = route.component;
  const vnode = component === undefined
    ? null
    : await renderComponent(ctx, component, result.data, () => null);
  if (vnode instanceof Response) return vnode;
  // Copy the headers to an object, as Fresh does. If several have the same name, such as
  // Set-Cookie, only the last one is kept.
  const headers = Object.fromEntries(new Headers(result.headers));
  return await ctx.render(vnode, { headers, status: result.status ?? status });
}

function handlerFor<State>(
  route: Route<State>,
  method: Method,
): HandlerFn<unknown, State> | undefined {
  const { handler, component } = route;
  const renderOnly = () => ({ data: undefined });
  if (typeof handler === "function") return handler;
  if (handler?.[method] !== undefined) return handler[method];
  if (method !== "GET" && method !== "HEAD") return undefined;
  return handler?.GET ?? (component && renderOnly);
}
