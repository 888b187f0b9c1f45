import { sql } from "kysely";
import type { Database, IdentityTable, PasswordTable } from "@/server/db/schema.ts";
import type { StoredLearner } from "@/server/learners/learners.ts";

const ACCOUNT_COLUMNS = [
  "learners.id",
  "learners.name",
  "learners.role",
  "learners.account_since",
] as const;

/** Each account that shares an address costs a password check at every sign-in. */
export const ACCOUNTS_PER_ADDRESS_MAX = 5;

/** Lists the accounts that sign in with an address, with the newest password first. */
export async function listAccountsByEmail(
  db: Database,
  email: string,
): Promise<(StoredLearner & Pick<PasswordTable, "hash">)[]> {
  return await db.selectFrom("passwords")
    .innerJoin("learners", "learners.id", "passwords.learner_id")
    .where("passwords.email", "=", email)
    .orderBy("passwords.changed_at", "desc")
    .select([...ACCOUNT_COLUMNS, "passwords.hash"])
    .execute();
}

export async function findPasswordOfLearner(
  db: Database,
  learnerId: string,
): Promise<PasswordTable | undefined> {
  return await db.selectFrom("passwords").where("learner_id", "=", learnerId).selectAll()
    .executeTakeFirst();
}

/**
 * Returns whether a student of these cohorts may sign in with an address. Addresses are not
 * verified, so somebody else may have typed theirs first. That must not lock them out: accounts can
 * share an address that is on the roster, and the password tells them apart.
 */
export async function mayUseAddress(
  db: Database,
  email: string,
  cohortIds: readonly string[],
): Promise<boolean> {
  const accounts = await listAccountsByEmail(db, email);
  if (accounts.length === 0) return true;
  if (accounts.length >= ACCOUNTS_PER_ADDRESS_MAX || cohortIds.length === 0) return false;
  const entry = await db.selectFrom("roster").where("cohort_id", "in", cohortIds)
    .where(sql`lower(email)`, "=", email).select("id").executeTakeFirst();
  return entry !== undefined;
}

/**
 * Sets a learner's e-mail address and password.
 *
 * @returns false if the address is taken: see `mayUseAddress`.
 */
export async function setPassword(db: Database, password: PasswordTable): Promise<boolean> {
  const { learner_id, ...rest } = password;
  const cohorts = await db.selectFrom("memberships").where("learner_id", "=", learner_id)
    .select("cohort_id").execute();
  const isAllowed = (await findPasswordOfLearner(db, learner_id))?.email === rest.email ||
    await mayUseAddress(db, rest.email, cohorts.map(({ cohort_id }) => cohort_id));
  if (!isAllowed) return false;
  await db.insertInto("passwords")
    .values(password)
    .onConflict((conflict) => conflict.column("learner_id").doUpdateSet(rest))
    .execute();
  // An open reset link would let its holder replace the new password.
  await db.deleteFrom("reset_links").where("learner_id", "=", learner_id).execute();
  return true;
}

/** Replaces a password hash by a newer hash of the same password. */
export async function replacePasswordHash(
  db: Database,
  learnerId: string,
  hash: string,
): Promise<void> {
  await db.updateTable("passwords").set({ hash }).where("learner_id", "=", learnerId).execute();
}

/** Finds an account by its identity at an OpenID Connect provider. */
export async function findAccountByIdentity(
  db: Database,
  issuer: string,
  subject: string,
): Promise<StoredLearner | undefined> {
  return await db.selectFrom("identities")
    .innerJoin("learners", "learners.id", "identities.learner_id")
    .where("issuer", "=", issuer)
    .where("subject", "=", subject)
    .select(ACCOUNT_COLUMNS)
    .executeTakeFirst();
}

export async function insertIdentity(db: Database, identity: IdentityTable): Promise<void> {
  await db.insertInto("identities").values(identity).execute();
}

export async function countIdentities(db: Database, learnerId: string): Promise<number> {
  const { count } = await db.selectFrom("identities").where("learner_id", "=", learnerId)
    .select((each) => each.fn.countAll().as("count")).executeTakeFirstOrThrow();
  return Number(count);
}
