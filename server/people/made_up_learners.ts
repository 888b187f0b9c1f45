/** The members of a sample class are known by their ids, which no real learner's id resembles. */
import { type RawBuilder, sql } from "kysely";

export const MADE_UP_ID_PREFIX = "made-up-";

export function isMadeUp(learnerId: string): boolean {
  return learnerId.startsWith(MADE_UP_ID_PREFIX);
}

/** Returns a condition on a column of learners' ids, for queries about the whole site. */
export function isRealLearner(column: string): RawBuilder<boolean> {
  return sql`${sql.ref(column)} not like ${sql.lit(`${MADE_UP_ID_PREFIX}%`)}`;
}
