import type { Database } from "@/server/db/schema.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { revokeInvitationsKnownTo } from "@/server/classes/staff_invitations.ts";
import { isAmong } from "@/server/db/is_among.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { StoredLearner } from "@/server/learners/learners.ts";
import { isAtLeast, type Role, ROLES } from "../roles.ts";
import { deleteSessionsOfLearner } from "./session_queries.ts";
import { sortByName } from "@/server/people/compare_names.ts";
import { findPeople } from "@/server/people/find_people.ts";
import { rosterName } from "@/server/people/roster_names.ts";

/** An account, as owners see it. */
export interface Account {
  readonly id: string;
  readonly name: string;
  readonly role: Role;
  /** Role outside the person's own cohorts, if it is lower than `role`. */
  readonly site_role: Role | null;
  readonly email: string | null;
  readonly account_since: string | null;
  /** True if another account signs in with the same address. */
  readonly sharesAddress: boolean;
}

/** Lists the accounts that match a search or an id, by role and then by name. Owners come first. */
export async function listAccounts(
  db: Database,
  { text, limit }: { readonly text: string; readonly limit: number },
): Promise<Account[]> {
  const ids = text.trim() === ""
    ? undefined
    : [text.trim(), ...await findPeople(db, text, undefined, { bySignInAddress: true })];
  const accounts = await db.selectFrom("learners")
    .leftJoin("passwords", "passwords.learner_id", "learners.id")
    .where("learners.account_since", "is not", null)
    .$if(ids !== undefined, (query) => query.where(isAmong(db, "learners.id", ids!)))
    .orderBy("learners.id")
    .select(["learners.id", rosterName(undefined).as("name"), "learners.role"])
    .select(["learners.site_role", "learners.account_since", "passwords.email"])
    .execute();
  const shared = await db.selectFrom("passwords").groupBy("email")
    .having(({ fn }) => fn.countAll(), ">", 1).select("email").execute();
  const sharedAddresses = new Set<string | null>(shared.map(({ email }) => email));
  return sortByName(accounts)
    .sort((one, other) => ROLES.indexOf(other.role) - ROLES.indexOf(one.role))
    .slice(0, limit)
    .map((account) => ({ ...account, sharesAddress: sharedAddresses.has(account.email) }));
}

/** Reason why a role was not changed. "no sign-in method": the person could not sign in again. */
export type RoleRefusal = "no sign-in method" | "last owner" | "unknown";

/**
 * Changes a role and ends the person's sessions: the new role starts at the next sign-in. People
 * who cannot sign in again keep their role, so there is always an owner.
 */
export async function changeRole(
  db: Database,
  { learnerId, role, actorId }: {
    readonly learnerId: string;
    readonly role: Role;
    readonly actorId: string;
  },
): Promise<RoleRefusal | undefined> {
  return await inTransaction(db, async (transaction) => {
    const account = await transaction.selectFrom("learners").where("id", "=", learnerId)
      .select(["role", "site_role", "account_since"]).executeTakeFirst();
    if (account === undefined || account.account_since === null) return "unknown";
    if (account.role === role && account.site_role === null) return undefined;
    if (account.role === "owner" && await countOwners(transaction) === 1) return "last owner";
    if (role !== "learner" && !await canSignIn(transaction, learnerId)) return "no sign-in method";
    await transaction.updateTable("learners").set({ role, site_role: null })
      .where("id", "=", learnerId).execute();
    if (role === "learner") {
      await transaction.deleteFrom("cohort_assistants").where("learner_id", "=", learnerId)
        .execute();
    }
    if (!isAtLeast(role, "instructor")) {
      await revokeInvitationsKnownTo(transaction, learnerId, actorId);
    }
    await endAccessOfOldRole(transaction, learnerId);
    const detail = { from: account.role, to: role };
    await recordAudit(transaction, { actorId, action: "role.change", subject: learnerId, detail });
    return undefined;
  });
}

/**
 * Gives a person at least this role in their own cohorts, as part of a transaction. Their role on
 * the whole site stays the same. A new role ends their sessions, like `changeRole`.
 */
