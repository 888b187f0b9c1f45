import type { Database } from "@/server/db/schema.ts";
import { isInScope, type RosterScope } from "./roster_names.ts";
import { createPersonMatcher } from "./search_text.ts";
import { isRealLearner } from "./made_up_learners.ts";

/**
 * Returns the ids of the learners who match a search by their own name, by the address that they
 * joined with, or by the name, address or student number on a roster. It looks only at members of
 * the cohorts in the scope; without a scope, at every real learner.
 *
 * @param options `bySignInAddress`: also match the address of an account's password.
 * `includesOthers`: also match the own names of people outside the scope.
 */
export async function findPeople(
  db: Database,
  search: string,
  scope: RosterScope,
  { bySignInAddress = false, includesOthers = false } = {},
): Promise<string[]> {
  const members = db.selectFrom("memberships").where(isInScope("cohort_id", scope));
  const rows = await Promise.all([
    db.selectFrom("learners")
      .$if(scope === undefined, (query) => query.where(isRealLearner("id")))
      .$if(
        scope !== undefined && !includesOthers,
        (query) => query.where("id", "in", members.select("learner_id")),
      )
      .select(["id", "name"]).execute(),
    members.where("email", "is not", null).select(["learner_id as id", "email"]).execute(),
    db.selectFrom("roster").where(isInScope("cohort_id", scope))
      .select(["learner_id as id", "name", "email", "student_number"]).execute(),
    bySignInAddress
      ? db.selectFrom("passwords").select(["learner_id as id", "email"]).execute()
      : [],
  ]);
  const rowsById = Map.groupBy(rows.flat(), ({ id }) => id);
  const matches = createPersonMatcher(search);
  return rows[0].map(({ id }) => id).filter((id) =>
    matches(rowsById.get(id)!.flatMap(({ id: _, ...texts }) => Object.values(texts)))
  );
}
