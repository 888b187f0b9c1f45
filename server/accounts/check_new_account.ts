/** Decides whether a visitor may create an account, so that one student has one. */
import { sql } from "kysely";
import {
  findCohortByCode,
  findJoinRefusal,
  WRONG_CODE_MESSAGE,
} from "@/server/classes/roster/members.ts";
import type { Database } from "@/server/db/schema.ts";
import type { AuthError } from "./accounts.ts";
import { listAccountsByEmail } from "./credentials.ts";

export interface NewAccount {
  readonly id: string;
  /** In lower case. */
  readonly email: string;
  /** Join code or personal code; empty if there is none. */
  readonly code: string;
  /** True if the visitor has said that the account with their address is somebody else's. */
  readonly disownsKnownAccount?: boolean;
}

const KNOWN_ADDRESS_MESSAGE =
  "This e-mail address already has an account. Sign in to it, so that all your work stays together.";

/** Each account that shares an address costs a password check at every sign-in. */
export const ACCOUNTS_PER_ADDRESS_MAX = 5;

/**
 * Returns why the account cannot be created, if so. Addresses are not verified, so a classmate may
 * have typed the visitor's first. That must not lock them out: an address of the roster or of a
 * member can have several accounts, which their passwords tell apart.
 */
export async function checkNewAccount(
  db: Database,
  { id, email, code, disownsKnownAccount = false }: NewAccount,
): Promise<AuthError | undefined> {
  const cohort = code === "" ? undefined : await findCohortByCode(db, code);
  if (code !== "") {
    const message = cohort ? await findJoinRefusal(db, cohort, id) : WRONG_CODE_MESSAGE;
    if (message !== undefined) return { message, field: "code" };
  }
  const { length: accountCount } = await listAccountsByEmail(db, email);
  const uses = cohort === undefined ? [] : await listUsesInCohort(db, cohort.id, email);
  if (accountCount === 0 && uses.every(({ learner_id }) => learner_id === null)) return undefined;
  const hasOwnLink = cohort?.entry?.email?.toLowerCase() === email;
  const mayDisown = hasOwnLink ||
    (accountCount < ACCOUNTS_PER_ADDRESS_MAX && uses.some(({ source }) => source !== "removals"));
  if (mayDisown && disownsKnownAccount) return undefined;
  return { message: KNOWN_ADDRESS_MESSAGE, field: "email", knownAddress: { mayDisown } };
}

/** Lists the rows of a cohort that have an address. They include accounts without a password. */
function listUsesInCohort(db: Database, cohortId: string, email: string) {
  const selectFrom = (table: "roster" | "memberships" | "removals") =>
    db.selectFrom(table).where("cohort_id", "=", cohortId).where(sql`lower(email)`, "=", email)
      .select(["learner_id", sql.lit(table).as("source")]);
  return selectFrom("roster").unionAll(selectFrom("memberships")).unionAll(selectFrom("removals"))
    .execute();
}
