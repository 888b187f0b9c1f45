import { sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";
import { IS_STAFF_MEMBER } from "../roster/staff_members.ts";
import type { Extension } from "./learner_due_time.ts";

/**
 * Extensions by person: by the id of a member, or of the roster entry of somebody who has not
 * joined. Each stands for all of the person's extensions with its slug, and gives the same due time.
 */
export type ExtensionSums = ReadonlyMap<string, readonly Extension[]>;

const SUM_COLUMNS = [
  "extensions.slug",
  sql<number | null>`cast(sum(days) as integer)`.as("days"),
  sql<number | null>`cast(sum(percent) as integer)`.as("percent"),
  sql<string | null>`max(due_at)`.as("due_at"),
] as const;

/** Adds up the extensions for some exercises of every student of a cohort, joined or not. */
export async function sumExtensionsOfRoster(
  db: Database,
  cohortId: string,
  slugs: readonly string[],
): Promise<ExtensionSums> {
  const extensions = db.selectFrom("extensions")
    .where("extensions.cohort_id", "=", cohortId)
    .where("extensions.slug", "in", ["", ...slugs])
    .select(SUM_COLUMNS);
  const students = db.selectFrom("memberships").where("cohort_id", "=", cohortId)
    .where(({ not }) => not(IS_STAFF_MEMBER)).select("learner_id");
  const unclaimedEntries = db.selectFrom("roster").where("cohort_id", "=", cohortId)
    .where("learner_id", "is", null).select("id");
  const rows = await Promise.all([
    extensions.where("learner_id", "in", students).groupBy(["learner_id", "slug"])
      .select("learner_id as personId").execute(),
    extensions.where("entry_id", "in", unclaimedEntries).groupBy(["entry_id", "slug"])
      .select("entry_id as personId").execute(),
  ]);
  return Map.groupBy(rows.flat(), ({ personId }) => personId!);
}
