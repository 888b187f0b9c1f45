/**
 * Stores regrades and their results. A regrade grades submissions again with a changed grader:
 * first in a dry run, whose verdicts are applied once an instructor has approved them.
 * `isRegradable` in `stale_verdicts.ts` decides whose verdicts a regrade may change: when it
 * begins, and again when it is approved.
 */
import { type RawBuilder, sql } from "kysely";
import type { RegradePolicy, VerdictChange, VerdictKind } from "@/lib/verdict_change.ts";
import type { Database, RegradeJobTable, RegradeTable } from "@/server/db/schema.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { selectClassResult } from "@/server/classes/grades/kept_attempts.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import {
  type GraderVersion,
  isRegradable,
  OPEN_REGRADE_STATES,
  type RegradableLearners,
  selectStaleSubmissions,
} from "./stale_verdicts.ts";
import { isAmong } from "@/server/db/is_among.ts";
import { findPeople } from "@/server/people/find_people.ts";
import { isInScopeOrNone, rosterName, type RosterScope } from "@/server/people/roster_names.ts";
import { storeFindingsAsJobs } from "./count_findings.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";

export interface NewRegrade extends GraderVersion {
  readonly id: string;
  readonly scope: RegradeTable["scope"];
  readonly learners: RegradableLearners;
  readonly actorId: string;
  readonly createdAt: string;
}

/** The `lease_owner` of a dry run that lacks some of its jobs. */
const INCOMPLETE = "incomplete";

/**
 * Stores a dry run of the current grader with all submissions in its scope. A submission can be in
 * only one active regrade, so that no two decide about the same verdict.
 *
 * @returns the number of submissions: 0 if no verdict is outdated, or other regrades have them all.
 */
export async function createRegrade(db: Database, regrade: NewRegrade): Promise<number> {
  const { id, slug, scope, learners, actorId, createdAt, graderHash, engineHash } = regrade;
  // One transaction would hold up other writes, so it stays hidden until it has all its jobs.
  await db.insertInto("regrades")
    .values({
      id,
      slug,
      scope,
      state: "cancelled",
      created_at: createdAt,
      created_by: actorId,
      cohort_id: learners.cohortId,
      grader_hash: graderHash,
      engine_hash: engineHash,
      policy: null,
      reason: "",
      applied_at: null,
      applied_by: null,
      lease_owner: INCOMPLETE,
      lease_until_ms: null,
    })
    .execute();
  await (scope === "findings" ? storeFindingsAsJobs : queueStaleSubmissions)(db, regrade);
  return await inTransaction(db, async (transaction) => {
    await dropJobsOfOpenRegrades(transaction, id);
    const { count } = await transaction.selectFrom("regrade_jobs").where("regrade_id", "=", id)
      .select(({ fn }) => fn.countAll().as("count")).executeTakeFirstOrThrow();
    const submissionCount = Number(count);
    if (submissionCount === 0 || await overlapsOtherRegrade(transaction, id)) {
      await transaction.deleteFrom("regrade_jobs").where("regrade_id", "=", id).execute();
      await transaction.deleteFrom("regrades").where("id", "=", id).execute();
      return 0;
    }
    await transaction.updateTable("regrades").set({ state: "running", lease_owner: null })
      .where("id", "=", id).execute();
    const cohort = learners.cohortId ?? undefined;
    const detail = { exercise: slug, scope, submissions: submissionCount, cohort };
    await recordAudit(transaction, { actorId, action: "regrade.try", subject: id, detail });
    return submissionCount;
  });
}

/** Leaves out the submissions that another regrade has taken since this one collected them. */
async function dropJobsOfOpenRegrades(db: Database, id: string): Promise<void> {
  const open = db.selectFrom("regrades").where("state", "in", OPEN_REGRADE_STATES).select("id");
  const taken = db.selectFrom("regrade_jobs").where("regrade_id", "in", open).select(
    "submission_id",
  );
  await db.deleteFrom("regrade_jobs").where("regrade_id", "=", id)
    .where("submission_id", "in", taken).execute();
}

/** Number of learners whose submissions one statement looks at. */
const LEARNERS_PER_BATCH = 10;

