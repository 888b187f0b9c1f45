import { claimRosterEntriesByEmail } from "@/server/classes/roster/members.ts";
import type { Database, IdentityTable, PasswordTable } from "@/server/db/schema.ts";
import type { StoredLearner } from "@/server/learners/learners.ts";

const ACCOUNT_COLUMNS = [
  "learners.id",
  "learners.name",
  "learners.role",
  "learners.account_since",
] as const;

/** Finds an account and its password hash by e-mail address. */
export async function findAccountByEmail(
  db: Database,
  email: string,
): Promise<StoredLearner & Pick<PasswordTable, "hash"> | undefined> {
  return await db.selectFrom("passwords")
    .innerJoin("learners", "learners.id", "passwords.learner_id")
    .where("passwords.email", "=", email)
    .select([...ACCOUNT_COLUMNS, "passwords.hash"])
    .executeTakeFirst();
}

export async function findPasswordOfLearner(
  db: Database,
  learnerId: string,
): Promise<PasswordTable | undefined> {
  return await db.selectFrom("passwords").where("learner_id", "=", learnerId).selectAll()
    .executeTakeFirst();
}

/**
 * Sets a learner's e-mail address and password. The learner then claims roster entries with that
 * address.
 *
 * @returns false if the address belongs to another account.
 */
export async function setPassword(db: Database, password: PasswordTable): Promise<boolean> {
  const { learner_id, ...rest } = password;
  const otherAccount = await db.selectFrom("passwords")
    .where("email", "=", rest.email)
    .where("learner_id", "<>", learner_id)
    .select("learner_id")
    .executeTakeFirst();
  if (otherAccount !== undefined) return false;
  await db.insertInto("passwords")
    .values(password)
    .onConflict((conflict) => conflict.column("learner_id").doUpdateSet(rest))
    .execute();
  await claimRosterEntriesByEmail(db, learner_id, rest.email);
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
