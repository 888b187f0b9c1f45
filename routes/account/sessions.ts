import { signOutAndRedirect } from "@/server/accounts/sign_out.ts";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";

export const handler = define.handlers({
  /** Ends one of the learner's sessions, whose id is in the form field `end`, or `all` of them. */
  async POST(ctx) {
    const { learner, services: { sessions } } = ctx.state;
    const sessionIdOrAll = decodeUtf8((await readForm(ctx.req)).get("end"));
    if (sessionIdOrAll !== "all") {
      await sessions.end(learner!.id, { session: sessionIdOrAll });
      return ctx.redirect("/account", 303);
    }
    await sessions.end(learner!.id, { exceptSession: undefined });
    return await signOutAndRedirect(ctx, "/account/sign-in");
  },
});