async function queueStaleSubmissions(db: Database, regrade: NewRegrade): Promise<void> {
  const { id, learners: { cohortId } } = regrade;
  const rows = await db.selectFrom("submissions").where("slug", "=", regrade.slug)
    .select("learner_id").distinct().execute();
  for (const ids of splitIntoBatches(rows.map((row) => row.learner_id), LEARNERS_PER_BATCH)) {
    const staleSubmissions = selectStaleSubmissions(db, regrade, regrade)
      .where("submissions.learner_id", "in", ids);
    await db.insertInto("regrade_jobs")
      .columns(["id", "regrade_id", "submission_id", "state", "deaths", "old_verdict", "old_score"])
      .expression(
        staleSubmissions.select([
          sql<string>`${sql.lit(`${id}-`)} || submissions.id`.as("id"),
          sql.lit(id).as("regrade_id"),
          "submissions.id as submission_id",
          sql.lit("queued").as("state"),
          sql.lit(0).as("deaths"),
          selectClassResult(cohortId, "verdict").as("old_verdict"),
          selectClassResult(cohortId, "score").as("old_score"),
        ]),
      )
      .execute();
  }
}

/** Cancels a dry run. Its results can still be viewed. Returns false if it was not running. */
export async function cancelRegrade(db: Database, id: string, actorId: string): Promise<boolean> {
  return await inTransaction(db, async (transaction) => {
    const { numUpdatedRows } = await transaction.updateTable("regrades")
      .set({ state: "cancelled" })
      .where("id", "=", id)
      .where("state", "=", "running")
      .executeTakeFirst();
    if (numUpdatedRows === 0n) return false;
    await recordAudit(transaction, { actorId, action: "regrade.cancel", subject: id });
    return true;
  });
}

/**
 * Resumes a cancelled dry run. Returns false if another regrade now includes some of its
 * submissions, or has made their findings count since it began.
 */
export async function resumeRegrade(db: Database, id: string, actorId: string): Promise<boolean> {
  return await inTransaction(db, async (transaction) => {
    if (await overlapsOtherRegrade(transaction, id)) return false;
    const { numUpdatedRows } = await transaction.updateTable("regrades")
      .set({ state: "running" })
      .where("id", "=", id)
      .where("state", "=", "cancelled")
      .executeTakeFirst();
    if (numUpdatedRows === 0n) return false;
    await recordAudit(transaction, { actorId, action: "regrade.resume", subject: id });
    return true;
  });
}

async function overlapsOtherRegrade(db: Database, id: string): Promise<boolean> {
  const createdAt = db.selectFrom("regrades").where("id", "=", id).select("created_at");
  const others = await db.selectFrom("regrades").where("id", "<>", id)
    .where("slug", "=", db.selectFrom("regrades").where("id", "=", id).select("slug"))
    .where((each) => each("state", "in", OPEN_REGRADE_STATES).or("applied_at", ">=", createdAt))
    .select("id").execute();
  if (others.length === 0) return false;
  const sharedJob = await db.selectFrom("regrade_jobs as own")
    .innerJoin("regrade_jobs as other", "other.submission_id", "own.submission_id")
    .innerJoin("regrades", "regrades.id", "other.regrade_id")
    .where("own.regrade_id", "=", id)
    .where("regrades.id", "<>", id)
    .where((each) =>
      each.or([
        each("regrades.state", "in", OPEN_REGRADE_STATES),
        // The dry run would undo a finding that counts, and its preview would not say so.
        each.and([
          each("regrades.scope", "=", "findings"),
          each("regrades.applied_at", ">=", createdAt),
          each("other.decision", "=", "applied"),
        ]),
      ])
    )
    .select("own.id")
    .limit(1)
    .executeTakeFirst();
  return sharedJob !== undefined;
}

export interface RegradeApproval {
  readonly policy: RegradePolicy;
  /** Reason for the regrade, which learners can read. Empty if no score decreases. */
  readonly reason: string;
  readonly actorId: string;
  /** Id of the instructor, if the regrade covers only their cohorts; null for owners. */
  readonly instructorId: string | null;
}

/**
 * Approves a finished dry run. Skips learners who have left the cohort, or who also do the exercise
 * in another instructor's cohort. Returns false if the dry run is unfinished or was approved
 * before.
 */
