import { sql } from "kysely";
import { isAmong } from "@/server/db/is_among.ts";
import type { Database } from "@/server/db/schema.ts";
import { rosterName } from "@/server/people/roster_names.ts";
import type { Schedule } from "../due_times/schedule.ts";

/** A member's work on an exercise in which they have neither a submission that counts nor a grade. */
export interface UnsubmittedDraft {
  readonly learnerId: string;
  readonly name: string;
  readonly slug: string;
  /** Time of the last change, in any language. */
  readonly changedAt: string;
}

export interface DraftScope {
  readonly schedule: Schedule;
  readonly slugs: readonly string[];
  /** Default: everybody in the schedule. */
  readonly learnerIds?: readonly string[];
  /** Default: the whole cohort. */
  readonly section?: string;
}

/**
 * Lists the drafts of the members whom staff pages call "working", the newest first. Leaves out
 * excused exercises, and drafts that were begun after the cohort was archived.
 */
export async function listUnsubmittedDrafts(
  db: Database,
  cohortId: string,
  { schedule, slugs, learnerIds = schedule.personIds, section }: DraftScope,
): Promise<UnsubmittedDraft[]> {
  const ids = learnerIds.filter((id) => !section || schedule.sectionOf(id) === section);
  const drafts = await db.selectFrom("drafts")
    .where(isAmong(db, "learner_id", ids))
    .where(isAmong(db, "slug", slugs))
    .where(
      sql<boolean>`not exists (select 1 from standings where standings.cohort_id = ${cohortId}
        and standings.learner_id = drafts.learner_id and standings.slug = drafts.slug)`,
    )
    .where(
      sql<boolean>`not exists (select 1 from cohorts where cohorts.id = ${cohortId}
        and cohorts.counts_until < coalesce(drafts.begun_at, drafts.updated_at))`,
    )
    .groupBy(["learner_id", "slug"])
    .select(({ fn }) => ["learner_id as learnerId", "slug", fn.max("updated_at").as("changedAt")])
    .select(({ selectFrom }) =>
      selectFrom("learners").whereRef("learners.id", "=", "drafts.learner_id")
        .select(rosterName(cohortId).as("name")).$asScalar().as("name")
    )
    .orderBy("changedAt", "desc")
    .execute();
  return drafts.filter(({ learnerId, slug }) => !schedule.isExcused(learnerId, slug));
}
