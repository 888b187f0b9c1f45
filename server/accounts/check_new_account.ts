/** Decides whether a visitor may create an account, so that one student has one. */
import { sql } from "kysely";
import {
  findCohortByCode,
  findJoinRefusal,
  WRONG_CODE_MESSAGE,
} from "@/server/classes/roster/members.ts";
import type { Database } from "@/server/db/schema.ts";
import type { AuthError } from "./accounts.ts";
import { listAccountsByEmail, mayUseAddress } from "./credentials.ts";

export interface NewAccount {
  readonly id: string;
  /** In lower case. */
  readonly email: string;
  /** Join code or personal code; empty if there is none. */
  readonly code: string;
  /** True if the visitor has said that the account with their address is somebody else's. */
  readonly disownsKnownAccount?: boolean;
}

export const KNOWN_ADDRESS_MESSAGE =
  "This e-mail address already has an account. Sign in to it, so that all your work stays together.";

/** Returns why the account cannot be created, if so. */
export async function checkNewAccount(
  db: Database,
  { id, email, code, disownsKnownAccount = false }: NewAccount,
): Promise<AuthError | undefined> {
  const cohort = code === "" ? undefined : await findCohortByCode(db, code);
  if (code !== "") {
    const message = cohort ? await findJoinRefusal(db, cohort, id) : WRONG_CODE_MESSAGE;
    if (message !== undefined) return { message, field: "code" };
  }
  const isKnown = (await listAccountsByEmail(db, email)).length > 0 ||
    (cohort !== undefined && await isKnownInCohort(db, cohort.id, email));
  if (!isKnown) return undefined;
  const mayDisown = cohort !== undefined && await mayUseAddress(db, email, [cohort.id]);
  if (mayDisown && disownsKnownAccount) return undefined;
  return { message: KNOWN_ADDRESS_MESSAGE, field: "email", knownAddress: { mayDisown } };
}

/** Finds the accounts without a password too: by their entry, or by the address that they gave. */
async function isKnownInCohort(db: Database, cohortId: string, email: string): Promise<boolean> {
  const selectFrom = (table: "roster" | "memberships" | "removals") =>
    db.selectFrom(table).where("cohort_id", "=", cohortId).where("learner_id", "is not", null)
      .where(sql`lower(email)`, "=", email).select("cohort_id");
  const accounts = selectFrom("roster").unionAll(selectFrom("memberships"))
    .unionAll(selectFrom("removals"));
  return await accounts.executeTakeFirst() !== undefined;
}
