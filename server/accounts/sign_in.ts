import type { SignedInLearner } from "./accounts.ts";
import { mergeLearners } from "./merge_learners.ts";
import type { SignInMethod } from "@/server/db/schema.ts";
import { parseLocalPath } from "@/server/http/parse_local_path.ts";
import type { AccountContext } from "./account_context.ts";

/**
 * Signs a learner in, and merges the browser's anonymous work into the account. Returns headers
 * with the cookies.
 */
export async function signInLearner(
  ctx: AccountContext,
  account: SignedInLearner,
  means: SignInMethod,
): Promise<Headers> {
  const { learner, services: { db, sessions } } = ctx.state;
  const headers = new Headers();
  const sessionCookie = await sessions.signIn(ctx.req, {
    learnerId: account.id,
    role: account.role,
    means,
  });
  headers.append("Set-Cookie", sessionCookie);
  if (learner !== undefined && !learner.hasAccount) {
    await mergeLearners(db, learner.id, account.id);
    headers.append("Set-Cookie", sessions.clearLearnerCookie(ctx.req));
  }
  return headers;
}

/** Signs a learner in, and redirects them to the page that they wanted to see. */
export async function signInAndRedirect(
  ctx: AccountContext,
  account: SignedInLearner,
  { means, redirectPath: returnPath }: {
    readonly means: SignInMethod;
    readonly redirectPath: string;
  },
): Promise<Response> {
  const response = ctx.redirect(returnPath, 303);
  const cookies = (await signInLearner(ctx, account, means)).getSetCookie();
  for (const cookie of cookies) response.headers.append("Set-Cookie", cookie);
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
