import { sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";
import { listSessions } from "../session_queries.ts";

/**
 * Purpose of the cookie of a learner who wanted to connect accounts, and was sent to sign in at the
 * platform first.
 */
export const CONNECTION_WISH_PURPOSE = "connect-wish";

/**
 * Returns whether somebody who arrives from a platform probably has a second account to connect: the
 * browser was signed in to it, or they are new and their class has a likely one.
 *
 * @param previousId the browser's learner until now.
 */
export async function shouldOfferConnection(
  db: Database,
  learnerId: string,
  previousId: string | undefined,
): Promise<boolean> {
  const previousAccount = previousId && await selectConnectableAccounts(db)
    .where("learners.id", "=", previousId).executeTakeFirst();
  if (previousAccount) return true;
  const isNew = (await listSessions(db, learnerId)).length === 0;
  return isNew && await hasLikelySecondAccount(db, learnerId);
}

/** Returns whether a classmate with a password has the name or address of a learner's roster entry. */
export async function hasLikelySecondAccount(db: Database, learnerId: string): Promise<boolean> {
  const classmate = await selectConnectableAccounts(db)
    .innerJoin("memberships", "memberships.learner_id", "learners.id")
    .innerJoin("roster", "roster.cohort_id", "memberships.cohort_id")
    .where("roster.learner_id", "=", learnerId)
    .where((each) =>
      each.or([
        each(sql`lower(roster.email)`, "in", sql`(passwords.email, memberships.email)`),
        each("roster.name", "=", each.ref("learners.name")),
      ])
    )
    .limit(1)
    .executeTakeFirst();
  return classmate !== undefined;
}

/** Selects the learners who have a password, and do not come from a platform. */
function selectConnectableAccounts(db: Database) {
  return db.selectFrom("learners")
    .innerJoin("passwords", "passwords.learner_id", "learners.id")
    .where("learners.role", "=", "learner")
    .where(({ not, exists, selectFrom }) =>
      not(exists(
        selectFrom("identities").whereRef("identities.learner_id", "=", "learners.id")
          .where("issuer", "like", "lti:%").select("issuer"),
      ))
    )
    .select("learners.id");
}