export async function storeRegradeApproval(
  db: Database,
  id: string,
  choice: RegradeApproval,
): Promise<boolean> {
  const { policy, reason, actorId, instructorId } = choice;
  return await inTransaction(db, async (transaction) => {
    const unfinishedJob = await transaction.selectFrom("regrade_jobs")
      .where("regrade_id", "=", id)
      .where("state", "<>", sql.lit<"done">("done"))
      .select("id")
      .limit(1)
      .executeTakeFirst();
    if (unfinishedJob !== undefined) return false;
    const approval = await transaction.updateTable("regrades")
      .set({ state: "applying", policy, reason, applied_by: actorId })
      .where("id", "=", id)
      .where("state", "=", "running")
      .returning("cohort_id as cohortId")
      .executeTakeFirst();
    if (approval === undefined) return false;
    await skipUnregradableLearners(transaction, id, { ...approval, instructorId });
    const detail = { policy, reason: reason || undefined };
    await recordAudit(transaction, { actorId, action: "regrade.apply", subject: id, detail });
    return true;
  });
}

async function skipUnregradableLearners(
  transaction: Database,
  id: string,
  learners: RegradableLearners,
): Promise<void> {
  if (learners.cohortId === null && learners.instructorId === null) return;
  await transaction.updateTable("regrade_jobs")
    .set({ decision: "left" })
    .where("regrade_id", "=", id)
    .where("submission_id", "not in", (each) =>
      each.selectFrom("regrade_jobs as own")
        .innerJoin("submissions", "submissions.id", "own.submission_id")
        .where("own.regrade_id", "=", id)
        .where(isRegradable(learners, "submissions"))
        .select("own.submission_id"))
    .execute();
}

/** Marks a regrade as completely applied. */
export async function markRegradeApplied(
  db: Database,
  id: string,
  appliedAt: string,
): Promise<void> {
  await db.updateTable("regrades")
    .set({ state: "applied", applied_at: appliedAt, lease_owner: null, lease_until_ms: null })
    .where("id", "=", id)
    .where("state", "=", "applying")
    .execute();
}

/** A new verdict that has not been applied yet. */
export interface PendingVerdictChange {
  readonly id: string;
  readonly submission_id: string;
  readonly verdict: VerdictKind;
  readonly score: number;
  readonly json: string;
  readonly graded_at: string;
}

/** Changes that improve a learner's result. */
const IMPROVING_CHANGES: readonly VerdictChange[] = ["gains pass", "higher"];

/**
 * Returns the next verdicts to apply, improvements first: a learner who has passed both before and
 * after the regrade must not lose the pass in between.
 */
export async function listPendingVerdictChanges(
  db: Database,
  regradeId: string,
  limit: number,
): Promise<PendingVerdictChange[]> {
  const pendingJobs = db.selectFrom("regrade_jobs")
    .where("regrade_id", "=", regradeId)
    .where("decision", "is", null)
    .orderBy("change")
    .orderBy("id")
    .limit(limit)
    .select(["id", "submission_id", "verdict", "score", "json", "graded_at"]);
  const improvements = await pendingJobs.where("change", "in", IMPROVING_CHANGES).execute();
  return (improvements.length > 0
    ? improvements
    : await pendingJobs.execute()) as PendingVerdictChange[];
}

/** Stores whether a submission got its new verdict or kept the old one, and how the two differ. */
export async function recordVerdictDecision(
  transaction: Database,
  jobId: string,
  decided: {
    readonly change: VerdictChange;
    readonly decision: "applied" | "kept";
    readonly old: { readonly verdict: VerdictKind; readonly score: number };
  },
): Promise<void> {
  const { change, decision, old } = decided;
  await transaction.updateTable("regrade_jobs")
    .set({ change, decision, old_verdict: old.verdict, old_score: old.score })
    .where("id", "=", jobId)
    .execute();
}

/** A verdict that a regrade has replaced. */
export interface PastVerdict {
  readonly id: string;
  readonly verdict: VerdictKind;
  readonly score: number;
  readonly createdAt: string;
  readonly replacedAt: string;
  readonly reason: string;
}

/** Lists all earlier verdicts of a submission, newest first. */
export async function listPastVerdicts(
  db: Database,
  submissionId: string,
  scope?: RosterScope,
): Promise<PastVerdict[]> {
  return await db.selectFrom("verdict_history")
    .where("submission_id", "=", submissionId)
    .orderBy("id", "desc")
    .select([
      "id",
      "verdict",
      "score",
      selectRegradeReason(scope).as("reason"),
      "created_at as createdAt",
      "replaced_at as replacedAt",
    ])
    .execute();
}

