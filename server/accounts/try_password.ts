/**
 * Addresses are not verified, so none is ever taken: any number of accounts can share one, and their
 * passwords tell them apart. Every form with an address and a password is therefore a guess. It gets
 * the same answer, limits and hashing, whether or not the address has an account.
 */
import type { Database } from "@/server/db/schema.ts";
import type { RateLimiter } from "@/server/http/rate_limiter.ts";
import { normalizeEmail } from "@/server/learners/email_address.ts";
import type { AuthError, SignedInLearner } from "./accounts.ts";
import { listAccountsByEmail, replacePasswordHash } from "./credentials.ts";
import { findFamiliarAccounts, type Place } from "./familiar_places.ts";
import { checkPassword } from "./password_hash.ts";
import { isAuthError, type LimitAttempt } from "./sign_in_limiter.ts";

export interface Credentials {
  readonly email: string;
  readonly password: string;
}

export interface Guess extends Credentials {
  readonly place: Place;
  /** The roster entry whose personal link proves the address. It has limits of its own. */
  readonly entryId?: string;
}

export interface PasswordServices {
  readonly db: Database;
  readonly limits: RateLimiter;
  readonly limitAttempt: LimitAttempt;
}

/**
 * Returns the account with an address and a password, within the limits on guessing.
 *
 * @param onMiss gives the result if there is none. It gets the hash for storing the password.
 */
export async function tryPassword<Miss>(
  services: PasswordServices,
  guess: Guess,
  onMiss: (hash: string) => Promise<Miss | AuthError>,
): Promise<SignedInLearner | Miss | AuthError> {
  const email = normalizeEmail(guess.email);
  const attempter = { ipAddress: guess.place.ipAddress, account: guess.entryId ?? email };
  const result = await services.limitAttempt<SignedInLearner | Miss>(attempter, async () => {
    const { accounts, hash } = await matchPassword(services, guess);
    return accounts.at(0) ?? await onMiss(hash);
  });
  if (!isAuthError(result) || result.retryAfterSeconds === undefined) return result;
  // Strangers must not lock the owner out. But they can create a familiar account under any address,
  // so the further attempts open no other one.
  const { ids, browserOwner } = await findFamiliarAccounts(services, email, guess.place);
  const own = await services.limitAttempt<SignedInLearner>(
    { ...attempter, browserOwner, isReserve: true },
    async () => {
      const { accounts } = await matchPassword(services, guess);
      return accounts.find(({ id }) => ids.includes(id)) ?? result;
    },
  );
  return isAuthError(own) ? result : own;
}

/** Returns the accounts with these credentials, and the hash for storing them. It has no limit. */
export async function matchPassword(
  { db, limits }: PasswordServices,
  credentials: Credentials,
): Promise<{ readonly accounts: readonly SignedInLearner[]; readonly hash: string }> {
  const email = normalizeEmail(credentials.email);
  const stored = await listAccountsByEmail(db, email);
  // With a random salt, simultaneous sign-ups would each add one to a new address.
  const salt = await limits.hashKey("password salt", email);
  const hashes = stored.map(({ hash }) => hash);
  const { hash, matches } = await checkPassword(credentials.password, hashes, salt);
  const accounts = stored.filter((account) => matches.includes(account.hash));
  for (const account of accounts) {
    if (account.hash !== hash) await replacePasswordHash(db, account.id, hash);
  }
  return { accounts: accounts.map(({ id, role }) => ({ id, role })), hash };
}
