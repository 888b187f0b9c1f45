import { HttpError } from "fresh";
import { signInAndRedirect } from "@/server/accounts/sign_in.ts";
import { findLearner } from "@/server/learners/learners.ts";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";
import { LAUNCH_TICKET_PURPOSE } from "@/server/lti/OpenInWindowPage.tsx";

export const handler = define.handlers({
  /** Signs in the person whom a platform has identified. `OpenInWindowPage` opens this in a new window. */
  async POST(ctx) {
    const { db, tickets } = ctx.state.services;
    const ticket = await tickets.readText(
      decodeUtf8((await readForm(ctx.req)).get("ticket")),
      LAUNCH_TICKET_PURPOSE,
    );
    const learner = ticket && await findLearner(db, ticket.learner);
    if (learner === undefined) throw new HttpError(400, EXPIRED_MESSAGE);
    return await signInAndRedirect(ctx, learner, { means: "provider", redirectPath: ticket!.to });
  },
});

const EXPIRED_MESSAGE =
  "This link has expired. Reload the page in your course, and open Truthlab again.";
