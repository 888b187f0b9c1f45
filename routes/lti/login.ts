import type { Context } from "fresh";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";
import { ensureBrowserId } from "@/server/lti/browser_cookie.ts";
import {
  convertPlatformErrors,
  ltiToolUrlsOf,
  platformsOf,
} from "@/server/lti/platform_context.ts";

/** Platforms may start a sign-in with GET or POST. */
export const handler = define.handlers({
  GET: (ctx) => startPlatformSignIn(ctx, (name) => ctx.url.searchParams.get(name) ?? ""),

  async POST(ctx) {
    const form = await readForm(ctx.req);
    return await startPlatformSignIn(ctx, (name) => decodeUtf8(form.get(name)));
  },
});

/**
 * Redirects the browser to the platform, which then posts the person's identity to `/lti/launch`.
 */
async function startPlatformSignIn(
  ctx: Context<State>,
  readField: (name: string) => string,
): Promise<Response> {
  const { launches } = platformsOf(ctx);
  const { browserId, cookie } = ensureBrowserId(ctx);
  const location = await convertPlatformErrors(
    ctx,
    NOT_CONNECTED_MESSAGE,
    () =>
      launches.beginSignIn(
        {
          issuer: readField("iss"),
          clientId: readField("client_id") || undefined,
          loginHint: readField("login_hint"),
          messageHint: readField("lti_message_hint") || undefined,
        },
        { redirectUri: ltiToolUrlsOf(ctx).launch, browserId },
      ),
  );
  const headers = { Location: location, "Set-Cookie": cookie, "Cache-Control": "no-store" };
  return new Response(null, { status: 303, headers });
}

const NOT_CONNECTED_MESSAGE =
  "This learning platform is not connected with Truthlab. Its administrator can " +
  "connect it: see the site's page Learning platforms.";
