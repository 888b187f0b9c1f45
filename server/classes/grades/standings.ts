import { sql } from "kysely";
import type { Outcome } from "@/lib/verdict_change.ts";
import type { Database, StandingTable } from "@/server/db/schema.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import type { TimedExercise } from "../due_times/learner_due_time.ts";
import type { LateWorkTerms } from "../due_times/late_score.ts";
import { readSchedule, type Schedule } from "../due_times/schedule.ts";
import { selectKeptAttempts } from "./kept_attempts.ts";
import { type GradedAttempt, type ManualGrade, summarizeAttempts } from "./summarize_attempts.ts";
import { listMemberIds } from "../roster/list_member_ids.ts";
import { listUncountedWork, selectBrokenRule } from "./uncounted_submissions.ts";

/** Selects the standings (members' results in exercises) to refresh. An omitted field means all. */
export interface StandingScope {
  /** Default: all that are not archived. Final grades change only by an act in their own cohort. */
  readonly cohortId?: string;
  readonly learnerId?: string;
  readonly slug?: string;
}

/**
 * Recomputes standings from submissions, verdicts, due times and manual grades. Call it in the
 * transaction that changes one of these, so that pages always show consistent data. The scope must
 * name at least the cohort or the learner. Standings that stay the same are not written.
 */
export async function refreshStandings(db: Database, scope: StandingScope): Promise<void> {
  const { learnerId, slug } = scope;
  for (const cohort of await listCohortTerms(db, scope)) {
    const learnerIds = learnerId === undefined ? await listMemberIds(db, cohort.id) : [learnerId];
    await refreshMembers(db, cohort, learnerIds, slug);
  }
}

/** Like `refreshStandings`, for several members of a cohort. */
export async function refreshStandingsOfMembers(
  db: Database,
  cohortId: string,
  learnerIds: readonly string[],
  slug?: string,
): Promise<void> {
  const [cohort] = await listCohortTerms(db, { cohortId });
  await refreshMembers(db, cohort, learnerIds, slug);
}

/**
 * Recomputes standings after a change of due times, late rules or extensions. That affects only
 * those with a submission after the earliest due time of any section, which are usually few.
 *
 * @param exercises the affected exercises. List one twice if its due time has moved: with the old
 *   time and with the new one.
 * @param learnerIds the affected members. Default: all.
 */
export async function refreshLateStandings(
  db: Database,
  cohortId: string,
  exercises: readonly Pick<TimedExercise, "slug" | "due_at">[],
  learnerIds?: readonly string[],
): Promise<void> {
  const [cohort] = await listCohortTerms(db, { cohortId });
  const affectedIds = learnerIds && new Set(learnerIds);
  const sectionTimes = await db.selectFrom("section_due_times").where("cohort_id", "=", cohortId)
    .selectAll().execute();
  for (const [slug, versions] of Map.groupBy(exercises, (exercise) => exercise.slug)) {
    const [earliestDueAt] = [...versions, ...sectionTimes.filter((each) => each.slug === slug)]
      .flatMap(({ due_at }) => due_at ?? []).toSorted();
    if (earliestDueAt === undefined) continue;
    const rows = await db.selectFrom("standings")
      .where("cohort_id", "=", cohortId)
      .where("slug", "=", slug)
      .where("last_at", ">", earliestDueAt)
      .select("learner_id")
      .execute();
    const lateIds = rows.map((row) => row.learner_id).filter((id) => affectedIds?.has(id) ?? true);
    if (lateIds.length > 0) await refreshMembers(db, cohort, lateIds, slug);
  }
}

/**
 * Changes one of a cohort's rules in `selectBrokenRule`, and recomputes the standings with
 * submissions that did not count before. A new rule spares earlier work, so no other one changes.
 *
 * @param slugs the affected exercises. Default: all.
 */
export async function refreshAfterRuleChange(
  db: Database,
  { cohortId, slugs }: { readonly cohortId: string; readonly slugs?: readonly string[] },
  change: () => Promise<unknown>,
): Promise<void> {
  const work = slugs?.length === 0 ? [] : await listUncountedWork(db, cohortId, slugs);
  await change();
  for (const [slug, rows] of Map.groupBy(work, (row) => row.slug)) {
    await refreshStandingsOfMembers(db, cohortId, rows.map((row) => row.learner_id), slug);
  }
}

/** A member's grade in an exercise, before and after a change. */
export interface StandingChange {
  readonly learnerId: string;
  readonly before: Pick<StandingTable, "state" | "score" | "override_id">;
  readonly after: StandingChange["before"];
}

/**
 * Computes the grades that members would have with other verdicts. Stores nothing.
 *
 * @param outcomes the other verdicts, by the id of their submission.
 */
export async function previewStandings(
  db: Database,
  scope: {
    readonly cohortId: string;
    readonly learnerIds: readonly string[];
    readonly slug: string;
  },
  outcomes: ReadonlyMap<string, Outcome>,
): Promise<StandingChange[]> {
  const [cohort] = await listCohortTerms(db, { cohortId: scope.cohortId });
  const changes: StandingChange[] = [];
  for await (const batch of listBatches(db, cohort, scope.learnerIds, scope.slug)) {
    const current = await computeStandings(db, batch);
    for (const after of await computeStandings(db, batch, outcomes)) {
      const before = current.find(({ learner_id }) => learner_id === after.learner_id) ?? after;
      changes.push({ learnerId: after.learner_id, before, after });
    }
  }
  return changes;
}

