import type { DeepCheckState } from "@/lib/deep_check_state.ts";
import type { Database } from "@/server/db/schema.ts";
import type { SubmissionVerdict } from "../grader/verdict.ts";

/** The deep check of a submission that has passed. */
export interface DeepCheck extends DeepCheckState {
  /** The verdict that the submission gets if an instructor makes the finding count. */
  readonly finding?: SubmissionVerdict;
}

/** @param isOn false if the host has turned the deep check off, so that nothing is under way. */
export async function readDeepCheck(
  db: Database,
  submissionId: string,
  isOn: boolean,
): Promise<DeepCheck | undefined> {
  const row = await db.selectFrom("deep_checks").where("submission_id", "=", submissionId)
    .select(["state", "runs", "finding"]).executeTakeFirst();
  if (row === undefined) return undefined;
  const { state, runs, finding } = row;
  if (finding !== null) return { state: "failed", runs, finding: JSON.parse(finding) };
  if (state === "done") return { state: runs > 0 ? "survived" : "inconclusive", runs };
  return isOn ? { state: "under way", runs } : undefined;
}

/** Lists the exercises in which the learner's latest passing program has a finding. */
export async function listExercisesWithFinding(db: Database, learnerId: string): Promise<string[]> {
  const rows = await db.selectFrom("deep_checks").where("learner_id", "=", learnerId)
    .where("is_latest", "=", 1).where("finding_score", "is not", null).select("slug").execute();
  return rows.map(({ slug }) => slug);
}
