/** Recognizes the browsers in which an account has signed in, and the address that it last used. */
import type { Database } from "@/server/db/schema.ts";
import { type RateLimiter, rateLimitKeyOfAddress } from "@/server/http/rate_limiter.ts";
import { createPageOwnerId } from "@/server/learners/page_owner_id.ts";
import type { RequestContext } from "@/server/learners/request_context.ts";
import { LEARNER_COOKIE_SECONDS } from "./sessions.ts";

/** Name of the cookie with the last account that has signed in. It outlasts a sign-out. */
const FAMILIAR_COOKIE = "familiar";

/** Where an attempt to sign in comes from. */
export interface Place {
  readonly ipAddress: string;
  /** The account that the browser's cookie names: see `createPageOwnerId`. */
  readonly owner?: string;
}

interface Services {
  readonly db: Database;
  readonly limits: RateLimiter;
}

/** Returns the Set-Cookie header that marks a browser as one of an account's. */
export async function rememberBrowser({ req, state }: RequestContext, id: string): Promise<string> {
  const owner = await createPageOwnerId({ id, hasAccount: true });
  return await state.services.tickets.issue(
    req,
    FAMILIAR_COOKIE,
    { owner },
    LEARNER_COOKIE_SECONDS,
  );
}

export async function readBrowserOwner({ req, state }: RequestContext): Promise<Place["owner"]> {
  return (await state.services.tickets.read(req, FAMILIAR_COOKIE))?.owner;
}

export async function rememberAddress(
  { db, limits }: Services,
  learnerId: string,
  ipAddress: string,
): Promise<void> {
  await db.updateTable("passwords").set({ address_hash: await hashAddress(limits, ipAddress) })
    .where("learner_id", "=", learnerId).execute();
}

/**
 * Finds the accounts with an e-mail address that have signed in from a place before. `browserOwner`
 * is set if the browser's cookie names one of them.
 */
export async function findFamiliarAccounts(
  { db, limits }: Services,
  email: string,
  { ipAddress, owner }: Place,
): Promise<{ readonly ids: readonly string[]; readonly browserOwner?: string }> {
  const accounts = await db.selectFrom("passwords").where("email", "=", email)
    .select(["learner_id as id", "address_hash"]).execute();
  for (const { id } of accounts) {
    const isOwner = owner === await createPageOwnerId({ id, hasAccount: true });
    if (isOwner) return { ids: [id], browserOwner: owner };
  }
  const addressHash = await hashAddress(limits, ipAddress);
  return { ids: accounts.filter((each) => each.address_hash === addressHash).map(({ id }) => id) };
}

function hashAddress(limits: RateLimiter, ipAddress: string): Promise<string> {
  return limits.hashKey("familiar address", rateLimitKeyOfAddress(ipAddress));
}
