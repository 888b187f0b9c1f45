import type { Insertable, Selectable } from "kysely";
import type { RateLimiter } from "@/server/http/rate_limiter.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import type { Database, ShareTable } from "@/server/db/schema.ts";
import { recordAudit, type StaffRevocation } from "@/server/audit/audit.ts";
import { formatRetryDelay } from "@/lib/format_retry_delay.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";

/** Maximum length of a shared counterexample. Longer runs are unreadable. */
export const SHARE_LENGTH_MAX = 256 * 1024;
const SHARES_PER_LEARNER_MAX = 200;
/** Maximum total size of what a learner shares. A run or program takes a few kilobytes. */
const SHARED_LENGTH_PER_LEARNER_MAX = 4 * 1024 * 1024;
/** Rate limit for sharing, which nobody reaches by hand. */
const SHARING_RATE = { name: "links", burst: 20, perMinute: 10 };

export type NewShare = Omit<Insertable<ShareTable>, "id" | "learner_id" | "created_at">;
export type StoredShare = Selectable<ShareTable>;

/** Stores counterexamples, programs and learners' results under short links. */
export interface ShareService {
  /**
   * Counts a request against the learner's rate limit.
   *
   * @throws RequestError if there are too many.
   */
  countRequest(learnerId: string): Promise<void>;
  /**
   * Stores a counterexample or program, and returns the id of its link. Storing the same one again
   * returns the same id.
   *
   * @throws RequestError
   */
  add(
    learner: { readonly id: string; readonly name: string },
    share: NewShare,
  ): Promise<{ id: string }>;
  /**
   * Like `add`, but replaces the content of the learner's links with the same hash.
   *
   * @throws RequestError
   */
  put(learner: { readonly id: string; readonly name: string }, share: NewShare): Promise<void>;
  find(id: string): Promise<StoredShare | undefined>;
  /** Lists a learner's shared links, newest first. */
  list(learnerId: string): Promise<readonly ListedShare[]>;
  /** Revokes a shared link. If staff revoke it, they give a reason. */
  remove(learnerId: string, id: string, by?: StaffRevocation): Promise<void>;
}

export function createShareService(
  db: Database,
  limits: RateLimiter,
  now: () => number = Date.now,
): ShareService {
  return {
    async countRequest(learnerId) {
      const retryAfterSeconds = await limits.take(SHARING_RATE, learnerId);
      if (retryAfterSeconds > 0) {
        throw new RequestError(
          429,
          "too-many",
          describeSharingLimit(retryAfterSeconds),
          retryAfterSeconds,
        );
      }
    },
    async add({ id: learnerId, name }, share) {
      if (share.content.length > SHARE_LENGTH_MAX) {
        throw new RequestError(413, "too-large", "This run is too long for a short link.");
      }
      const created_at = new Date(now()).toISOString();
      await insertLearnerIfMissing(db, { id: learnerId, name, createdAt: created_at });
      const row = { id: newShareId(), learner_id: learnerId, created_at, ...share };
      const id = await addShare(db, row, {
        countMax: SHARES_PER_LEARNER_MAX,
        lengthMax: SHARED_LENGTH_PER_LEARNER_MAX,
      });
      if (id === undefined) throw new RequestError(409, "too-many-links", SHARES_FULL_MESSAGE);
      return { id };
    },
    async put(learner, share) {
      await this.add(learner, share);
      await db.updateTable("shares").set({ content: share.content })
        .where("learner_id", "=", learner.id)
        .where("hash", "=", share.hash)
        .execute();
    },
    find: (id) => findShare(db, id),
    list: (learnerId) => listShares(db, learnerId),
    remove: (learnerId, id, by) => removeShare(db, learnerId, id, by),
  };
}

/**
 * Stores a shared link, unless the learner already has `countMax` links, or would exceed
 * `lengthMax` characters in total. Sharing the same content again returns the existing link.
 *
 * @returns the id of the link, or undefined if a limit is exceeded.
 */
export async function addShare(
  db: Database,
  share: Insertable<ShareTable>,
  { countMax, lengthMax }: { readonly countMax: number; readonly lengthMax: number },
): Promise<string | undefined> {
  return await inTransaction(db, async (transaction) => {
    const ownShares = transaction.selectFrom("shares").where("learner_id", "=", share.learner_id);
    const existingShare = await ownShares.where("hash", "=", share.hash).select("id")
      .executeTakeFirst();
    if (existingShare !== undefined) return existingShare.id;
    const { count, length } = await ownShares
      .select((each) => [
        each.fn.countAll().as("count"),
        each.fn.sum(each.fn<number>("length", ["content"])).as("length"),
      ])
      .executeTakeFirstOrThrow();
    const isFull = Number(count) >= countMax ||
      Number(length ?? 0) + share.content.length > lengthMax;
    if (isFull) return undefined;
    await transaction.insertInto("shares").values(share).execute();
    return share.id;
  });
}

export async function findShare(db: Database, id: string): Promise<StoredShare | undefined> {
  return await db.selectFrom("shares").where("id", "=", id).selectAll().executeTakeFirst();
}

export type ListedShare = Pick<ShareTable, "id" | "kind" | "slug" | "promise" | "created_at">;

/** Lists a learner's shared links, newest first. */
export async function listShares(db: Database, learnerId: string): Promise<ListedShare[]> {
  return await db.selectFrom("shares")
    .where("learner_id", "=", learnerId)
    .orderBy("created_at", "desc")
    .orderBy("id")
    .select(["id", "kind", "slug", "promise", "created_at"])
    .execute();
}

/** Says what a link leads to, such as "Run of gcounter". */
export function describeShare({ kind, slug }: ListedShare): string {
  return {
    run: `Run of ${slug}`,
    program: `Program of ${slug}`,
    core: "Results in the core",
  }[kind];
}

/**
 * Deletes a learner's shared link. Links of other learners to the same thing are kept. Recorded in
 * the audit log if a staff member does it.
 */
export async function removeShare(
  db: Database,
  learnerId: string,
  id: string,
  by?: StaffRevocation,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    const removedShare = await transaction.deleteFrom("shares")
      .where("learner_id", "=", learnerId)
      .where("id", "=", id)
      .returning("slug")
      .executeTakeFirst();
    if (removedShare === undefined || by === undefined) return;
    const entry = { actorId: by.actorId, action: "share.revoke", subject: learnerId } as const;
    const detail = { exercise: removedShare.slug, link: `/t/${id}`, reason: by.reason };
    await recordAudit(transaction, { ...entry, detail });
  });
}

const SHARES_FULL_MESSAGE = `You can have at most ${SHARES_PER_LEARNER_MAX} shared links with ` +
  `${SHARED_LENGTH_PER_LEARNER_MAX >> 20} MiB. Revoke one at /account/links.`;

function describeSharingLimit(seconds: number): string {
  return `Too many new links. Try again ${formatRetryDelay(seconds)}.`;
}

/** Returns 64 random bits: short, but impossible to guess. */
function newShareId(): string {
  const random = crypto.getRandomValues(new Uint8Array(8));
  return random.toBase64({ alphabet: "base64url", omitPadding: true });
}