/**
 * Computes the standings of roster entries without a member, from the attempts and manual grades that
 * they hold. `learner_id` is the entry's id. Few entries hold any, so these are not stored.
 */
export async function listEntryStandings(db: Database, cohortId: string): Promise<Standing[]> {
  const entryIds = db.selectFrom("roster").where("cohort_id", "=", cohortId)
    .where("learner_id", "is", null).select("id");
  const attempts = await selectKeptAttempts(db, cohortId).where("entry_id", "in", entryIds)
    .select("entry_id as learner_id").$narrowType<{ learner_id: string }>().execute();
  const grades = await selectManualGrades(db, cohortId).where("entry_id", "in", entryIds)
    .select("entry_id as learner_id").$narrowType<{ learner_id: string }>().execute();
  if (attempts.length + grades.length === 0) return [];
  const [cohort] = await listCohortTerms(db, { cohortId });
  const lateTermsOf = createLateTerms(cohort, await readSchedule(db, cohortId));
  return summarizeWork({ cohortId, lateTermsOf }, attempts, grades);
}

type CohortTerms = Awaited<ReturnType<typeof listCohortTerms>>[number];

async function listCohortTerms(db: Database, { cohortId, learnerId, slug }: StandingScope) {
  if (cohortId === undefined && learnerId === undefined) {
    throw new RangeError("Cannot refresh all standings at once: name a class or a learner");
  }
  // An exercise that an archived cohort lacks has no final grade, and may be added later.
  const isOpen = sql<boolean>`(archived_at is null or ${
    slug === undefined ? sql`false` : sql`not exists (select 1 from cohort_exercises
      where cohort_id = cohorts.id and slug = ${slug})`
  })`;
  return await db.selectFrom("cohorts")
    .$if(cohortId === undefined, (query) => query.where(isOpen))
    .$if(cohortId !== undefined, (query) => query.where("cohorts.id", "=", cohortId!))
    .$if(
      learnerId !== undefined,
      (query) =>
        query.where("cohorts.id", "in", (each) =>
          each.selectFrom("memberships")
            .where("learner_id", "=", learnerId!)
            .select("cohort_id")),
    )
    .select(["id", "time_zone", "late_rule", "late_percent"])
    .select(["late_refused_since", "late_percent_before", "late_days_max", "late_days_since"])
    .execute();
}

/** Number of members whose work is read at once. Other requests wait for one such batch. */
const MEMBERS_PER_BATCH = { oneExercise: 40, allExercises: 10 };

interface MemberBatch {
  readonly cohortId: string;
  readonly learnerIds: readonly string[];
  /** Undefined: all exercises, including those that do not belong to the cohort. */
  readonly slug: string | undefined;
  readonly lateTermsOf: (key: StandingKey) => LateWorkTerms;
}

async function refreshMembers(
  db: Database,
  cohort: CohortTerms,
  learnerIds: readonly string[],
  slug: string | undefined,
): Promise<void> {
  for await (const batch of listBatches(db, cohort, learnerIds, slug)) {
    await storeStandings(db, batch, await computeStandings(db, batch));
  }
}

async function* listBatches(
  db: Database,
  cohort: CohortTerms,
  allLearnerIds: readonly string[],
  slug: string | undefined,
): AsyncGenerator<MemberBatch> {
  const batchSize = MEMBERS_PER_BATCH[slug === undefined ? "allExercises" : "oneExercise"];
  for (const learnerIds of splitIntoBatches(allLearnerIds, batchSize)) {
    const lateTermsOf = createLateTerms(cohort, await readSchedule(db, cohort.id, learnerIds));
    yield { cohortId: cohort.id, learnerIds, slug, lateTermsOf };
  }
}

function createLateTerms(cohort: CohortTerms, { dueTimeOf }: Schedule): MemberBatch["lateTermsOf"] {
  const { late_refused_since: until, late_percent_before: percent, time_zone: timeZone } = cohort;
  const { late_days_max: days, late_days_since: since } = cohort;
  return (key) => ({
    dueAt: dueTimeOf(key.learner_id, key.slug),
    timeZone,
    rule: cohort.late_rule,
    percent: cohort.late_percent,
    acceptedBefore: until === null ? undefined : { until, percent: percent ?? 0 },
    limit: days === null ? undefined : { days, since: since ?? "" },
  });
}

type StandingKey = Pick<StandingTable, "learner_id" | "slug">;
export type Standing = Omit<StandingTable, "updated_at">;
type Attempt = StandingKey & GradedAttempt & { readonly id: string };

function formatKey({ learner_id, slug }: StandingKey): string {
  return `${learner_id} ${slug}`;
}

