import type { Database, IdentityTable, PasswordTable } from "@/server/db/schema.ts";
import type { StoredLearner } from "@/server/learners/learners.ts";

const ACCOUNT_COLUMNS = [
  "learners.id",
  "learners.name",
  "learners.role",
  "learners.account_since",
] as const;

/** Lists the accounts that sign in with an address, with the oldest password first. */
export async function listAccountsByEmail(
  db: Database,
  email: string,
): Promise<(StoredLearner & Pick<PasswordTable, "hash">)[]> {
  return await db.selectFrom("passwords")
    .innerJoin("learners", "learners.id", "passwords.learner_id")
    .where("passwords.email", "=", email)
    .orderBy("passwords.changed_at")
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

export async function storePassword(db: Database, password: PasswordTable): Promise<void> {
  const { learner_id, ...rest } = password;
  await db.insertInto("passwords")
    .values(password)
    .onConflict((conflict) => conflict.column("learner_id").doUpdateSet(rest))
    .execute();
  // An open reset link would let its holder replace the new password.
  await db.deleteFrom("reset_links").where("learner_id", "=", learner_id).execute();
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
