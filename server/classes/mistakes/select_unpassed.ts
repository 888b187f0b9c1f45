import { sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";
import { IS_EXCUSED_STANDING } from "../due_times/excuses.ts";
import { selectStaffMemberIds } from "../roster/staff_members.ts";
import { selectSectionMemberIds } from "../sections/sections.ts";

/** An exercise of a cohort, and whose work on it to read. */
export interface ExerciseScope {
  readonly slug: string;
  /** Default: the whole cohort. */
  readonly section?: string;
}

/**
 * Selects the standings that count as "Not passed yet", each with the member's latest graded program
 * if that failed.
 */
export function selectUnpassed(db: Database, cohortId: string, section?: string) {
  const query = db.selectFrom("standings")
    .leftJoin("mistakes", (join) =>
      join.onRef("mistakes.learner_id", "=", "standings.learner_id")
        .onRef("mistakes.slug", "=", "standings.slug")
        .on("mistakes.is_latest", "=", 1))
    .where("standings.cohort_id", "=", cohortId)
    // A literal lets the databases use the partial index `standings_unfinished`.
    .where("standings.state", "<>", sql.lit("passed" as const))
    .where("standings.learner_id", "not in", selectStaffMemberIds(db, cohortId))
    .where(({ not }) => not(IS_EXCUSED_STANDING));
  if (section === undefined) return query;
  return query.where("standings.learner_id", "in", selectSectionMemberIds(db, cohortId, section));
}