/** Returns SQL for the reason in a row of `verdict_history`. That of another cohort's regrade is empty. */
export function selectRegradeReason(scope: RosterScope): RawBuilder<string> {
  return sql`case when verdict_history.regrade_id in (
    select id from regrades where not ${isInScopeOrNone("regrades.cohort_id", scope)}
  ) then '' else verdict_history.reason end`;
}

/** A regrade with its progress. */
export interface StoredRegrade extends RegradeTable {
  readonly actor_name: string | null;
  readonly cohort_name: string | null;
  /** Number of submissions. */
  readonly all: number;
  /** Number of submissions that the dry run has graded. */
  readonly tried: number;
  /** Number of submissions with a decision about their new verdict: see `RegradeJobTable`. */
  readonly decided: number;
  /** Number of new verdicts that were applied. */
  readonly applied: number;
}

/** Lists regrades of all cohorts, or of the given ones, newest first. */
export async function listRegrades(
  db: Database,
  { limit, cohortIds }: { readonly limit: number; readonly cohortIds?: readonly string[] },
): Promise<StoredRegrade[]> {
  const rows = await selectRegrades(db)
    .$if(cohortIds !== undefined, (query) => query.where("regrades.cohort_id", "in", cohortIds!))
    .limit(limit)
    .execute();
  return await addJobCounts(db, rows);
}

export async function findRegrade(db: Database, id: string): Promise<StoredRegrade | undefined> {
  return (await addJobCounts(db, await selectRegrades(db).where("regrades.id", "=", id).execute()))[
    0
  ];
}

/** A regrade that has neither been cancelled nor applied completely. */
export type OpenRegrade = Pick<StoredRegrade, "id" | "slug" | "cohort_id" | "cohort_name">;

export async function listOpenRegrades(db: Database): Promise<OpenRegrade[]> {
  return await selectRegrades(db).where("state", "in", OPEN_REGRADE_STATES).execute();
}

function selectRegrades(db: Database) {
  return db.selectFrom("regrades")
    .leftJoin("learners", "learners.id", "regrades.created_by")
    .leftJoin("cohorts", "cohorts.id", "regrades.cohort_id")
    .where("regrades.lease_owner", "is distinct from", INCOMPLETE)
    .selectAll("regrades")
    .select(["learners.name as actor_name", "cohorts.name as cohort_name"])
    .orderBy("regrades.id", "desc");
}

async function addJobCounts<Row extends RegradeTable>(db: Database, rows: readonly Row[]) {
  const counts = await countJobs(db, rows);
  return rows.map((row) => ({ ...row, ...counts.get(row.id)! }));
}

type JobCounts = Pick<StoredRegrade, "all" | "tried" | "decided" | "applied">;

/** Counts jobs with two queries that only need an index: the rows themselves are large. */
async function countJobs(
  db: Database,
  regrades: readonly Pick<RegradeTable, "id" | "state">[],
): Promise<ReadonlyMap<string, JobCounts>> {
  const ids = regrades.map(({ id }) => id);
  if (ids.length === 0) return new Map();
  const jobs = db.selectFrom("regrade_jobs").where("regrade_id", "in", ids).groupBy("regrade_id")
    .select((each) => ["regrade_id", each.fn.countAll().as("all")]);
  const [all, waiting] = await Promise.all([
    jobs
      .select((each) => [
        each.fn.count("decision").as("decided"),
        each.fn.countAll().filterWhere("decision", "=", "applied").as("applied"),
      ])
      .execute(),
    jobs.where("state", "<>", sql.lit<"done">("done")).execute(),
  ]);
  return new Map(regrades.map(({ id, state }) => {
    const counts = all.find(({ regrade_id }) => regrade_id === id);
    const remainingJobs = waiting.find(({ regrade_id }) => regrade_id === id);
    const total = Number(counts?.all ?? 0);
    const applied = Number(counts?.applied ?? 0);
    return [id, {
      all: total,
      tried: total - Number(remainingJobs?.all ?? 0),
      decided: state === "undoing" ? total - applied : Number(counts?.decided ?? 0),
      applied,
    }];
  }));
}

