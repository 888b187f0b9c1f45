import type { Middleware } from "fresh";
import { isAccount, NOBODY } from "@/lib/page_owner.ts";
import type { State } from "./state.ts";
import {
  createFilePolicy,
  createPagePolicy,
  PROGRAM_FRAME_PATH,
  PROGRAM_FRAME_SECURITY_POLICY,
} from "@/server/http/content_security_policy.ts";
import { allowPlatformFrames } from "./platform_pages.ts";

const SECURITY_HEADERS = {
  "X-Content-Type-Options": "nosniff",
  "X-Frame-Options": "DENY",
  "Referrer-Policy": "same-origin",
  "Cross-Origin-Opener-Policy": "same-origin",
  "Cross-Origin-Resource-Policy": "same-origin",
  "Permissions-Policy": "camera=(), microphone=(), geolocation=(), payment=(), usb=()",
};
const POLICY_HEADER = "Content-Security-Policy";

/**
 * Adds security headers. Replaces the content security policy that `csp()` has set, but keeps its
 * nonce.
 */
export const securityHeaders: Middleware<State> = async (ctx) => {
  const response = await ctx.next();
  const { headers } = response;
  const isSecure = ctx.state.services.clientInfo.isSecure(ctx.req);
  for (const [name, value] of Object.entries(SECURITY_HEADERS)) headers.set(name, value);
  const type = headers.get("Content-Type") ?? "";
  if (ctx.url.pathname === PROGRAM_FRAME_PATH) {
    headers.delete("X-Frame-Options");
    headers.set(POLICY_HEADER, PROGRAM_FRAME_SECURITY_POLICY);
  } else if (type.startsWith("text/html")) {
    const [, renderedNonce = ""] = /'nonce-([^']+)'/.exec(headers.get(POLICY_HEADER) ?? "") ?? [];
    const nonce = ctx.state.replayedNonce ?? renderedNonce;
    headers.set(POLICY_HEADER, createPagePolicy(nonce, isSecure));
    if (!headers.has("Cache-Control")) {
      // After signing out, the Back button must not show a learner's program: do not cache their
      // pages.
      const isForAccount = isAccount(ctx.state.pageOwnerId ?? NOBODY);
      headers.set("Cache-Control", isForAccount ? "no-store" : "private, no-cache");
    }
  } else {
    headers.set(POLICY_HEADER, createFilePolicy(ctx.url.pathname, type));
  }
  allowPlatformFrames(ctx, headers);
  if (isSecure) requireTls(headers);
  return response;
};

/** Tells the browser to send the site's requests and cookies only over TLS. */
function requireTls(headers: Headers): void {
  headers.set("Strict-Transport-Security", "max-age=31536000");
  const cookies = headers.getSetCookie();
  headers.delete("Set-Cookie");
  for (const cookie of cookies) {
    headers.append("Set-Cookie", cookie.includes("; Secure") ? cookie : `${cookie}; Secure`);
  }
}
