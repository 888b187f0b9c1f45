import { formatBrowserNote } from "@/lib/browser_note.ts";
import { toGuestWorkPath } from "@/lib/page_owner.ts";
import type { SignInMethod } from "@/server/db/schema.ts";
import { parseLocalPath } from "@/server/http/parse_local_path.ts";
import { createPageOwnerId } from "@/server/learners/page_owner_id.ts";
import type { AccountContext } from "./account_context.ts";
import type { AuthError, SignedInLearner } from "./accounts.ts";
import { readClientAddress, readPlace } from "./auth_errors.ts";
import { rememberBrowser } from "./familiar_places.ts";
import { findGuestWork } from "./guest_work.ts";
import { createSignOutNote } from "./sign_out.ts";

export interface SignIn {
  /** With the cookies. */
  readonly headers: Headers;
  /** True if the learner must now say whether the work of the browser's guest is theirs. */
  readonly asksAboutGuest: boolean;
}

/** Finds the account with an e-mail address and password, within the limits on guessing. */
export async function findAccountByPassword(
  ctx: AccountContext,
  email: string,
  password: string,
): Promise<SignedInLearner | AuthError> {
  return await ctx.state.services.accounts.signIn(email, password, await readPlace(ctx));
}

/** Signs a learner in. After a sign-up, `ctx.state.learner` must be the guest who became the account. */
export async function signInLearner(
  ctx: AccountContext,
  account: SignedInLearner,
  means: SignInMethod,
): Promise<SignIn> {
  const { learner: previous, services: { db, accounts, sessions } } = ctx.state;
  const { id, role } = account;
  const cookies = [await sessions.signIn(ctx.req, { learnerId: id, role, means })];
  const isSameLearner = previous?.id === id;
  if (isSameLearner && !previous.hasAccount) {
    const owner = await createPageOwnerId({ id, hasAccount: true });
    cookies.push(sessions.clearLearnerCookie(ctx.req));
    cookies.push(formatBrowserNote({ event: "claimed", owner }));
  } else if (!isSameLearner && previous?.hasAccount) {
    cookies.push(await createSignOutNote(db, previous));
  }
  cookies.push(await rememberBrowser(ctx, id));
  await accounts.rememberAddress(id, readClientAddress(ctx));
  return {
    headers: new Headers(cookies.map((cookie): [string, string] => ["Set-Cookie", cookie])),
    asksAboutGuest: !isSameLearner && await findGuestWork(ctx) !== undefined,
  };
}

/** Signs a learner in, and redirects them to the page that they wanted to see. */
export async function signInAndRedirect(
  ctx: AccountContext,
  account: SignedInLearner,
  { means, redirectPath }: { readonly means: SignInMethod; readonly redirectPath: string },
): Promise<Response> {
  const { headers, asksAboutGuest } = await signInLearner(ctx, account, means);
  const response = ctx.redirect(asksAboutGuest ? toGuestWorkPath(redirectPath) : redirectPath, 303);
  for (const cookie of headers.getSetCookie()) response.headers.append("Set-Cookie", cookie);
  return response;
}

/** Props shared by the sign-in and sign-up pages. */
export interface SignInPageProps {
  /** Name of the OpenID Connect provider, if the site uses one. */
  readonly provider?: string;
  /**
   * Query string for links to the other sign-in pages, so that they also return to `returnPath`.
   */
  readonly query: string;
  /** Page to open after signing in. */
  readonly returnPath: string;
}

export function readSignInPageProps(ctx: AccountContext): SignInPageProps {
  const provider = ctx.state.services.provider?.name;
  return { provider, query: createReturnQuery(ctx), returnPath: readReturnPath(ctx) };
}

/** Returns the page to open after signing in, which is always on this site. */
export function readReturnPath({ url }: Pick<AccountContext, "url">): string {
  return parseLocalPath(url.searchParams.get("from") ?? "") ?? "/account";
}

/** Returns the query string that tells another sign-in page which page to open afterwards. */
function createReturnQuery(ctx: Pick<AccountContext, "url">): string {
  const from = readReturnPath(ctx);
  return from === "/account" ? "" : `?from=${encodeURIComponent(from)}`;
}
