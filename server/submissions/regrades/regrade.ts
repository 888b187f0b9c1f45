/**
 * Begins, approves and applies regrades. `isRegradable` in `server/submissions/regrades/stale_verdicts.ts` decides
 * whose verdicts a regrade may change.
 */
import { newId } from "../../new_id.ts";
import { hasApprovedRegrade, leaseApprovedRegrade } from "./regrade_queue.ts";
import {
  createRegrade,
  listPendingVerdictChanges,
  markRegradeApplied,
  type PendingVerdictChange,
  recordVerdictDecision,
  type RegradeApproval,
  type StoredRegrade,
  storeRegradeApproval,
} from "./regrades.ts";
import type { GraderVersion, RegradableLearners } from "./stale_verdicts.ts";
import type { Database, RegradeTable } from "@/server/db/schema.ts";
import { selectClassResult } from "@/server/classes/grades/kept_attempts.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { compareVerdicts, isChangeAllowed } from "@/lib/verdict_change.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { changeVerdict } from "./change_verdict.ts";
import { listNextUndoSteps } from "./undo_regrade.ts";

/**
 * Starts a dry run of the current grader on submissions graded by an older one, or of the deep
 * check's findings. Verdicts do not change.
 *
 * @returns the regrade's id.
 * @throws RequestError if there is nothing to regrade, or other dry runs cover all of it.
 */
export async function beginRegrade(
  db: Database,
  request: {
    /** Current grader of the exercise. */
    readonly grader: GraderVersion;
    readonly scope: StoredRegrade["scope"];
    readonly learners: RegradableLearners;
    readonly actorId: string;
  },
): Promise<string> {
  const { grader, scope, learners, actorId } = request;
  const id = newId();
  const createdAt = new Date().toISOString();
  const submissionCount = await createRegrade(db, {
    ...grader,
    id,
    scope,
    learners,
    actorId,
    createdAt,
  });
  if (submissionCount === 0) {
    const message = scope === "findings" ? NO_FINDINGS_MESSAGE : NOTHING_TO_REGRADE_MESSAGE;
    throw new RequestError(409, "nothing-to-regrade", message);
  }
  return id;
}

const NOTHING_TO_REGRADE_MESSAGE =
  "There is nothing to regrade: all verdicts are up to date, or in an earlier dry run that waits to be " +
  "applied or cancelled.";
const NO_FINDINGS_MESSAGE =
  "There are no findings to count. They may be in an earlier dry run that waits to be applied or " +
  "cancelled, or the deep check may be repeating them after an upgrade.";

/**
 * Approves a dry run. `choice.policy` decides which of its new verdicts are applied.
 * `applyNextVerdicts` applies them afterwards, a few at a time.
 *
 * @throws RequestError if the dry run is unfinished, or if scores may fall and there is no reason.
 */
export async function approveRegrade(
  db: Database,
  id: string,
  choice: RegradeApproval,
): Promise<void> {
  if (choice.policy !== "never lower" && choice.reason.trim() === "") {
    throw new RequestError(
      422,
      "reason-missing",
      "Give a reason. Learners who lose points will read it.",
    );
  }
  if (await storeRegradeApproval(db, id, choice)) return;
  throw new RequestError(409, "not-tried", "This dry run is not finished, or was already applied.");
}

/** Maximum number of verdicts per transaction. */
const VERDICTS_PER_TRANSACTION = 25;
const TRANSACTION_MS_MAX = 50;
/** Lease time: after this, another worker takes over the regrade. */
const LEASE_MS = 6_000;

/**
 * Applies the next verdicts of an approved regrade, as its policy allows, or undoes them. Works in small
 * batches, since other writers wait.
 *
 * @returns false if there is nothing to do, or another process works on it.
 */
export async function applyNextVerdicts(db: Database, workerId: string): Promise<boolean> {
  if (!await hasApprovedRegrade(db)) return false;
  return await inTransaction(db, async (transaction) => {
    const nowMs = Date.now();
    const regrade = await leaseApprovedRegrade(transaction, {
      workerId,
      nowMs,
      untilMs: nowMs + LEASE_MS,
    });
    if (regrade === undefined) return false;
    if (regrade.state === "undoing") {
      await runBatch(await listNextUndoSteps(transaction, regrade, VERDICTS_PER_TRANSACTION));
      return true;
    }
    const changes = await listPendingVerdictChanges(
      transaction,
      regrade.id,
      VERDICTS_PER_TRANSACTION,
    );
    if (changes.length === 0) {
      await markRegradeApplied(transaction, regrade.id, new Date(nowMs).toISOString());
    }
    await runBatch(changes.map((change) => () => applyVerdictChange(transaction, regrade, change)));
    return true;
  });
}

/** Runs steps until a transaction's time is up. The next batch finds the others again. */
async function runBatch(steps: readonly (() => Promise<void>)[]): Promise<void> {
  const endMs = performance.now() + TRANSACTION_MS_MAX;
  for (const step of steps) {
    await step();
    if (performance.now() > endMs) break;
  }
}

async function applyVerdictChange(
  transaction: Database,
  regrade: RegradeTable,
  pending: PendingVerdictChange,
): Promise<void> {
  const { id, submission_id, verdict, score, json, graded_at } = pending;
  const { classVerdict, classScore, ...live } = await transaction.selectFrom("verdicts")
    .where("submission_id", "=", submission_id)
    .select(["submission_id", "verdict", "score", "json", "created_at"])
    .select(selectClassResult(regrade.cohort_id, "verdict").as("classVerdict"))
    .select(selectClassResult(regrade.cohort_id, "score").as("classScore"))
    .executeTakeFirstOrThrow();
  const oldVerdict = { verdict: classVerdict, score: classScore };
  const change = compareVerdicts(oldVerdict, { verdict, score });
  const isAllowed = isChangeAllowed(change, regrade.policy!);
  await recordVerdictDecision(transaction, id, {
    change,
    decision: isAllowed ? "applied" : "kept",
    old: oldVerdict,
  });
  if (!isAllowed) return;
  const newVerdict = { submission_id, verdict, score, json, created_at: graded_at };
  const cause = { regrade, actorId: regrade.applied_by!, reason: regrade.reason };
  // A gain for an archived cohort can be a loss for the others, which the policy may forbid.
  const next = isChangeAllowed(compareVerdicts(live, newVerdict), regrade.policy!)
    ? newVerdict
    : live;
  await changeVerdict(transaction, next, { ...cause, final: newVerdict });
}
