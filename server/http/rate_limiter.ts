import { sql } from "kysely";
import { formatRetryDelay } from "@/lib/format_retry_delay.ts";
import type { Database } from "@/server/db/schema.ts";
import { commitWithoutSync } from "@/server/db/commit_without_sync.ts";
import { RequestError } from "./request_error.ts";
import { openSigner, type Signer } from "./signer.ts";

/** A rate limit: `burst` attempts at once, then `perMinute` attempts per minute. */
export interface RateLimit {
  readonly burst: number;
  readonly perMinute: number;
}

/** A rate limit with a name. Limits with different names count separately. */
export interface NamedRateLimit extends RateLimit {
  readonly name: string;
}

/** Rate limits, shared by all processes of a site. */
export interface RateLimiter {
  /**
   * Counts an attempt. The key identifies the person or address that makes it.
   *
   * @returns 0 if allowed, otherwise the number of seconds to wait; then nothing was counted.
   */
  take(limit: NamedRateLimit, key: string): Promise<number>;
  /** Takes back an attempt that was counted. */
  giveBack(limit: NamedRateLimit, key: string): Promise<void>;
  /** Hashes a key with the site's secret, as it would be stored for a limit of that name. */
  hashKey(name: string, key: string): Promise<string>;
}

/**
 * Number of attempts between cleanups. A cleanup deletes the keys whose full burst is allowed
 * again. The first attempt in a process also runs one.
 */
const ATTEMPTS_PER_CLEANUP = 100;
/**
 * Maximum number of keys that a cleanup deletes. It is higher than the number of attempts between
 * cleanups, so the table only contains recent keys.
 */
const CLEANUP_ROWS_MAX = 1_000;
/** Maximum number of refused keys cached in memory. */
const REFUSED_KEYS_MAX = 10_000;
const MICROSECONDS_PER_SECOND = 1_000_000;

/**
 * Creates a rate limiter that counts attempts in the database. Keys are hashed with the site's
 * secret, so that the table does not reveal addresses or accounts.
 */
export function createRateLimiter({ db, dataDir, now = Date.now }: {
  readonly db: Database;
  readonly dataDir: string;
  readonly now?: () => number;
}): RateLimiter {
  let signer: Promise<Signer> | undefined;
  let attemptCount = 0;
  const refusedKeys = new RefusedKeys();
  // Create the signer on first use, since a process that only grades needs no key.
  const hashKey = async (name: string, key: string): Promise<string> =>
    (await (signer ??= openSigner(dataDir))).digest(`${name} ${key}`);
  return {
    hashKey,
    async giveBack({ name, perMinute }, key) {
      const keyHash = await hashKey(name, key);
      await commitWithoutSync(
        db,
        (connection) =>
          connection.updateTable("limits").where("key", "=", keyHash)
            .set({ full_at_us: sql`full_at_us - ${toUsPerAttempt(perMinute)}` })
            .execute(),
      );
      refusedKeys.delete(keyHash);
    },
    async take({ name, burst, perMinute }, key) {
      const keyHash = await hashKey(name, key);
      const nowUs = Math.floor(now() * 1_000);
      const cachedWaitUs = refusedKeys.getWaitUs(keyHash, nowUs);
      const usPerAttempt = toUsPerAttempt(perMinute);
      // Only a clock that was set back can make the wait longer.
      const waitUsMax = usPerAttempt + CLOCK_SKEW_US_MAX;
      if (cachedWaitUs > 0 && cachedWaitUs <= waitUsMax) return toSeconds(cachedWaitUs);
      refusedKeys.delete(keyHash);
      if (attemptCount++ % ATTEMPTS_PER_CLEANUP === 0) {
        await deleteIdleRateLimits(db, { nowUs, max: CLEANUP_ROWS_MAX });
      }
      const waitUs = await countRateLimitedAttempt(db, {
        key: keyHash,
        nowUs,
        attemptUs: usPerAttempt,
        burstUs: burst * usPerAttempt,
      });
      if (waitUs > 0) refusedKeys.add(keyHash, nowUs + waitUs);
      return toSeconds(waitUs);
    },
  };
}

/**
 * Counts an attempt. The name of the limit must fit into "Too many …".
 *
 * @throws RequestError with status 429 if there are too many.
 */
export async function assertWithinRate(
  limits: RateLimiter,
  limit: NamedRateLimit,
  key: string,
): Promise<void> {
  const retryAfterSeconds = await limits.take(limit, key);
  if (retryAfterSeconds === 0) return;
  const message = `Too many ${limit.name}. Try again ${formatRetryDelay(retryAfterSeconds)}.`;
  throw new RequestError(429, "too-many", message, retryAfterSeconds);
}

/**
 * Returns the key under which attempts from an IP address are rate-limited: IPv6 addresses are
 * grouped by /64, since one machine may own all of them (RFC 4291, section 2.5.4).
 */