async function computeStandings(
  db: Database,
  batch: MemberBatch,
  outcomes?: ReadonlyMap<string, Outcome>,
): Promise<Standing[]> {
  const stored = await listAttempts(db, batch);
  const attempts = outcomes
    ? stored.map((attempt) => ({ ...attempt, ...outcomes.get(attempt.id) }))
    : stored;
  const { cohortId, learnerIds, slug } = batch;
  const grades = await selectManualGrades(db, cohortId).where("learner_id", "in", learnerIds)
    .$if(slug !== undefined, (query) => query.where("slug", "=", slug!))
    .select("learner_id").$narrowType<{ learner_id: string }>().execute();
  return summarizeWork(batch, attempts, grades);
}

/** Attempts and manual grades must be sorted, oldest first. */
function summarizeWork(
  { cohortId, lateTermsOf }: Pick<MemberBatch, "cohortId" | "lateTermsOf">,
  allAttempts: readonly Attempt[],
  grades: readonly (StandingKey & ManualGrade)[],
): Standing[] {
  const attemptsByKey = Map.groupBy(allAttempts, formatKey);
  const gradesByKey = Map.groupBy(grades, formatKey);
  return [...new Set([...attemptsByKey.keys(), ...gradesByKey.keys()])].map((key) => {
    const attempts = attemptsByKey.get(key) ?? [];
    const newestGrade = gradesByKey.get(key)?.at(-1);
    const { learner_id, slug } = newestGrade ?? attempts[0];
    const summary = summarizeAttempts(attempts, lateTermsOf({ learner_id, slug }), newestGrade);
    return { cohort_id: cohortId, learner_id, slug, ...summary };
  });
}

/** Lists the submissions that count and the kept attempts, whose results take precedence. */
async function listAttempts(db: Database, batch: MemberBatch): Promise<Attempt[]> {
  const { cohortId, learnerIds, slug } = batch;
  const submissions = await listCountedSubmissions(db, batch);
  const kept = await selectKeptAttempts(db, cohortId).where("learner_id", "in", learnerIds)
    .$if(slug !== undefined, (query) => query.where("slug", "=", slug!))
    .select("learner_id").$narrowType<{ learner_id: string }>().execute();
  if (kept.length === 0) return submissions;
  const attempts = new Map(submissions.map((each) => [each.id, each]));
  for (const each of kept) attempts.set(each.id, { ...attempts.get(each.id), ...each });
  return [...attempts.values()].sort((one, other) => one.id < other.id ? -1 : 1);
}

async function listCountedSubmissions(
  db: Database,
  { cohortId, learnerIds, slug }: MemberBatch,
): Promise<Attempt[]> {
  return await db.selectFrom("submissions")
    .leftJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .leftJoin(
      "failures",
      (join) =>
        join.onRef("failures.submission_id", "=", "submissions.id").on("failures.place", "=", 0),
    )
    .where("submissions.learner_id", "in", learnerIds)
    .$if(slug !== undefined, (query) => query.where("submissions.slug", "=", slug!))
    .where(selectBrokenRule(cohortId), "is", null)
    .orderBy("submissions.learner_id")
    .orderBy("submissions.slug")
    .orderBy("submissions.id")
    .select([
      "submissions.id",
      "submissions.learner_id",
      "submissions.slug",
      "submissions.created_at as createdAt",
      "verdicts.verdict",
      "verdicts.score",
      "submissions.passed_checks as passedChecks",
      "failures.check_name as failedCheck",
    ])
    .execute();
}

function selectManualGrades(db: Database, cohortId: string) {
  return db.selectFrom("overrides")
    .where("cohort_id", "=", cohortId)
    .where("withdrawn_at", "is", null)
    .orderBy("id")
    .select(["id", "slug", "state", "score"]);
}

/** Replaces the stored standings of a batch. Writes only those that differ. */
async function storeStandings(
  db: Database,
  { cohortId, learnerIds, slug }: MemberBatch,
  standings: readonly Standing[],
): Promise<void> {
  const storedRows = await db.selectFrom("standings")
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "in", learnerIds)
    .$if(slug !== undefined, (query) => query.where("slug", "=", slug!))
    .selectAll()
    .execute();
  const staleRows = new Map(storedRows.map((row) => [formatKey(row), row]));
  const newRows: StandingTable[] = [];
  const updatedAt = new Date().toISOString();
  for (const standing of standings) {
    const key = formatKey(standing);
    if (isStoredAs(standing, staleRows.get(key))) staleRows.delete(key);
    else newRows.push({ ...standing, updated_at: updatedAt });
  }
  for (const [learnerId, rows] of Map.groupBy(staleRows.values(), (row) => row.learner_id)) {
    await db.deleteFrom("standings")
      .where("cohort_id", "=", cohortId)
      .where("learner_id", "=", learnerId)
      .where("slug", "in", rows.map((row) => row.slug))
      .execute();
  }
  for (const rows of splitIntoBatches(newRows)) {
    await db.insertInto("standings").values(rows).execute();
  }
}

function isStoredAs(standing: Standing, row: StandingTable | undefined): boolean {
  const columns = Object.keys(standing) as (keyof Standing)[];
  return row !== undefined && columns.every((column) => row[column] === standing[column]);
}
