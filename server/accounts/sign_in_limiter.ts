/** Limits the guessing of passwords, join codes and links. Only failures count against guessing. */
import { formatRetryDelay } from "@/lib/format_retry_delay.ts";
import { findStorageFault } from "@/server/db/storage_fault.ts";
import { KeyedQueues } from "@/server/http/keyed_queues.ts";
import {
  type NamedRateLimit,
  type RateLimiter,
  rateLimitKeyOfAddress,
} from "@/server/http/rate_limiter.ts";
import type { AuthError } from "./accounts.ts";

/**
 * A whole class may share an address, and mistype. A single account gets fewer failures per address,
 * and also a limit for all addresses together, against distributed guessing and made-up addresses.
 */
const ADDRESS_LIMIT = { name: "sign-in from an address", burst: 200, perMinute: 30 };
/** Counts failures and new passwords, which are guesses too. A hall of 300 can sign up and mistype. */
const GUESSES_LIMIT = { name: "guesses from an address", burst: 500, perMinute: 30 };
const ACCOUNT_AND_ADDRESS_LIMIT = {
  name: "sign-in to an account from an address",
  burst: 5,
  perMinute: 1,
};
const ACCOUNT_LIMIT = { name: "sign-in to an account", burst: 50, perMinute: 5 };
const RESERVE_LIMIT = { name: "sign-in to a familiar account", burst: 5, perMinute: 1 };
/** Successes need a limit too, since each may store an account. A join takes up to two attempts. */
const ALL_ATTEMPTS_LIMIT = { name: "all attempts from an address", burst: 5_000, perMinute: 120 };

/**
 * An attempt counts as a failure until it has succeeded, so that parallel guesses cannot pass the
 * limit. Few of an address run at once, so that a hall's correct ones do not reach it.
 */
const CONCURRENT_ATTEMPTS_MAX = 16;

export interface Attempter {
  readonly ipAddress: string;
  /** The account whose password is tried, if any. */
  readonly account?: string;
  /** The account that the browser has signed in to. The browser then counts as an address. */
  readonly browserOwner?: string;
  /** True for an attempt beyond the account's limits: see `tryPassword`. */
  readonly isReserve?: boolean;
}

/**
 * Runs an attempt, or returns an error if there were too many. The attempt has failed if it throws, or
 * returns an `AuthError`. A result that `isNew` has set a new password: it was a wrong guess, but
 * no failure of the address, from which a whole hall may sign up.
 */
export type LimitAttempt = <Result>(
  attempter: Attempter,
  attempt: () => Promise<Result | AuthError>,
) => Promise<Result | AuthError>;

export function createSignInLimiter(limits: RateLimiter): LimitAttempt {
  const queues = new KeyedQueues(CONCURRENT_ATTEMPTS_MAX);
  const giveBack = async (counts: readonly Count[]): Promise<void> => {
    try {
      for (const [limit, key] of counts) await limits.giveBack(limit, key);
    } catch (error) {
      // A storage fault here must not fail a successful sign-in.
      if (findStorageFault(error) === undefined) throw error;
    }
  };
  return (attempter, attempt) => {
    const { ipAddress, browserOwner } = attempter;
    const source = browserOwner === undefined
      ? rateLimitKeyOfAddress(ipAddress)
      : `browser of ${browserOwner}`;
    return queues.run(source, async () => {
      const addressCount: Count = [ADDRESS_LIMIT, source];
      // The narrowest limit comes first, so that the attempts it refuses don't use up the shared ones.
      const failureCounts: Count[] = [
        ...listAccountCounts(source, attempter),
        addressCount,
        [GUESSES_LIMIT, source],
      ];
      for (const [limit, key] of [...failureCounts, [ALL_ATTEMPTS_LIMIT, source] as Count]) {
        const retryAfterSeconds = await limits.take(limit, key);
        if (retryAfterSeconds === 0) continue;
        const message = `Too many attempts. Try again ${formatRetryDelay(retryAfterSeconds)}.`;
        return { message, retryAfterSeconds };
      }
      const result = await attempt();
      if (!isAuthError(result)) await giveBack(isNew(result) ? [addressCount] : failureCounts);
      return result;
    });
  };
}

export function isAuthError(result: unknown): result is AuthError {
  return typeof result === "object" && result !== null && "message" in result;
}

function isNew(result: unknown): boolean {
  return typeof result === "object" && result !== null && "isNew" in result;
}

type Count = readonly [limit: NamedRateLimit, key: string];

function listAccountCounts(source: string, { account, isReserve }: Attempter): Count[] {
  if (account === undefined) return [];
  if (isReserve) return [[RESERVE_LIMIT, `${source} ${account}`]];
  return [[ACCOUNT_AND_ADDRESS_LIMIT, `${source} ${account}`], [ACCOUNT_LIMIT, account]];
}
