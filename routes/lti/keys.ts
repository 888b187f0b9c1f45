import { define } from "@/server/site/define.ts";
import { platformsOf } from "@/server/lti/platform_context.ts";

export const handler = define.handlers({
  /** Returns the public key with which platforms verify the site's messages. */
  GET(ctx) {
    return ctx.json(platformsOf(ctx).key.publicKeys);
  },
});
