import { HttpError } from "fresh";
import type { Database } from "@/server/db/schema.ts";

/**
 * Maximum number of people in a cohort. It is twice the size of a roster file, since a student who
 * joins with the code counts twice until staff confirm their entry.
 */
export const COHORT_PEOPLE_MAX = 10_000;

const LIMIT_TEXT = `A class can have at most ${COHORT_PEOPLE_MAX.toLocaleString("en")} people`;

export const FULL_COHORT_MESSAGE =
  `${LIMIT_TEXT}, and this one is full. Its instructor can remove people, or open a second class.`;

/** Counts the members of a cohort, and the people on its roster who have not joined. */
export async function countCohortPeople(db: Database, cohortId: string): Promise<number> {
  const count = db.fn.countAll().as("count");
  const rows = await db.selectFrom("memberships").where("cohort_id", "=", cohortId).select(count)
    .unionAll(
      db.selectFrom("roster").where("cohort_id", "=", cohortId).where("learner_id", "is", null)
        .select(count),
    )
    .execute();
  return rows.reduce((sum, row) => sum + Number(row.count), 0);
}

/**
 * Refuses growth past the limit. A cohort that is already larger can still change in other ways.
 *
 * @throws HttpError 422
 */
export function assertPeopleLimit(countBefore: number, countAfter: number): void {
  if (countAfter <= Math.max(countBefore, COHORT_PEOPLE_MAX)) return;
  const room = COHORT_PEOPLE_MAX - countBefore;
  if (room <= 0) throw new HttpError(422, FULL_COHORT_MESSAGE);
  throw new HttpError(
    422,
    `${LIMIT_TEXT}, and this one has room for ${room.toLocaleString("en")} more. Nothing was ` +
      "saved: add fewer people, or open a second class.",
  );
}
