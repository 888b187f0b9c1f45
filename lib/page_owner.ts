/**
 * Owner of a page that was loaded without a learner. Any other page belongs to the learner for whom
 * it was loaded: `account-HASH`, or `visitor-HASH` for a learner without an account.
 */
export const NOBODY = "nobody";

/** A test student counts as an account, so that their texts stay apart from the guest's. */
export const TEST_STUDENT_PREFIX = "account-test";

/** Header that contains the page's owner in a request, and the current learner in a response. */
export const OWNER_HEADER = "Page-Owner";

/** Query parameter that contains the page's owner when a form is submitted. */
export const OWNER_PARAMETER = "page-owner";

/** Says whether a page may still act for the current learner, and if not, why. */
export type Ownership = "own" | "signed-out" | "other-account";

/**
 * Routes that accept requests from any page, since they only change who is signed in, or no account
 * data.
 */
export const OPEN_TO_ANY_PAGE: readonly string[] = [
  "/account/reset",
  "/account/sign-in",
  "/account/sign-out",
  "/account/sign-up",
  "/api/owner",
  "/api/passkeys/enter",
  "/api/passkeys/options",
  "/teach/open",
  "/theme",
];

/**
 * Compares a page's owner with the current learner. All guests of a browser count as one. A guest's
 * page may act for the account that they have created, but not for one that has signed in.
 */
export function compareOwners(page: string, current: string): Ownership {
  if (readOwnerId(page) === readOwnerId(current)) return "own";
  if (isAccount(current)) return "other-account";
  return isAccount(page) ? "signed-out" : "own";
}

export function isAccount(owner: string): boolean {
  return owner.startsWith("account-");
}

/** Returns whether an owner is an account that a person has signed in to. */
export function isRealAccount(owner: string): boolean {
  return isAccount(owner) && !owner.startsWith(TEST_STUDENT_PREFIX);
}

/** Returns the page that asks whether a guest's work belongs to the account, and then opens `from`. */
export function toGuestWorkPath(from: string): string {
  return `/account/guest-work?from=${encodeURIComponent(from)}`;
}

/** Removes the prefix: a learner who creates an account keeps their id. */
function readOwnerId(owner: string): string {
  return owner.replace(/^(?:account|visitor)-/, "");
}