export async function raiseCohortRole(
  transaction: Database,
  learnerId: string,
  role: Role,
  reason: string,
): Promise<Role> {
  const account = await transaction.selectFrom("learners").where("id", "=", learnerId)
    .select(["role", "site_role"]).executeTakeFirstOrThrow();
  if (isAtLeast(account.role, role)) return account.role;
  await transaction.updateTable("learners")
    .set({ role, site_role: account.site_role ?? account.role })
    .where("id", "=", learnerId).execute();
  // The person may have been an instructor of cohorts before. The new role must not give them
  // access to those again.
  await transaction.deleteFrom("cohort_instructors").where("learner_id", "=", learnerId).execute();
  await endAccessOfOldRole(transaction, learnerId);
  const detail = { from: account.role, to: role, reason };
  const entry = { actorId: learnerId, action: "role.change", subject: learnerId, detail } as const;
  await recordAudit(transaction, entry);
  return role;
}

/**
 * Lowers a person's role to the highest one that they still have in a cohort, as part of a
 * transaction. Their role on the whole site stays the same.
 */
export async function lowerCohortRole(transaction: Database, learnerId: string): Promise<void> {
  const { site_role: siteRole } = await transaction.selectFrom("learners")
    .where("id", "=", learnerId).select("site_role").executeTakeFirstOrThrow();
  if (siteRole === null) return;
  const isListedIn = async (table: "cohort_instructors" | "cohort_assistants") =>
    await transaction.selectFrom(table).where("learner_id", "=", learnerId).select("cohort_id")
      .innerJoin("cohorts", "cohorts.id", "cohort_id").where("is_sample", "=", 0)
      .executeTakeFirst() !== undefined;
  const cohortRole = await isListedIn("cohort_instructors")
    ? "instructor"
    : await isListedIn("cohort_assistants")
    ? "assistant"
    : "learner";
  const roles = isAtLeast(siteRole, cohortRole)
    ? { role: siteRole, site_role: null }
    : { role: cohortRole } as const;
  await transaction.updateTable("learners").set(roles).where("id", "=", learnerId).execute();
}

/** Ends the sessions and the reset link of an account, so that their holders do not get its new role. */
async function endAccessOfOldRole(transaction: Database, learnerId: string): Promise<void> {
  await deleteSessionsOfLearner(transaction, learnerId);
  await transaction.deleteFrom("reset_links").where("learner_id", "=", learnerId).execute();
}

async function countOwners(db: Database): Promise<number> {
  const { count } = await db.selectFrom("learners").where("role", "=", "owner")
    .select((each) => each.fn.countAll().as("count")).executeTakeFirstOrThrow();
  return Number(count);
}

/**
 * Finds an owner with no password, passkey or linked identity. Only the instructor's token can open
 * this account in another browser. If there are several, returns the first one.
 */
export async function findOwnerWithoutCredentials(
  db: Database,
): Promise<StoredLearner | undefined> {
  return await selectOwners(db).where("id", "not in", selectIdsWithCredentials(db))
    .orderBy("account_since")
    .orderBy("id")
    .executeTakeFirst();
}

/** Returns whether any owner has a password, a passkey or a linked identity. */
export async function canAnyOwnerSignIn(db: Database): Promise<boolean> {
  const owner = await selectOwners(db).where("id", "in", selectIdsWithCredentials(db))
    .executeTakeFirst();
  return owner !== undefined;
}

function selectOwners(db: Database) {
  return db.selectFrom("learners").where("role", "=", "owner")
    .where("account_since", "is not", null)
    .select(["id", "name", "role", "account_since"]);
}

function selectIdsWithCredentials(db: Database) {
  return db.selectFrom("passwords").select("learner_id")
    .unionAll(db.selectFrom("passkeys").select("learner_id"))
    .unionAll(db.selectFrom("identities").select("learner_id"));
}

/** Returns whether the learner has a password, a passkey or a linked identity. */
export async function canSignIn(db: Database, learnerId: string): Promise<boolean> {
  for (const table of ["passwords", "passkeys", "identities"] as const) {
    const credential = await db.selectFrom(table).where("learner_id", "=", learnerId)
      .select("learner_id").limit(1).executeTakeFirst();
    if (credential !== undefined) return true;
  }
  return false;
}

export function findAccountRole(
  db: Database,
  id: string,
): Promise<Pick<Account, "name" | "role" | "site_role"> | undefined> {
  return db.selectFrom("learners").where("id", "=", id).select(["name", "role", "site_role"])
    .executeTakeFirst();
}
