import { type Context, HttpError } from "fresh";
import {
  CONNECTION_WISH_PURPOSE,
  shouldOfferConnection,
} from "@/server/accounts/connect/connection_offer.ts";
import { signInAndRedirect } from "@/server/accounts/sign_in.ts";
import { findLearner } from "@/server/learners/learners.ts";
import { define } from "@/server/site/define.ts";
import type { State } from "@/server/site/state.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";
import type { TicketFields } from "@/server/http/tickets.ts";
import { LAUNCH_TICKET_PURPOSE } from "@/server/lti/OpenInWindowPage.tsx";

/** Signs in the person whom a platform has identified. */
export const handler = define.handlers({
  /** Ends a launch outside a frame, which has stored its ticket in a cookie. */
  async GET(ctx) {
    const { tickets } = ctx.state.services;
    const response = await signIn(ctx, await tickets.redeem(ctx.req, LAUNCH_TICKET_PURPOSE));
    response.headers.append("Set-Cookie", tickets.discard(ctx.req, LAUNCH_TICKET_PURPOSE));
    return response;
  },

  /** Ends a launch in a frame: `OpenInWindowPage` posts its ticket to a new window. */
  async POST(ctx) {
    const { tickets } = ctx.state.services;
    const text = decodeUtf8((await readForm(ctx.req)).get("ticket"));
    return await signIn(ctx, await tickets.readText(text, LAUNCH_TICKET_PURPOSE));
  },
});

async function signIn(ctx: Context<State>, ticket: TicketFields | undefined): Promise<Response> {
  const { db, tickets } = ctx.state.services;
  const learner = ticket && await findLearner(db, ticket.learner);
  if (learner === undefined) throw new HttpError(400, EXPIRED_MESSAGE);
  const hasAsked = await tickets.redeem(ctx.req, CONNECTION_WISH_PURPOSE) !== undefined;
  const offersConnection = learner.role === "learner" &&
    (hasAsked || await shouldOfferConnection(db, learner.id, ctx.state.learner?.id));
  const { to } = ticket!;
  const redirectPath = offersConnection ? `/account/connect?from=${encodeURIComponent(to)}` : to;
  return await signInAndRedirect(ctx, learner, { means: "provider", redirectPath });
}

const EXPIRED_MESSAGE =
  "This link has expired. Reload the page in your course, and open Truthlab again.";
