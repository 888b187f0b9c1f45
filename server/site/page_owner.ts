import type { Middleware } from "fresh";
import { createPageOwnerId } from "@/server/learners/page_owner_id.ts";
import { RequestError } from "@/server/http/request_error.ts";
import {
  compareOwners,
  NOBODY,
  OPEN_TO_ANY_PAGE,
  OWNER_HEADER,
  OWNER_PARAMETER,
  type Ownership,
} from "@/lib/page_owner.ts";
import type { State } from "./state.ts";

/**
 * Lets an open page notice that somebody else has signed in. If a request has the header with the
 * page's owner, the response has the same header with the current learner. Errors have the header,
 * too.
 */
export const reportPageOwner: Middleware<State> = async (ctx) => {
  const response = await ctx.next();
  const { pageOwnerId, learner } = ctx.state;
  // Read `learner` only now: the handler may have created one.
  if (pageOwnerId !== undefined && ctx.req.headers.has(OWNER_HEADER)) {
    response.headers.set(OWNER_HEADER, await createPageOwnerId(learner));
  }
  return response;
};

/**
 * Rejects requests from a page that was loaded for another account than the one signed in now.
 * Accepts requests without a page owner, which programs send.
 */
export const rejectPagesOfOtherAccounts: Middleware<State> = async (ctx) => {
  const { req, url, state, route } = ctx;
  const sentOwnerId = req.headers.get(OWNER_HEADER) ??
    (req.method === "POST" ? url.searchParams.get(OWNER_PARAMETER) : null);
  // Remove the parameter, since handlers redirect to the URL of the request.
  url.searchParams.delete(OWNER_PARAMETER);
  if (sentOwnerId === null || OPEN_TO_ANY_PAGE.includes(route ?? "")) return await ctx.next();
  const ownership = compareOwners(sentOwnerId, state.pageOwnerId ?? NOBODY);
  if (ownership !== "own") {
    throw new RequestError(409, ownership, MESSAGES_FOR_OTHER_PAGES[ownership]);
  }
  return await ctx.next();
};

const MESSAGES_FOR_OTHER_PAGES: Record<Exclude<Ownership, "own">, string> = {
  "signed-out": "You are signed out, so nothing was saved. Sign in again, then repeat this.",
  "other-account": "Somebody else has signed in since this page was loaded, so nothing was " +
    "saved. Sign in as before, or reload the page, then repeat this.",
};
