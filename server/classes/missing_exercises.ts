/** Finds exercises that classes use but the site lacks, as after a start without EXERCISES_DIR. */
import type { Database } from "@/server/db/schema.ts";

/**
 * Lists the slugs of such exercises.
 *
 * @param slugs the site's exercises.
 * @param cohorts all real ones, or only those that are not archived.
 */
export async function listMissingExercises(
  db: Database,
  slugs: readonly string[],
  cohorts: "all" | "active",
): Promise<string[]> {
  const rows = await db.selectFrom("cohort_exercises")
    .innerJoin("cohorts", "cohorts.id", "cohort_exercises.cohort_id")
    .$if(cohorts === "active", (rows) => rows.where("archived_at", "is", null))
    .where("is_sample", "=", 0)
    .select("slug").distinct().orderBy("slug").execute();
  return rows.map(({ slug }) => slug).filter((slug) => !slugs.includes(slug));
}

/** Tells the host what is missing, and what to do. */
export function describeMissingExercises(slugs: readonly string[]): string {
  return `Classes use exercises that this site lacks: ${slugs.join(", ")}. ` +
    "Students cannot work on them. Restart the site with these exercises: see " +
    '"Add your own exercises" in docs/settings.md.';
}
