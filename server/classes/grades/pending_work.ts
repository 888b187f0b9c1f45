/** Finds the work that makes a cohort's stored grades provisional. */
import { sql } from "kysely";
import type { Outcome } from "@/lib/verdict_change.ts";
import { isAmong } from "@/server/db/is_among.ts";
import type { Database } from "@/server/db/schema.ts";
import { IS_EXCUSED_STANDING } from "../due_times/excuses.ts";
import { SCORE_MAX } from "./score_max.ts";
import { previewStandings } from "./standings.ts";
import { selectBrokenRule } from "./uncounted_submissions.ts";

/** A submission whose next verdict may change a member's score. */
export interface PendingWork extends Outcome {
  readonly id: string;
  readonly learnerId: string;
  readonly slug: string;
  /** It waits in the queue, for a regrade after a grader error, or for an approved new verdict. */
  readonly kind: "queued" | "grader error" | "regrade";
}

/** Members of a cohort. */
export interface Members {
  readonly cohortId: string;
  readonly learnerIds: readonly string[];
}

const BEST_OUTCOME: Outcome = { verdict: "passed", score: SCORE_MAX };

/**
 * Lists the pending work of some members. Leaves out work that cannot change a score: for example,
 * if the member already has full points or a manual grade, or if it is too late to earn more.
 */
export async function listPendingWork(db: Database, members: Members): Promise<PendingWork[]> {
  if (members.learnerIds.length === 0) return [];
  const candidates = [
    ...await listQueued(db, members),
    ...await listGraderErrors(db, members),
    ...await listRegraded(db, members),
  ];
  const pending: PendingWork[] = [];
  for (const [slug, work] of Map.groupBy(candidates, (each) => each.slug)) {
    const learnerIds = [...new Set(work.map((each) => each.learnerId))];
    const outcomes = new Map(work.map(({ id, verdict, score }) => [id, { verdict, score }]));
    const changes = await previewStandings(db, { ...members, learnerIds, slug }, outcomes);
    const changedIds = new Set(
      changes.filter(({ before, after }) => before.score !== after.score)
        .map((each) => each.learnerId),
    );
    pending.push(...work.filter((each) => changedIds.has(each.learnerId)));
  }
  return pending;
}

// The states and verdicts below are literals, since SQLite uses no partial index for a parameter.

async function listQueued(db: Database, members: Members): Promise<PendingWork[]> {
  const ids = db.selectFrom("submissions").where("state", "<>", sql.lit("done")).select("id");
  const rows = await selectCounted(db, members).where("submissions.id", "in", ids).execute();
  return rows.map((row) => ({ ...row, ...BEST_OUTCOME, kind: "queued" }));
}

async function listGraderErrors(db: Database, members: Members): Promise<PendingWork[]> {
  const ids = db.selectFrom("verdicts").where("verdict", "=", sql.lit("our fault"))
    .select("submission_id")
    .union(
      db.selectFrom("kept_attempts").where("cohort_id", "=", members.cohortId)
        .where("verdict", "=", "our fault").select("id as submission_id"),
    );
  const rows = await selectCounted(db, members).where("submissions.id", "in", ids).execute();
  return rows.map((row) => ({ ...row, ...BEST_OUTCOME, kind: "grader error" }));
}

/** Lists the verdicts that a regrade is about to apply, or to restore while it is undone. */
async function listRegraded(db: Database, members: Members): Promise<PendingWork[]> {
  const regrades = await db.selectFrom("regrades").where("state", "in", ["applying", "undoing"])
    .select(["id", "state"]).execute();
  const work: PendingWork[] = [];
  for (const { id, state } of regrades) {
    const jobs = selectCounted(db, members)
      .innerJoin("regrade_jobs", "regrade_jobs.submission_id", "submissions.id")
      .where("regrade_id", "=", id)
      .where("change", "not in", ["same", "not judged"]);
    const rows = state === "undoing"
      ? await jobs.where("decision", "=", "applied")
        .select(["old_verdict as verdict", "old_score as score"]).execute()
      : await jobs.where("decision", "is", null)
        .select(["regrade_jobs.verdict", "regrade_jobs.score"]).$narrowType<Outcome>().execute();
    for (const row of rows) work.push({ ...row, kind: "regrade" });
  }
  return work;
}

/** Selects the members' submissions that count in the cohort. */
function selectCounted(db: Database, { cohortId, learnerIds }: Members) {
  return db.selectFrom("submissions")
    // In SQLite, a cross join makes the query start from the few submissions.
    .crossJoin("standings")
    .where("standings.cohort_id", "=", cohortId)
    .whereRef("standings.learner_id", "=", "submissions.learner_id")
    .whereRef("standings.slug", "=", "submissions.slug")
    .where(isAmong(db, "standings.learner_id", learnerIds))
    .where(({ not }) => not(IS_EXCUSED_STANDING))
    .where(selectBrokenRule(cohortId), "is", null)
    .select(["submissions.id", "submissions.learner_id as learnerId", "submissions.slug"]);
}
