import type { Context } from "fresh";
import type { State } from "./state.ts";

const POLICY_HEADER = "Content-Security-Policy";

/** Returns true for pages that learning platforms open, often inside a frame. */
export function isPlatformPage({ pathname }: Pick<URL, "pathname">): boolean {
  return pathname.startsWith("/lti/");
}

/**
 * Lets the learning platforms in the settings show the pages below `/lti/` in a frame, and receive
 * forms from them. Changes no other pages.
 */
export function allowPlatformFrames({ url, state }: Context<State>, headers: Headers): void {
  const { origins = [] } = state.services.platforms ?? {};
  const policy = headers.get(POLICY_HEADER) ?? "";
  if (origins.length === 0 || !isPlatformPage(url) || !policy.includes("form-action")) return;
  const allowedOrigins = origins.join(" ");
  headers.set(
    POLICY_HEADER,
    policy.replace("frame-ancestors 'none'", `frame-ancestors ${allowedOrigins}`)
      .replace("form-action 'self'", `form-action 'self' ${allowedOrigins}`),
  );
  headers.delete("X-Frame-Options");
  // This header would prevent the registration page from telling the platform's window that it is
  // done.
  headers.delete("Cross-Origin-Opener-Policy");
}
