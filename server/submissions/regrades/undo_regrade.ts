/**
 * Undoes regrades. Each submission ends with the verdict of the last regrade that still applies to it,
 * or with its first verdict, in whichever order regrades are undone.
 */
import { sql } from "kysely";
import type { Outcome } from "@/lib/verdict_change.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { refreshStandings } from "@/server/classes/grades/standings.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database, RegradeTable } from "@/server/db/schema.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { changeVerdict } from "./change_verdict.ts";
import type { RegradeApproval } from "./regrades.ts";
import { isRegradable, OPEN_REGRADE_STATES } from "./stale_verdicts.ts";

/**
 * Starts undoing an applied regrade. `applyNextVerdicts` then restores its verdicts, a few at a time.
 *
 * @throws RequestError if there is no reason, or the regrade cannot be undone now or by this person.
 */
export async function undoRegrade(
  db: Database,
  id: string,
  { reason, actorId, instructorId }: Omit<RegradeApproval, "policy">,
): Promise<void> {
  if (reason.trim() === "") {
    const message = "Give a reason. Learners whose verdict changes will read it.";
    throw new RequestError(422, "reason-missing", message);
  }
  await inTransaction(db, async (transaction) => {
    const refusal = await whyNotUndoable(transaction, id, instructorId);
    if (refusal !== undefined) throw new RequestError(409, "not-undoable", refusal);
    await transaction.updateTable("regrades").where("id", "=", id)
      .set({ state: "undoing", undone_by: actorId, undo_reason: reason }).execute();
    // Otherwise a new regrade would skip these submissions, as kept on purpose.
    await transaction.updateTable("regrade_jobs").set({ decision: "undone" })
      .where("regrade_id", "=", id).where("decision", "=", "kept").execute();
    const entry = { actorId, action: "regrade.undo", subject: id } as const;
    await recordAudit(transaction, { ...entry, detail: { reason } });
  });
}

/** @param instructorId null for an owner. */
export async function whyNotUndoable(
  db: Database,
  id: string,
  instructorId: string | null,
): Promise<string | undefined> {
  const { state } = await db.selectFrom("regrades").where("id", "=", id).select("state")
    .executeTakeFirstOrThrow();
  if (state !== "applied") return "This regrade has not been applied, or is already undone.";
  const jobs = selectAppliedJobs(db, id).select("own.id").limit(1);
  const shared = await jobs.innerJoin("submissions", "submissions.id", "own.submission_id")
    .where(sql<boolean>`not (${isRegradable({ cohortId: null, instructorId }, "submissions")})`)
    .executeTakeFirst();
  if (shared !== undefined) {
    return "Some of these learners also do the exercise in another instructor's class. " +
      "Ask an owner to undo this regrade.";
  }
  const busy = await jobs
    .innerJoin("regrade_jobs as other", "other.submission_id", "own.submission_id")
    .innerJoin("regrades", "regrades.id", "other.regrade_id")
    .where("regrades.state", "in", OPEN_REGRADE_STATES).executeTakeFirst();
  return busy && "Another regrade of these submissions is not finished. Apply or discard it first.";
}

/** What undoing a regrade would do, as numbers of submissions. */
export interface UndoEffect {
  readonly raised: number;
  readonly lowered: number;
  /** Submissions that keep the verdict of a later regrade. */
  readonly overtaken: number;
}

export async function previewUndo(db: Database, id: string): Promise<UndoEffect> {
  const submissionIds = selectAppliedJobs(db, id).select("own.submission_id");
  const rows = await selectReplacedVerdicts(db).where("past.submission_id", "in", submissionIds)
    .innerJoin("verdicts", "verdicts.submission_id", "past.submission_id")
    .select("verdicts.score as currentScore").execute();
  const effect = { raised: 0, lowered: 0, overtaken: 0 };
  for (const history of Map.groupBy(rows, (row) => row.submission_id).values()) {
    const restored = chooseRestored(history, id);
    if (restored === undefined) effect.overtaken++;
    else if (restored.score > restored.currentScore) effect.raised++;
    else if (restored.score < restored.currentScore) effect.lowered++;
  }
  return effect;
}

