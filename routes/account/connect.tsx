import { type Context, HttpError, page } from "fresh";
import { headersOfAuthError, statusOfAuthError } from "@/server/accounts/auth_errors.ts";
import type { AuthError } from "@/server/accounts/accounts.ts";
import {
  connectAccounts,
  findConnectionRefusal,
} from "@/server/accounts/connect/connect_accounts.ts";
import { CONNECTION_WISH_PURPOSE } from "@/server/accounts/connect/connection_offer.ts";
import { ConnectPage, type ConnectStep } from "@/server/accounts/connect/ConnectPage.tsx";
import { summarizeAccount } from "@/server/accounts/connect/summarize_account.ts";
import { findPasswordOfLearner } from "@/server/accounts/credentials.ts";
import { listPlatformsOfLearner } from "@/server/accounts/list_platforms_of_learner.ts";
import { listSessions } from "@/server/accounts/session_queries.ts";
import { findAccountByPassword, readReturnPath } from "@/server/accounts/sign_in.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";
import { define } from "@/server/site/define.ts";
import type { State } from "@/server/site/state.ts";

/** Purpose of the ticket that says which two accounts a session has signed in to. */
const TICKET_PURPOSE = "connect-accounts";
/** Maximum age of the sign-in from the platform. An older one may be a previous user's. */
const SIGN_IN_AGE_MAX_MS = 15 * 60_000;

export const handler = define.handlers({
  async GET(ctx) {
    const { learner, services: { db } } = ctx.state;
    const platform = await findPlatform(ctx);
    if (platform !== undefined && ctx.url.searchParams.has("done")) {
      const password = await findPasswordOfLearner(db, learner!.id);
      if (password) return page<ConnectStep>({ step: "done", platform, email: password.email });
    }
    if (platform === undefined || !await hasJustArrived(ctx)) return await askToOpenCourse(ctx);
    return page<ConnectStep>({ step: "password", platform, name: learner!.name });
  },

  /** Checks the other account's password and asks for confirmation, or connects after it. */
  async POST(ctx) {
    const form = await readForm(ctx.req);
    const readField = (name: string) => decodeUtf8(form.get(name));
    const platform = await findPlatform(ctx);
    if (platform !== undefined && form.has("ticket")) {
      return await connect(ctx, readField("ticket"));
    }
    if (platform === undefined || !await hasJustArrived(ctx)) {
      return await askToOpenCourse(ctx, 409);
    }
    return await checkPassword(ctx, platform, readField("email"), readField("password"));
  },
});

/**
 * Returns the name of the learner's platform, if they have one.
 *
 * @throws HttpError 403 for staff.
 */
async function findPlatform({ state }: Context<State>): Promise<string | undefined> {
  if (state.learner!.role !== "learner") {
    throw new HttpError(403, "Accounts of staff cannot be connected with other accounts.");
  }
  return (await listPlatformsOfLearner(state.services.db, state.learner!.id)).at(0);
}

async function hasJustArrived({ state: { learner, services } }: Context<State>): Promise<boolean> {
  return (await listSessions(services.db, learner!.id)).some(({ id_hash, means, created_at }) =>
    id_hash === learner!.sessionId && means === "provider" &&
    Date.now() - Date.parse(created_at) < SIGN_IN_AGE_MAX_MS
  );
}

async function askToOpenCourse(ctx: Context<State>, status = 200) {
  const { learner, services: { db, tickets } } = ctx.state;
  const hasPassword = await findPasswordOfLearner(db, learner!.id) !== undefined;
  const headers = { "Set-Cookie": await tickets.issue(ctx.req, CONNECTION_WISH_PURPOSE, {}) };
  const platform = await findPlatform(ctx);
  return page<ConnectStep>({ step: "open course", platform, hasPassword }, { status, headers });
}

async function checkPassword(
  ctx: Context<State>,
  platform: string,
  email: string,
  password: string,
) {
  const { db, tickets } = ctx.state.services;
  const { id, name, sessionId } = ctx.state.learner!;
  const refuse = (error: AuthError) =>
    page<ConnectStep>(
      { step: "password", platform, name, email, error: error.message },
      { status: statusOfAuthError(error), headers: headersOfAuthError(error) },
    );
  const other = await findAccountByPassword(ctx, email, password);
  if ("message" in other) return refuse(other);
  const pair = { platformAccountId: id, passwordAccountId: other.id };
  const message = await findConnectionRefusal(db, pair);
  if (message !== undefined) return refuse({ message });
  const changedAt = (await findPasswordOfLearner(db, other.id))?.changed_at ?? "";
  const fields = { session: sessionId!, account: other.id, changedAt };
  return page<ConnectStep>({
    step: "confirm",
    platform,
    platformAccount: await summarizeAccount(db, id),
    passwordAccount: await summarizeAccount(db, other.id),
    ticket: await tickets.issueText(TICKET_PURPOSE, fields),
  });
}

async function connect(ctx: Context<State>, ticketText: string): Promise<Response> {
  const { db, tickets } = ctx.state.services;
  const { id, sessionId } = ctx.state.learner!;
  const ticket = await tickets.readText(ticketText, TICKET_PURPOSE);
  if (ticket === undefined || ticket.session !== sessionId) {
    throw new HttpError(409, EXPIRED_MESSAGE);
  }
  const hasCheckedPassword = async (learnerId: string) =>
    (await findPasswordOfLearner(db, learnerId))?.changed_at === ticket.changedAt;
  if (await hasCheckedPassword(ticket.account)) {
    const pair = { platformAccountId: id, passwordAccountId: ticket.account };
    const refusal = await connectAccounts(db, pair);
    if (refusal !== undefined) throw new HttpError(409, refusal);
  }
  // This also holds if the form was sent twice.
  if (!await hasCheckedPassword(id)) throw new HttpError(409, EXPIRED_MESSAGE);
  return ctx.redirect(`/account/connect?done&from=${encodeURIComponent(readReturnPath(ctx))}`, 303);
}

const EXPIRED_MESSAGE = "This page has expired, and nothing was connected. Start again on your " +
  "account page.";

export default define.page<typeof handler>(({ data, url }) => (
  <ConnectPage {...data} returnPath={readReturnPath({ url })} />
));
