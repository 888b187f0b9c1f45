import { sha256 } from "@/files/hash_files.ts";
import { isAtLeast, type Role } from "../roles.ts";
import { isOnlyInCohortsOf } from "@/server/classes/cohort_instructors.ts";
import { revokeInvitationsKnownTo } from "@/server/classes/staff_invitations.ts";
import { removeAddedIdentities } from "./added_identities.ts";
import { storePassword } from "./credentials.ts";
import { findLearner, type StoredLearner } from "@/server/learners/learners.ts";
import { deleteSessionsOfLearner } from "./session_queries.ts";
import type { Database, ResetLinkTable } from "@/server/db/schema.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { AuthError, HashedCredentials, SignedInLearner } from "./accounts.ts";

/** Lifetime of a reset link. */
export const RESET_LINK_HOURS = 24;
/** Size of the secret: 192 random bits. A multiple of three bytes needs no base64 padding. */
const SECRET_BYTES = 24;

/** A reset link that has not been used yet, as staff see it. Its secret is shown only once. */
export interface UnusedResetLink {
  readonly authorName: string | null;
  /** ISO 8601, UTC. */
  readonly createdAt: string;
  readonly expiresAt: string;
}

/**
 * Manages reset links for people who can no longer sign in. The site sends no e-mail about
 * passwords, so a staff member creates a link and hands it over.
 */
export interface ResetLinkService {
  /**
   * Returns the secret of a new link, or undefined if there is no such account. An earlier link
   * becomes invalid.
   */
  make(learnerId: string, actorId: string): Promise<string | undefined>;
  find(learnerId: string): Promise<UnusedResetLink | undefined>;
  revoke(learnerId: string, actorId: string): Promise<void>;
  /** Returns the account that a secret belongs to, without using the link up. */
  findAccount(secret: string): Promise<StoredLearner | AuthError>;
  /**
   * Uses a link, which works only once: signs in the holder, and ends the account's sessions and
   * tokens. Without a new password, all ways to sign in stay valid.
   */
  use(secret: string, credentials?: NewCredentials): Promise<SignedInLearner | AuthError>;
}

export interface NewCredentials extends HashedCredentials {
  /** Creation times of the added identities that the holder recognizes. The others are removed. */
  readonly keptIdentities?: readonly string[];
}

/**
 * Returns whether a staff member may create a reset link for an account, or revoke its tokens and
 * shared links. Instructors may only do so for learners: a reset link for an owner's account would
 * make them an owner.
 */
export function canManageAccount(staffRole: Role, accountRole: Role): boolean {
  return staffRole === "owner" ||
    (isAtLeast(staffRole, "instructor") && accountRole === "learner");
}

/**
 * Like `canManageAccount`, for two people. An account shows the grades and messages of all its
 * cohorts, so an instructor must teach them all.
 */
export async function managesAccount(
  db: Database,
  staff: StoredResetLink["author"],
  person: StoredLearner,
): Promise<boolean> {
  if (!canManageAccount(staff.role, person.role)) return false;
  return staff.role === "owner" || await isOnlyInCohortsOf(db, person.id, staff.id);
}

export function createResetLinkService(
  db: Database,
  now: () => number = Date.now,
): ResetLinkService {
  const findValidLink = async (store: Database, secret: string) => {
    const link = await findResetLink(store, await sha256(secret.trim()));
    if (link === undefined || Date.parse(link.expiresAt) <= now()) return undefined;
    // A link ends when its creator loses the permission to create it.
    return await managesAccount(store, link.author, link.learner) ? link : undefined;
  };
  return {
    make: (learnerId, actorId) => createResetLink(db, { learnerId, actorId, nowMs: now() }),

    async find(learnerId) {
      const link = await findResetLinkOfLearner(db, learnerId);
      if (link === undefined || Date.parse(link.expires_at) <= now()) return undefined;
      return { authorName: link.author, createdAt: link.created_at, expiresAt: link.expires_at };
    },

    async revoke(learnerId, actorId) {
      await inTransaction(db, async (transaction) => {
        if (!await deleteResetLink(transaction, learnerId)) return;
        await recordAudit(transaction, { actorId, action: "reset.revoke", subject: learnerId });
      });
    },

    findAccount: async (secret) => (await findValidLink(db, secret))?.learner ?? INVALID_LINK_ERROR,

    async use(secret, credentials) {
      return await inTransaction(db, async (transaction) => {
        const link = await findValidLink(transaction, secret);
        if (link === undefined) return INVALID_LINK_ERROR;
        const { learner: { id, role }, author } = link;
        if (credentials !== undefined) {
          const { keptIdentities = [], ...password } = credentials;
          const changed_at = new Date(now()).toISOString();
          await storePassword(transaction, { ...password, learner_id: id, changed_at });
          await removeAddedIdentities(transaction, id, keptIdentities);
          await transaction.deleteFrom("passkeys").where("learner_id", "=", id).execute();
        }
        await endEarlierAccess(transaction, id);
        const detail = { "made by": author.id, password: credentials ? "new" : "kept" };
        await recordAudit(transaction, { actorId: id, action: "reset.use", subject: id, detail });
        return { id, role };
      });
    },
  };
}

