import { compareVerdicts, type Outcome } from "@/lib/verdict_change.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { keepFinalVerdict } from "@/server/classes/grades/final_grades.ts";
import { refreshStandings } from "@/server/classes/grades/standings.ts";
import { listPassedChecks } from "@/server/db/attempt_progress.ts";
import type { Database, RegradeTable, VerdictTable } from "@/server/db/schema.ts";
import { notifyLearners } from "@/server/notifications/notifications.ts";
import { newId } from "../../new_id.ts";
import { forgetOutdatedSurvival } from "../deep_checks/refresh_deep_checks.ts";
import { listFailedChecks } from "../grader/list_failed_checks.ts";
import type { SubmissionVerdict } from "../grader/verdict.ts";
import { storeFailures } from "../queue/queue.ts";

type StoredVerdict = Omit<VerdictTable, "grader_hash" | "engine_hash">;

/** The regrade that changes a verdict, while it is applied or undone. */
interface Cause {
  readonly regrade: RegradeTable;
  readonly actorId: string;
  readonly reason: string;
  /** The outcome for the regrade's cohort, if that is archived. Default: the new verdict's. */
  readonly final?: Outcome;
}

/** Replaces a verdict and everything derived from it. Tells the learner if the result differs. */
export async function changeVerdict(
  transaction: Database,
  next: StoredVerdict,
  { regrade, actorId, reason, final = next }: Cause,
): Promise<void> {
  const id = next.submission_id;
  const isUndo = regrade.state === "undoing";
  const old = await transaction.selectFrom("verdicts").where("submission_id", "=", id)
    .select(["submission_id", "verdict", "score", "json", "created_at"])
    .executeTakeFirstOrThrow();
  const kept = await transaction.selectFrom("kept_attempts").where("id", "=", id)
    .where("cohort_id", "=", regrade.cohort_id).select(["verdict", "score"]).executeTakeFirst();
  await keepFinalVerdict(transaction, { ...final, submissionId: id, regradeId: regrade.id });
  await transaction.insertInto("verdict_history").values({
    id: newId(),
    ...old,
    final_outcome: kept && JSON.stringify(kept),
    regrade_id: isUndo ? `${regrade.id}-undo` : regrade.id,
    reason,
    replaced_at: new Date().toISOString(),
  }).execute();
  await replaceVerdict(transaction, next);
  const isKeptChanged = kept !== undefined && compareVerdicts(kept, final) !== "same";
  if (!isKeptChanged && compareVerdicts(old, next) === "same") return;
  const { learner_id } = await transaction.selectFrom("submissions").where("id", "=", id)
    .select("learner_id").executeTakeFirstOrThrow();
  // `replaceVerdict` leaves out archived cohorts.
  if (regrade.cohort_id !== null) {
    const scope = { cohortId: regrade.cohort_id, learnerId: learner_id, slug: regrade.slug };
    await refreshStandings(transaction, scope);
  }
  const [from, to] = (isKeptChanged ? [kept, final] : [old, next]).map(formatOutcome);
  await notifyLearners(transaction, [learner_id], {
    kind: "grade",
    cohortId: regrade.cohort_id,
    slug: regrade.slug,
    path: `/submissions/${id}`,
    text: `${isUndo ? "A regrade was undone" : "Graded again"}: ${to}`,
  });
  const detail = {
    from,
    to,
    exercise: regrade.slug,
    regrade: regrade.id,
    reason: reason || undefined,
  };
  await recordAudit(transaction, { actorId, action: "verdict.change", subject: id, detail });
}

/** Stores a verdict, and recomputes failures, mistakes, deep checks and standings. */
export async function replaceVerdict(transaction: Database, next: StoredVerdict): Promise<void> {
  const { submission_id: id, ...columns } = next;
  const { hashes, checks = [] } = JSON.parse(next.json) as Partial<SubmissionVerdict>;
  const [graderHash, engineHash] = [hashes?.grader ?? "", hashes?.engine ?? ""];
  await transaction.updateTable("verdicts").where("submission_id", "=", id)
    .set({ ...columns, grader_hash: graderHash, engine_hash: engineHash }).execute();
  await transaction.updateTable("submissions").set({ passed_checks: listPassedChecks(next.json) })
    .where("id", "=", id).execute();
  await forgetOutdatedSurvival(transaction, id, { graderHash, engineHash });
  await storeFailures(transaction, id, listFailedChecks({ checks }));
}

function formatOutcome({ verdict, score }: Outcome): string {
  return `${verdict}, ${score} points`;
}