/** Progress of a regrade. */
export type RegradeProgress = Pick<StoredRegrade, "state" | "all" | "tried" | "decided">;

export async function readRegradeProgress(db: Database, id: string): Promise<RegradeProgress> {
  const { state } = await db.selectFrom("regrades").where("id", "=", id).select("state")
    .executeTakeFirstOrThrow();
  const { all, tried, decided } = (await countJobs(db, [{ id, state }])).get(id)!;
  return { state, all, tried, decided };
}

/**
 * Counts a regrade's submissions by how their verdict changes. Includes only those graded so far.
 */
export async function countVerdictChanges(
  db: Database,
  regradeId: string,
): Promise<ReadonlyMap<VerdictChange, number>> {
  const rows = await db.selectFrom("regrade_jobs")
    .where("regrade_id", "=", regradeId)
    .where("change", "is not", null)
    .groupBy("change")
    .select((each) => ["change", each.fn.countAll().as("count")])
    .execute();
  return new Map(rows.map(({ change, count }) => [change!, Number(count)]));
}

/** A submission of a regrade, with the verdicts before and after. */
export interface RegradedSubmission {
  readonly id: string;
  readonly submissionId: string;
  readonly learnerId: string;
  readonly learnerName: string;
  readonly createdAt: string;
  readonly oldVerdict: VerdictKind;
  readonly oldScore: number;
  readonly verdict: VerdictKind;
  readonly score: number;
  readonly change: VerdictChange;
  readonly decision: RegradeJobTable["decision"];
  /** JSON of the new verdict. */
  readonly json: string;
  /** JSON of the previous verdict: the current one, or the one that was replaced. */
  readonly oldJson: string;
}

export interface RegradeResultsQuery {
  readonly change: VerdictChange;
  readonly after: string;
  readonly limit: number;
  /** Only submissions of the learners who match: see `findPeople`. */
  readonly search?: string;
  /** The rosters from which names come. Default: all. */
  readonly rosters?: RosterScope;
}

/** Lists graded submissions of a regrade with a given change, in the order of submission. */
export async function listRegradeResults(
  db: Database,
  regradeId: string,
  page: RegradeResultsQuery,
): Promise<RegradedSubmission[]> {
  const { search = "", rosters } = page;
  const ids = search === "" ? undefined : await findPeople(db, search, rosters);
  return await db.selectFrom("regrade_jobs as job")
    .innerJoin("submissions", "submissions.id", "job.submission_id")
    .innerJoin("learners", "learners.id", "submissions.learner_id")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .leftJoin(
      "verdict_history as past",
      (join) =>
        join.onRef("past.submission_id", "=", "job.submission_id")
          .onRef("past.regrade_id", "=", "job.regrade_id"),
    )
    .where("job.regrade_id", "=", regradeId)
    .where("job.change", "=", page.change)
    .where("job.id", ">", page.after)
    .$if(ids !== undefined, (query) => query.where(isAmong(db, "learners.id", ids!)))
    .orderBy("job.id")
    .limit(page.limit)
    .select((each) => [
      "job.id",
      "job.submission_id as submissionId",
      "learners.id as learnerId",
      rosterName(rosters).as("learnerName"),
      "submissions.created_at as createdAt",
      "job.old_verdict as oldVerdict",
      "job.old_score as oldScore",
      "job.verdict",
      "job.score",
      "job.change",
      "job.decision",
      "job.json",
      each.fn.coalesce("past.json", "verdicts.json").as("oldJson"),
    ])
    .execute() as RegradedSubmission[];
}

/**
 * Lists a learner's submissions to an exercise that had passed until a regrade replaced the
 * verdict.
 */
export async function listLostPasses(
  db: Database,
  learnerId: string,
  slug: string,
): Promise<{ submissionId: string; replacedAt: string; reason: string }[]> {
  return await db.selectFrom("submissions")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .innerJoin("verdict_history as past", "past.submission_id", "submissions.id")
    .where("submissions.learner_id", "=", learnerId)
    .where("submissions.slug", "=", slug)
    .where("verdicts.verdict", "<>", "passed")
    .where("past.verdict", "=", "passed")
    .orderBy("past.id", "desc")
    .select([
      "submissions.id as submissionId",
      "past.replaced_at as replacedAt",
      "past.reason",
    ])
    .execute();
}
