import { signOutAndRedirect } from "@/server/accounts/sign_out.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  /** Ends the session of this browser. */
  POST: (ctx) => signOutAndRedirect(ctx, "/"),
});
