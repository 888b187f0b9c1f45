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
const ACCOUNT_AND_ADDRESS_LIMIT = {
  name: "sign-in to an account from an address",
  burst: 5,
  perMinute: 1,
};
const ACCOUNT_LIMIT = { name: "sign-in to an account", burst: 50, perMinute: 5 };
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
  /**
   * Set if the account has signed in from this browser or address before. Such attempts have limits
   * of their own, so that strangers' guesses cannot lock the owner out.
   */
  readonly familiar?: { readonly by: "browser" | "address"; readonly accountId: string };
}

/**
 * Runs an attempt, or returns an error if there were too many. The attempt has failed if it throws, or
 * returns an `AuthError`.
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
    const { ipAddress, familiar } = attempter;
    const source = familiar?.by === "browser"
      ? `browser of ${familiar.accountId}`
      : rateLimitKeyOfAddress(ipAddress);
    return queues.run(source, async () => {
      const failureCounts = listFailureCounts(source, attempter);
      for (const [limit, key] of [...failureCounts, [ALL_ATTEMPTS_LIMIT, source] as Count]) {
        const retryAfterSeconds = await limits.take(limit, key);
        if (retryAfterSeconds === 0) continue;
        const message = `Too many attempts. Try again ${formatRetryDelay(retryAfterSeconds)}.`;
        return { message, retryAfterSeconds };
      }
      const result = await attempt();
      if (!isAuthError(result)) await giveBack(failureCounts);
      return result;
    });
  };
}

export function isAuthError(result: unknown): result is AuthError {
  return typeof result === "object" && result !== null && "message" in result;
}

type Count = readonly [limit: NamedRateLimit, key: string];

/** The narrowest limit comes first, so that the attempts it refuses don't use up the shared ones. */
function listFailureCounts(source: string, { account, familiar }: Attempter): Count[] {
  if (account === undefined) return [[ADDRESS_LIMIT, source]];
  return [
    [ACCOUNT_AND_ADDRESS_LIMIT, `${source} ${account}`],
    [ACCOUNT_LIMIT, familiar === undefined ? account : `${familiar.by} of ${familiar.accountId}`],
    [ADDRESS_LIMIT, source],
  ];
}