/** Returns the next steps of undoing a regrade. The last step marks it as undone. */
export async function listNextUndoSteps(
  transaction: Database,
  regrade: RegradeTable,
  limit: number,
): Promise<(() => Promise<void>)[]> {
  const remaining = selectAppliedJobs(transaction, regrade.id)
    .select(["own.id", "own.submission_id"]).limit(limit);
  // Points return first, so that a learner who passes before and after never loses the pass.
  let jobs = await remaining.where("own.change", "in", ["loses pass", "lower"]).execute();
  if (jobs.length === 0) jobs = await remaining.execute();
  if (jobs.length > 0) return jobs.map((job) => () => undoJob(transaction, regrade, job));
  return [async () => {
    await transaction.updateTable("regrades").where("id", "=", regrade.id)
      .set({ state: "undone", lease_owner: null, lease_until_ms: null }).execute();
  }];
}

async function undoJob(
  transaction: Database,
  regrade: RegradeTable,
  { id, submission_id }: { readonly id: string; readonly submission_id: string },
): Promise<void> {
  const history = await selectReplacedVerdicts(transaction)
    .where("past.submission_id", "=", submission_id)
    .select(["past.verdict", "past.json", "past.created_at", "past.final_outcome"]).execute();
  const restored = chooseRestored(history, regrade.id);
  await transaction.updateTable("regrade_jobs").where("id", "=", id)
    .set({ decision: restored === undefined ? "overtaken" : "undone" }).execute();
  const own = history.find((row) => row.regrade_id === regrade.id)!;
  const final: Outcome | undefined = own.final_outcome ? JSON.parse(own.final_outcome) : undefined;
  if (restored === undefined) {
    return await restoreFinalOutcome(transaction, regrade, id, final ?? own);
  }
  // A later regrade may have kept the verdict that goes now. It must be possible to repeat that one.
  await transaction.updateTable("regrade_jobs").set({ decision: "undone" })
    .where("submission_id", "=", submission_id).where("regrade_id", ">", regrade.id)
    .where("decision", "=", "kept").execute();
  const { verdict, score, json, created_at } = restored;
  const cause = { regrade, actorId: regrade.undone_by!, reason: regrade.undo_reason! };
  await changeVerdict(
    transaction,
    { submission_id, verdict, score, json, created_at },
    { ...cause, final: restored === own ? final : undefined },
  );
}

/** Undoes a job in the regrade's archived cohort, which has not taken the later regrade's verdict. */
async function restoreFinalOutcome(
  transaction: Database,
  { cohort_id, slug }: RegradeTable,
  jobId: string,
  { verdict, score }: Outcome,
): Promise<void> {
  const job = await transaction.selectFrom("regrade_jobs").where("id", "=", jobId)
    .select(["submission_id as id", "verdict", "score"]).executeTakeFirstOrThrow();
  const kept = await transaction.updateTable("kept_attempts").set({ verdict, score })
    .where("cohort_id", "=", cohort_id).where("id", "=", job.id)
    .where("verdict", "=", job.verdict).where("score", "=", job.score)
    .returning("learner_id").executeTakeFirst();
  if (!kept?.learner_id) return;
  await refreshStandings(transaction, { cohortId: cohort_id!, learnerId: kept.learner_id, slug });
}

/** Returns the verdict to restore from a submission's history; undefined if a later regrade applies. */
function chooseRestored<Row extends { regrade_id: string; decision: string | null }>(
  history: readonly Row[],
  regradeId: string,
): Row | undefined {
  const ownIndex = history.findIndex((row) => row.regrade_id === regradeId);
  const otherIndex = history.findLastIndex((row) =>
    row.decision === "applied" && row.regrade_id !== regradeId
  );
  return otherIndex < ownIndex ? history[otherIndex + 1] : undefined;
}

function selectAppliedJobs(db: Database, regradeId: string) {
  return db.selectFrom("regrade_jobs as own")
    .where("own.regrade_id", "=", regradeId).where("own.decision", "=", "applied");
}

/** Selects the verdicts that applying a regrade has replaced, oldest first. */
function selectReplacedVerdicts(db: Database) {
  return db.selectFrom("verdict_history as past")
    .innerJoin(
      "regrade_jobs as job",
      (join) =>
        join.onRef("job.submission_id", "=", "past.submission_id")
          .onRef("job.regrade_id", "=", "past.regrade_id"),
    )
    .orderBy("past.id")
    .select(["past.submission_id", "past.score", "past.regrade_id", "job.decision"]);
}