/** Revokes an account's sessions and tokens, and the links that it has created. */
async function endEarlierAccess(transaction: Database, id: string): Promise<void> {
  await deleteSessionsOfLearner(transaction, id);
  await transaction.deleteFrom("tokens").where("learner_id", "=", id).execute();
  await transaction.deleteFrom("reset_links")
    .where((each) => each("learner_id", "=", id).or("author_id", "=", id)).execute();
  await revokeInvitationsKnownTo(transaction, id, id);
}

const INVALID_LINK_ERROR: AuthError = {
  message: "This link is incomplete or no longer valid. Ask for a new one. Each link works once, " +
    `within ${RESET_LINK_HOURS} hours.`,
};

async function createResetLink(
  db: Database,
  { learnerId, actorId, nowMs }: { learnerId: string; actorId: string; nowMs: number },
): Promise<string | undefined> {
  const random = crypto.getRandomValues(new Uint8Array(SECRET_BYTES));
  const secret = random.toBase64({ alphabet: "base64url" });
  const expiresAt = new Date(nowMs + RESET_LINK_HOURS * 3_600_000).toISOString();
  const times = { created_at: new Date(nowMs).toISOString(), expires_at: expiresAt };
  const link = { learner_id: learnerId, hash: await sha256(secret), author_id: actorId, ...times };
  return await inTransaction(db, async (transaction) => {
    const learner = await findLearner(transaction, learnerId);
    if (learner === undefined || learner.account_since === null) return undefined;
    await storeResetLink(transaction, link);
    await recordAudit(transaction, { actorId, action: "reset.make", subject: learnerId });
    return secret;
  });
}

/** Stores a reset link, which replaces the learner's previous one. Deletes expired links. */
async function storeResetLink(db: Database, link: ResetLinkTable): Promise<void> {
  const { learner_id: _, ...rest } = link;
  await db.deleteFrom("reset_links").where("expires_at", "<=", link.created_at).execute();
  await db.insertInto("reset_links")
    .values(link)
    .onConflict((conflict) => conflict.column("learner_id").doUpdateSet(rest))
    .execute();
}

interface StoredResetLink {
  readonly learner: StoredLearner;
  readonly author: { readonly id: string; readonly role: Role };
  readonly expiresAt: string;
}

/**
 * Finds the account and creator of a reset link by its hash. Undefined if the creator's account no
 * longer exists.
 */
async function findResetLink(
  db: Database,
  hash: string,
): Promise<StoredResetLink | undefined> {
  const row = await db.selectFrom("reset_links")
    .innerJoin("learners", "learners.id", "reset_links.learner_id")
    .innerJoin("learners as author", "author.id", "reset_links.author_id")
    .where("reset_links.hash", "=", hash)
    .select(["learners.id", "learners.name", "learners.role", "learners.account_since"])
    .select("author.id as authorId")
    .select((each) => each.fn.coalesce("author.site_role", "author.role").as("authorRole"))
    .select("reset_links.expires_at as expiresAt")
    .executeTakeFirst();
  if (row === undefined) return undefined;
  const { authorId, authorRole, expiresAt, ...learner } = row;
  return { learner, author: { id: authorId, role: authorRole }, expiresAt };
}

/** Returns a learner's reset link, with its creator's name. */
async function findResetLinkOfLearner(
  db: Database,
  learnerId: string,
): Promise<ResetLinkTable & { author: string | null } | undefined> {
  return await db.selectFrom("reset_links")
    .leftJoin("learners", "learners.id", "reset_links.author_id")
    .where("reset_links.learner_id", "=", learnerId)
    .selectAll("reset_links")
    .select("learners.name as author")
    .executeTakeFirst();
}

/** Deletes a learner's reset link. Returns whether there was one. */
async function deleteResetLink(db: Database, learnerId: string): Promise<boolean> {
  const { numDeletedRows } = await db.deleteFrom("reset_links")
    .where("learner_id", "=", learnerId)
    .executeTakeFirst();
  return numDeletedRows > 0n;
}
