import type { Context } from "fresh";
import { findHiddenOrigin } from "@/server/http/client_info.ts";
import type { State } from "./state.ts";

const HIDDEN_ORIGIN_WARNING =
  "Your proxy hides this site's address, so single sign-on and some links will not work. In " +
  "nginx, put `proxy_set_header Host $http_host;` and " +
  "`proxy_set_header X-Forwarded-Proto $scheme;` next to `proxy_pass`.";

/** Lists what the site's administrator has to fix. Commands are in backticks. */
export async function listHostingWarnings({ req, state }: Context<State>): Promise<string[]> {
  const { findHoldReason, sandboxAdvice } = state.services.grading;
  const sandboxGap = sandboxAdvice &&
    `A part of the sandbox is missing. To add it, ${sandboxAdvice}, then restart the site.`;
  return [
    await findHoldReason() ?? sandboxGap,
    findHiddenOrigin(req) && HIDDEN_ORIGIN_WARNING,
  ].filter((warning) => warning !== undefined);
}