export function rateLimitKeyOfAddress(address: string): string {
  const parsed = URL.parse(`http://[${address.replace(/%.*$/, "")}]/`);
  // Return all addresses that are not IPv6 unchanged.
  if (parsed === null) return address;
  const [start, end] = parsed.hostname.slice(1, -1).split("::").map((part) =>
    part.split(":").filter((group) => group !== "")
  );
  const omittedGroups = Array(8 - start.length - (end?.length ?? 0)).fill("0");
  const groups = end === undefined ? start : [...start, ...omittedGroups, ...end];
  const ipv4Address = findMappedIpv4(groups);
  return ipv4Address ?? `${groups.slice(0, 4).join(":")}::/64`;
}

/** An attempt that counts against a rate limit. Times are in microseconds. */
export interface RateLimitRequest {
  /** Hash of the limit's name and the person or address. */
  readonly key: string;
  /** Current time since 1970. */
  readonly nowUs: number;
  /** Interval between attempts at the steady rate: a minute divided by `perMinute`. */
  readonly attemptUs: number;
  /** Time until the full burst is allowed again after it was used up: `burst` times `attemptUs`. */
  readonly burstUs: number;
}

/**
 * Maximum clock skew between servers. A stored time further ahead is ignored: it comes from a clock
 * that was wrong, and would lock people out after the correction.
 */
const CLOCK_SKEW_US_MAX = 5 * MICROSECONDS_PER_SECOND;

/**
 * Counts an attempt if the rate limit allows it, by the generic cell rate algorithm (ITU-T I.371):
 * for each key, it stores the time at which the full burst is allowed again. A single statement
 * checks and counts, so that concurrent processes cannot exceed the limit.
 *
 * @returns 0 if it was counted, otherwise the time until the next allowed attempt, in microseconds.
 */
export async function countRateLimitedAttempt(
  db: Database,
  request: RateLimitRequest,
): Promise<number> {
  const { key, nowUs, attemptUs, burstUs } = request;
  const fullAtUs = sql<number>`case
    when limits.full_at_us > ${nowUs} and limits.full_at_us <= ${
      nowUs + burstUs + CLOCK_SKEW_US_MAX
    }
    then limits.full_at_us else ${nowUs} end`;
  return await commitWithoutSync(db, async (connection) => {
    const counted = await connection.insertInto("limits")
      .values({ key, full_at_us: nowUs + attemptUs })
      .onConflict((conflict) =>
        conflict.column("key")
          .doUpdateSet({ full_at_us: sql`${fullAtUs} + ${attemptUs}` })
          .where(fullAtUs, "<=", nowUs + burstUs - attemptUs)
      )
      .returning("key")
      .executeTakeFirst();
    if (counted !== undefined) return 0;
    const limit = await connection.selectFrom("limits").where("key", "=", key)
      .select("full_at_us").executeTakeFirst();
    return Math.max(1, Number(limit?.full_at_us ?? 0) + attemptUs - burstUs - nowUs);
  });
}

/**
 * Deletes up to `max` keys whose full burst is allowed again. This changes no limit, since a key
 * without a row also has its full burst.
 */
export async function deleteIdleRateLimits(
  db: Database,
  { nowUs, max }: { readonly nowUs: number; readonly max: number },
): Promise<void> {
  await commitWithoutSync(db, (connection) =>
    connection.deleteFrom("limits")
      .where(
        "key",
        "in",
        (query) =>
          query.selectFrom("limits as full").where("full.full_at_us", "<=", nowUs)
            .orderBy("full.full_at_us").limit(max).select("full.key"),
      )
      // Check again: there may have been another attempt since the selection.
      .where("full_at_us", "<=", nowUs)
      .execute());
}

/** Rounds up, so that the rate never exceeds the limit. */
function toUsPerAttempt(perMinute: number): number {
  return Math.ceil((60 * MICROSECONDS_PER_SECOND) / perMinute);
}

function toSeconds(us: number): number {
  return Math.ceil(us / MICROSECONDS_PER_SECOND);
}

/**
 * Cache of refused keys and the time until which they are refused. A hit needs no database
 * query, so a flood from one key costs one query.
 */
class RefusedKeys {
  /**
   * Time until which each key is refused. The key that was refused longest ago comes first, and is
   * dropped if the cache is full.
   */
  readonly #refusedUntilUs = new Map<string, number>();

  add(key: string, untilUs: number): void {
    this.#refusedUntilUs.delete(key);
    this.#refusedUntilUs.set(key, untilUs);
    if (this.#refusedUntilUs.size <= REFUSED_KEYS_MAX) return;
    const [oldest] = this.#refusedUntilUs.keys();
    this.#refusedUntilUs.delete(oldest);
  }

  delete(key: string): void {
    this.#refusedUntilUs.delete(key);
  }

  getWaitUs(key: string, nowUs: number): number {
    const waitUs = (this.#refusedUntilUs.get(key) ?? nowUs) - nowUs;
    if (waitUs <= 0) this.#refusedUntilUs.delete(key);
    return waitUs;
  }
}

/** Returns the IPv4 address in an IPv4-mapped IPv6 address such as `::ffff:192.0.2.1`. */
function findMappedIpv4(groups: readonly string[]): string | undefined {
  if (groups.slice(0, 6).join(":") !== "0:0:0:0:0:ffff") return undefined;
  return groups.slice(6).flatMap((group) => {
    const bits = parseInt(group, 16);
    return [bits >> 8, bits & 0xff];
  }).join(".");
}
