import type { Context } from "fresh";
import { findHiddenOrigin, isFromOutside } from "@/server/http/client_info.ts";
import { isLoopback } from "@/server/http/is_loopback.ts";
import type { State } from "./state.ts";

export const PROXY_ADVICE =
  "Your proxy does not pass on the site's or the visitor's address. In nginx, put " +
  '`include proxy_params;` next to `proxy_pass`, or see "Reverse proxy" in docs/deployment.md.';

/** Lists what the site's administrator has to fix. Commands are in backticks. */
export async function listHostingWarnings({ req, info, state }: Context<State>): Promise<string[]> {
  const { clientInfo, grading: { findHoldReason, sandboxAdvice } } = state.services;
  const sandboxGap = sandboxAdvice &&
    `A part of the sandbox is missing. To add it, ${sandboxAdvice}, then restart the site.`;
  const hidesVisitors = isFromOutside(req, info.remoteAddr) &&
    isLoopback(clientInfo.readIpAddress(req, info.remoteAddr)) &&
    !req.headers.has("x-forwarded-for");
  return [
    await findHoldReason() ?? sandboxGap,
    hidesVisitors || findHiddenOrigin(req) ? PROXY_ADVICE : undefined,
  ].filter((warning) => warning !== undefined);
}
