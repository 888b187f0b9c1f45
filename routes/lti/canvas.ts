import { describeSiteForCanvas } from "@/server/lti/registrations.ts";
import { define } from "@/server/site/define.ts";
import { ltiToolUrlsOf, platformsOf } from "@/server/lti/platform_context.ts";

export const handler = define.handlers({
  /** Returns the configuration that Canvas reads when an administrator adds the site by URL. */
  GET(ctx) {
    platformsOf(ctx);
    return ctx.json(describeSiteForCanvas(ltiToolUrlsOf(ctx)));
  },
});
