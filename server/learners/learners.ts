import type { Database } from "@/server/db/schema.ts";
import type { Role } from "../roles.ts";

/** Stores a new learner. Call it on the first request that changes something. */
export async function insertLearnerIfMissing(
  db: Database,
  learner: { readonly id: string; readonly name: string; readonly createdAt: string },
): Promise<void> {
  const { id, name, createdAt } = learner;
  await db.insertInto("learners")
    .values({ id, name, created_at: createdAt })
    .onConflict((conflict) => conflict.column("id").doNothing())
    .execute();
}

export interface StoredLearner {
  readonly id: string;
  readonly name: string;
  readonly role: Role;
  /** Time of the sign-up; null for an anonymous learner. */
  readonly account_since: string | null;
}

export async function findLearner(db: Database, id: string): Promise<StoredLearner | undefined> {
  return await db.selectFrom("learners")
    .where("id", "=", id)
    .select(["id", "name", "role", "account_since"])
    .executeTakeFirst();
}

/**
 * Gives a learner an account. An existing account keeps its date. Tokens of an anonymous learner
 * are deleted, since another person who used the browser may have created them.
 */
export async function promoteToAccount(
  db: Database,
  id: string,
  change: { readonly since: string; readonly name?: string; readonly role?: Role },
): Promise<void> {
  const { since, ...rest } = change;
  const anonymousLearner = db.selectFrom("learners").where("id", "=", id).where(
    "account_since",
    "is",
    null,
  );
  await db.deleteFrom("tokens").where("learner_id", "in", anonymousLearner.select("id")).execute();
  await db.updateTable("learners")
    .set((each) => ({ ...rest, account_since: each.fn.coalesce("account_since", each.val(since)) }))
    .where("id", "=", id)
    .execute();
}

export async function renameLearner(db: Database, id: string, name: string): Promise<void> {
  await db.updateTable("learners").set({ name }).where("id", "=", id).execute();
}
