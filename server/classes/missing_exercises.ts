/** Finds exercises that classes use but the site lacks, as after a start without EXERCISES_DIR. */
import type { Database } from "@/server/db/schema.ts";

/**
 * Lists the slugs of such exercises.
 *
 * @param slugs the site's exercises.
 * @param cohorts one cohort, or all real ones, or only those that are not archived.
 */
export async function listMissingExercises(
  db: Database,
  slugs: readonly string[],
  cohorts: { readonly id: string } | "all" | "active",
): Promise<string[]> {
  const used = db.selectFrom("cohort_exercises")
    .innerJoin("cohorts", "cohorts.id", "cohort_exercises.cohort_id")
    .$if(cohorts === "active", (rows) => rows.where("archived_at", "is", null))
    .select("slug").distinct().orderBy("slug");
  const rows =
    await (typeof cohorts === "string"
      ? used.where("is_sample", "=", 0)
      : used.where("cohorts.id", "=", cohorts.id)).execute();
  return rows.map(({ slug }) => slug).filter((slug) => !slugs.includes(slug));
}

/** Tells the host what is missing, and what to do. */
export function describeMissingExercises(slugs: readonly string[]): string {
  return `Classes use exercises that this site lacks: ${
    slugs.join(", ")
  }. Their grades are kept, ` +
    "but left out of pages and exports. Restart the site with these exercises: see " +
    '"Add your own exercises" in docs/settings.md.';
}
