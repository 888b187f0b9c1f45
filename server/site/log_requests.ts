import { trace } from "@opentelemetry/api";
import type { Context, Middleware } from "fresh";
import { sentLineOf } from "./guarded_app.ts";
import type { Services, State } from "./state.ts";
import { statusOfError } from "@/server/http/describe_error.ts";

/** Maximum length of a logged path. No path of the site is longer. */
const PATH_LENGTH_MAX = 300;

/** The request that the site sends to itself before it listens. It is neither logged nor counted. */
export const WARM_UP_REQUEST: Request = new Request("http://localhost/healthz");

/**
 * Passes the services to each request, and logs one line when it is done. The line contains no
 * cookie, address, query or body, so it contains no secrets.
 */
export function logRequests(services: Services): Middleware<State> {
  return async (ctx) => {
    const startMs = performance.now();
    ctx.state.services = services;
    ctx.state.requestId = crypto.randomUUID().slice(0, 8);
    nameRequestSpan(ctx);
    const logLine = (status: number, error?: unknown) => {
      if (ctx.req === WARM_UP_REQUEST) return;
      const { method, path } = sentLineOf(ctx);
      services.log({
        event: "request",
        id: ctx.state.requestId,
        method,
        path: path.slice(0, PATH_LENGTH_MAX),
        route: ctx.route,
        status,
        milliseconds: Math.round((performance.now() - startMs) * 10) / 10,
        ...(isServerError(error) ? { error: describeLoggedError(error) } : {}),
      });
    };
    try {
      const response = await ctx.next();
      logLine(response.status, ctx.error);
      return response;
    } catch (error) {
      logLine(500, error);
      throw error;
    }
  };
}

/**
 * Names the OpenTelemetry span that Deno has created for the request, if any, after method and
 * route. Adds the request's id.
 */
function nameRequestSpan(ctx: Context<State>): void {
  const { route, state } = ctx;
  const span = trace.getActiveSpan();
  span?.updateName(`${sentLineOf(ctx).method} ${route ?? ""}`.trim());
  span?.setAttributes({ "http.route": route ?? "", "truthlab.request": state.requestId });
}

/** Returns true for errors of the site, as opposed to invalid requests. */
function isServerError(error: unknown): boolean {
  return error !== null && error !== undefined && statusOfError(error) >= 500;
}

function describeLoggedError(error: unknown): string {
  return error instanceof Error ? error.stack ?? error.message : String(error);
}
