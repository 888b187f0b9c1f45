import type { Database } from "@/server/db/schema.ts";

/**
 * Recomputes the number of a learner's verdicts per grader and engine version. Call it in the
 * transaction that changes a verdict.
 */
export async function refreshVerdictCounts(
  db: Database,
  { learnerId, slug }: { readonly learnerId: string; readonly slug?: string },
): Promise<void> {
  await db.deleteFrom("gradings")
    .where("learner_id", "=", learnerId)
    .$if(slug !== undefined, (query) => query.where("slug", "=", slug!))
    .execute();
  await db.insertInto("gradings")
    .columns(["learner_id", "slug", "grader_hash", "engine_hash", "verdicts"])
    .expression(
      db.selectFrom("submissions")
        .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
        .where("submissions.learner_id", "=", learnerId)
        .$if(slug !== undefined, (query) => query.where("submissions.slug", "=", slug!))
        .groupBy(["submissions.learner_id", "submissions.slug"])
        .groupBy(["verdicts.grader_hash", "verdicts.engine_hash"])
        .select(["submissions.learner_id", "submissions.slug"])
        .select(["verdicts.grader_hash", "verdicts.engine_hash"])
        .select((each) => each.fn.countAll<number>().as("verdicts")),
    )
    .execute();
}
