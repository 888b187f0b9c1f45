import { sha256 } from "@/files/hash_files.ts";
import type { Database } from "@/server/db/schema.ts";

interface MistakeScope {
  readonly learnerId: string;
  /** Default: all exercises. */
  readonly slug?: string;
}

/**
 * Records a learner's latest graded program in each exercise, unless it passed. A new one that
 * failed waits for a name. Call it in the transaction that changes a verdict.
 */
export async function refreshMistakes(db: Database, scope: MistakeScope): Promise<void> {
  const { learnerId, slug } = scope;
  await db.updateTable("mistakes").set({ is_latest: 0 })
    .where("learner_id", "=", learnerId)
    .$if(slug !== undefined, (query) => query.where("slug", "=", slug!))
    .where("is_latest", "=", 1)
    .execute();
  for (const { language, source, ...program } of await listLatestFailures(db, scope)) {
    const { verdict, check_name } = program;
    // A name describes the program, so it outlasts a regrade.
    const changes = { is_latest: 1, verdict, check_name };
    await db.insertInto("mistakes")
      .values({
        ...program,
        ...changes,
        learner_id: learnerId,
        program_hash: await sha256(`${language}\n${source}`),
        state: "queued",
      })
      .onConflict((conflict) => conflict.column("submission_id").doUpdateSet(changes))
      .execute();
  }
  // An earlier program keeps its row only for the hint on its page.
  await db.deleteFrom("mistakes")
    .where("learner_id", "=", learnerId)
    .$if(slug !== undefined, (query) => query.where("slug", "=", slug!))
    .where("is_latest", "=", 0)
    .where("family", "is", null)
    .where("shown_at", "is", null)
    .execute();
}

async function listLatestFailures(db: Database, { learnerId, slug }: MistakeScope) {
  const graded = db.selectFrom("submissions")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id");
  const latestIds = graded
    .where("submissions.learner_id", "=", learnerId)
    .$if(slug !== undefined, (query) => query.where("submissions.slug", "=", slug!))
    .where("verdicts.verdict", "<>", "our fault")
    .groupBy("submissions.slug")
    .select((each) => each.fn.max("submissions.id").as("id"));
  return await graded
    .leftJoin(
      "failures",
      (join) =>
        join.onRef("failures.submission_id", "=", "submissions.id").on("failures.place", "=", 0),
    )
    .where("submissions.id", "in", latestIds)
    .where("verdicts.verdict", "<>", "passed")
    .select(["verdicts.submission_id", "submissions.slug", "language", "source"])
    .select(["verdicts.verdict", "failures.check_name"])
    .execute();
}
