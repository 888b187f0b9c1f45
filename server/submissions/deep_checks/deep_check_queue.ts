/** The queue of passing programs that wait for the next slice of their deep check. */
import { type Selectable, sql } from "kysely";
import type { LanguageName } from "@/languages/languages.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database, DeepCheckTable } from "@/server/db/schema.ts";
import { notifyLearners } from "@/server/notifications/notifications.ts";
import { DEEP_SLICE_COUNT } from "../grader/deep_check.ts";
import { leaseBackgroundJob } from "../queue/background_jobs.ts";
import type { Lease } from "../queue/queue.ts";
import { type GraderVersion, hasCurrentHashes } from "../regrades/stale_verdicts.ts";
import { refreshDeepChecks, withdrawFindingNotification } from "./refresh_deep_checks.ts";

type Row = Selectable<DeepCheckTable>;

export interface DeepCheckJob
  extends Pick<Row, "submission_id" | "slug" | "deaths" | "slices" | "runs"> {
  readonly grader_hash: string | null;
  readonly engine_hash: string | null;
  readonly language: LanguageName;
  readonly source: string;
  /** The submission's verdict, as JSON. */
  readonly verdictJson: string;
}

/** A program and a version of the grader. Together they determine the result. */
export interface DeepCheckKey {
  readonly program_hash: string;
  readonly grader_hash: string;
  readonly engine_hash: string;
}

export interface DeepCheckProgress extends DeepCheckKey, Pick<Row, "slices" | "runs"> {
  /** Missing while slices remain. */
  readonly result?: Pick<Row, "finding" | "finding_score">;
}

export async function leaseDeepCheck(
  db: Database,
  lease: Lease,
  slugs: readonly string[],
): Promise<DeepCheckJob | undefined> {
  const id = await leaseBackgroundJob(db, "deep_checks", { ...lease, slugs });
  if (id === undefined) return undefined;
  return await db.selectFrom("deep_checks")
    .innerJoin("submissions", "submissions.id", "deep_checks.submission_id")
    .innerJoin("verdicts", "verdicts.submission_id", "deep_checks.submission_id")
    .where("deep_checks.submission_id", "=", id)
    .select([
      "deep_checks.submission_id",
      "deep_checks.slug",
      "deep_checks.deaths",
      "slices",
      "runs",
    ])
    .select(["deep_checks.grader_hash", "deep_checks.engine_hash", "language", "source"])
    .select("verdicts.json as verdictJson")
    .executeTakeFirst();
}

/** Returns the finished deep check of an equal program by the same grader, if there is one. */
export async function findEqualDeepCheck(
  db: Database,
  key: DeepCheckKey,
): Promise<DeepCheckProgress | undefined> {
  const row = await db.selectFrom("deep_checks")
    .where((each) => each.and(key))
    .where("state", "=", "done")
    // A check that ended early after crashes says more about the machine than the program.
    .where((each) => each("finding_score", "is not", null).or("slices", ">=", DEEP_SLICE_COUNT))
    .select(["slices", "runs", "finding", "finding_score"])
    .limit(1)
    .executeTakeFirst();
  if (row === undefined) return undefined;
  const { slices, runs, ...result } = row;
  return { ...key, slices, runs, result };
}

/** Stores the progress after a slice, and ends the lease. Does nothing if the lease was lost. */
export async function storeDeepCheck(
  db: Database,
  { id, workerId }: { readonly id: string; readonly workerId: string },
  { result, ...progress }: DeepCheckProgress,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    const before = await transaction.selectFrom("deep_checks")
      .where("submission_id", "=", id)
      .where("lease_owner", "=", workerId)
      .select(["learner_id as learnerId", "slug", "is_latest", "finding_score"])
      .executeTakeFirst();
    if (before === undefined) return;
    await transaction.updateTable("deep_checks")
      .set({ ...progress, ...result, state: result === undefined ? "queued" : "done" })
      .set({ lease_owner: null, lease_until_ms: null, deaths: 0 })
      .set({ checked_at: new Date().toISOString() })
      .where("submission_id", "=", id)
      .execute();
    const hadFinding = before.finding_score !== null;
    if (result === undefined || hadFinding === (result.finding !== null)) return;
    const { learnerId, slug } = before;
    await refreshDeepChecks(transaction, { learnerId, slug });
    if (hadFinding) return await withdrawFindingNotification(transaction, learnerId, id);
    if (before.is_latest === 0) return;
    await notifyLearners(transaction, [learnerId], {
      kind: "finding",
      cohortId: null,
      slug,
      path: `/submissions/${id}`,
      text: "The deep check found a run that breaks your program. You have still passed.",
    });
  });
}

/** Queues the findings of other versions of a grader. Each stays visible until its new result. */
export async function requeueOutdatedFindings(db: Database, grader: GraderVersion): Promise<void> {
  await db.updateTable("deep_checks")
    // A process of the earlier version may get the job, and must not skip the slice that failed.
    .set({ state: "queued", slices: 0, runs: 0 })
    .where("slug", "=", grader.slug)
    .where("finding_score", "is not", null)
    .where("state", "=", sql.lit("done" as const))
    .where(({ not }) => not(hasCurrentHashes("deep_checks", [grader])))
    .execute();
}
