import type { Database } from "@/server/db/schema.ts";
import { findStorageFault } from "@/server/db/storage_fault.ts";
import {
  type RateLimit,
  type RateLimiter,
  rateLimitKeyOfAddress,
} from "@/server/http/rate_limiter.ts";
import { LEARNER_COOKIE_SECONDS } from "./sessions.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { deleteLearnerRows } from "./learner_record.ts";

/**
 * Rate limit for new anonymous learners per network. High enough for a large class behind one
 * address that starts at the same time.
 */
const LEARNER_CREATION_LIMIT: RateLimit = { burst: 2_500, perMinute: 60 };
/** Limit for all networks together, since a client may be able to make up its address. */
const SITE_LIMIT = { name: "all new anonymous learners", burst: 25_000, perMinute: 600 };

/** Number of new anonymous learners after which expired ones are deleted. */
const LEARNERS_PER_CLEANUP = 20;

/** Limits how many anonymous learners can be created from one address. */
export interface AnonymousLearnerLimiter {
  /**
   * Counts a new learner.
   *
   * @returns 0 if allowed, otherwise the number of seconds to wait.
   */
  take(ipAddress: string): Promise<number>;
}

export function createAnonymousLearnerLimiter(
  { db, limits, now = Date.now, rate = LEARNER_CREATION_LIMIT }: {
    readonly db: Database;
    readonly limits: Pick<RateLimiter, "take">;
    readonly now?: () => number;
    readonly rate?: RateLimit;
  },
): AnonymousLearnerLimiter {
  let createdCount = 0;
  const countNewLearner = async (ipAddress: string) => {
    const limit = { name: "new anonymous learners", ...rate };
    const waitSeconds = await limits.take(limit, rateLimitKeyOfAddress(ipAddress)) ||
      await limits.take(SITE_LIMIT, "");
    if (waitSeconds > 0) return waitSeconds;
    if (createdCount++ % LEARNERS_PER_CLEANUP === 0) {
      const createdBefore = new Date(now() - LEARNER_COOKIE_SECONDS * 1000).toISOString();
      await deleteExpiredVisitors(db, { before: createdBefore, max: 2 * LEARNERS_PER_CLEANUP });
    }
    return 0;
  };
  return {
    take: (ipAddress) =>
      countNewLearner(ipAddress).catch((error) => {
        // Ignore a full disk here, since the request itself will fail with a clearer message.
        if (findStorageFault(error) === undefined) throw error;
        return 0;
      }),
  };
}

/**
 * Tables whose rows protect an anonymous learner from being deleted: members of a cohort and owners
 * of a token may come back.
 */
const TABLES_THAT_KEEP_LEARNERS = [
  "memberships",
  "roster",
  "overrides",
  "tokens",
  "sessions",
] as const;

/**
 * Deletes up to `max` anonymous learners who were created before a given time, with all their data.
 * Only a cookie identified them, and it has expired.
 */
async function deleteExpiredVisitors(
  db: Database,
  { before, max }: { readonly before: string; readonly max: number },
): Promise<void> {
  let query = db.selectFrom("learners")
    .where("account_since", "is", null)
    .where("role", "=", "learner")
    .where("created_at", "<", before);
  for (const table of TABLES_THAT_KEEP_LEARNERS) {
    query = query.where(
      "id",
      "not in",
      db.selectFrom(table).where("learner_id", "is not", null).select("learner_id"),
    );
  }
  const visitors = await query.orderBy("created_at").limit(max).select("id").execute();
  for (const { id } of visitors) {
    await inTransaction(db, (transaction) => deleteLearnerRows(transaction, id));
  }
}
