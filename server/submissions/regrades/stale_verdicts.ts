/**
 * Finds the verdicts that a regrade may change. `isRegradable` selects the learners, and
 * `selectStaleSubmissions` their submissions. `isChangeAllowed` in `lib/verdict_change.ts` then
 * decides whether a new verdict replaces the old one.
 */
import { type RawBuilder, type SelectQueryBuilder, sql, type SqlBool } from "kysely";
import { selectClassResult } from "@/server/classes/grades/kept_attempts.ts";
import { selectBrokenRule } from "@/server/classes/grades/uncounted_submissions.ts";
import type { Database, RegradeTable, Schema } from "@/server/db/schema.ts";
import { isRealLearner } from "@/server/people/made_up_learners.ts";

/** Version of the grader and the engine, for one exercise in one language. */
interface VersionHashes {
  readonly graderHash: string;
  readonly engineHash: string;
}

/** Current version of the grader and engine, for one exercise in the default language. */
export interface GraderVersion extends VersionHashes {
  readonly slug: string;
  /**
   * Versions for the exercise's other languages. They change whenever the default language's does.
   * No two languages have the same hashes, so a verdict can only match those of its own.
   */
  readonly otherLanguages?: readonly VersionHashes[];
}

/** Describes the learners whose verdicts a regrade may change. */
export interface RegradableLearners {
  /** Only members of this cohort; null for all learners. */
  readonly cohortId: string | null;
  /**
   * Set for instructors: learners who also do the exercise in another instructor's cohort are
   * excluded, since a verdict counts in both, unless that one is archived. Null for owners.
   */
  readonly instructorId: string | null;
}

/**
 * Counts the verdicts of an exercise that come from an earlier version of its grader or of the
 * engine.
 */
export interface StaleVerdictCounts {
  /** Number of all verdicts of the exercise, including current ones. */
  readonly all: number;
  /** Number of outdated verdicts, one for each submission. */
  readonly submissions: number;
  /** Number of learners with outdated verdicts. */
  readonly learners: number;
  /** Number of outdated verdicts from another version of the grader. */
  readonly byOtherGrader: number;
  /** Number of outdated verdicts from another version of the engine. */
  readonly byOtherEngine: number;
  /** Number of further verdicts that an earlier regrade kept on purpose. */
  readonly kept: number;
}

const ZERO_COUNTS: StaleVerdictCounts = {
  all: 0,
  submissions: 0,
  learners: 0,
  byOtherGrader: 0,
  byOtherEngine: 0,
  kept: 0,
};

/** Counts the outdated verdicts that a regrade may change, per exercise. */
export async function countStaleVerdicts(
  db: Database,
  graders: readonly GraderVersion[],
  learners: RegradableLearners,
): Promise<ReadonlyMap<string, StaleVerdictCounts>> {
  const counts = new Map<
    string,
    { -readonly [Key in keyof StaleVerdictCounts]: StaleVerdictCounts[Key] }
  >(
    graders.map(({ slug }) => [slug, { ...ZERO_COUNTS }]),
  );
  if (graders.length === 0) return counts;
  const keptCounts = await countKeptVerdicts(db, graders, learners);
  const uncounted = await countUncountedVerdicts(db, learners);
  const dueAnyway = await countByTally(
    selectVerdicts(db, learners).where(isDueAnyway(graders, learners))
      .where(isCountedIn(learners, "submissions.id")),
  );
  const versionsBySlug = new Map(graders.map((grader) => [grader.slug, listVersions(grader)]));
  const learnerIdsBySlug = new Map<string, Set<string>>();
  for (const row of await listTallies(db, learners)) {
    const exerciseCounts = counts.get(row.slug);
    if (exerciseCounts === undefined) continue;
    const key = tallyKey(row);
    const verdictCount = Number(row.verdicts) - (uncounted.get(key) ?? 0);
    exerciseCounts.all += verdictCount;
    const versions = versionsBySlug.get(row.slug)!;
    const hasGrader = ({ graderHash }: VersionHashes) => graderHash === row.grader_hash;
    const hasEngine = ({ engineHash }: VersionHashes) => engineHash === row.engine_hash;
    const isCurrent = versions.some((version) => hasGrader(version) && hasEngine(version));
    const keptCount = isCurrent ? 0 : keptCounts.get(key) ?? 0;
    exerciseCounts.kept += keptCount;
    const staleCount = isCurrent ? dueAnyway.get(key) ?? 0 : verdictCount - keptCount;
    if (staleCount <= 0) continue;
    exerciseCounts.submissions += staleCount;
    if (!versions.some(hasGrader)) exerciseCounts.byOtherGrader += staleCount;
    if (!versions.some(hasEngine)) exerciseCounts.byOtherEngine += staleCount;
    learnerIdsBySlug.set(
      row.slug,
      (learnerIdsBySlug.get(row.slug) ?? new Set()).add(row.learner_id),
    );
  }
  for (const [slug, ids] of learnerIdsBySlug) counts.get(slug)!.learners = ids.size;
  return counts;
}

export function listVersions(grader: GraderVersion): VersionHashes[] {
  return [grader, ...grader.otherLanguages ?? []];
}

/** Returns an SQL condition: the row's hashes are those of a current grader, in any language. */
export function hasCurrentHashes(
  table: "verdicts" | "regrades" | "regrade_jobs" | "deep_checks",
  graders: readonly GraderVersion[],
): RawBuilder<SqlBool> {
  const [grader, engine] = [sql.ref(`${table}.grader_hash`), sql.ref(`${table}.engine_hash`)];
  const matches = graders.flatMap(listVersions).map(({ graderHash, engineHash }) =>
    sql`(${grader} = ${graderHash} and ${engine} = ${engineHash})`
  );
  return sql`(${sql.join(matches, sql` or `)})`;
}

/**
 * Returns an SQL condition for the job of a regrade with the current grader: it kept the old
 * verdict, and the version for the submission's language has not changed since.
 */
function isStillKept(graders: readonly GraderVersion[]): RawBuilder<SqlBool> {
  return sql`(regrade_jobs.decision = 'kept'
    and (regrade_jobs.engine_hash is null or ${hasCurrentHashes("regrade_jobs", graders)}))`;
}

/**
 * Returns an SQL condition: a submission needs a regrade whatever its hashes are. Either the grader
 * had an error, or the cohort is archived with another result that it has not kept on purpose.
 */
function isDueAnyway(
  graders: readonly GraderVersion[],
  { cohortId }: RegradableLearners,
): RawBuilder<SqlBool> {
  return sql`submissions.id in (
    select submission_id from verdicts where verdict = 'our fault'
    union select kept.id from kept_attempts as kept
    where kept.cohort_id = ${cohortId}
      and (kept.verdict, kept.score)
        <> (select verdict, score from verdicts where submission_id = kept.id)
      and (kept.verdict = 'our fault' or not exists (select 1 from regrade_jobs
        join regrades on regrades.id = regrade_jobs.regrade_id
        where regrade_jobs.submission_id = kept.id and regrades.cohort_id = kept.cohort_id
          and ${isStillKept(graders)} and ${hasCurrentHashes("regrades", graders)})))`;
}

/** Returns an SQL condition: the submission with this id counts in the cohort, if there is one. */
export function isCountedIn({ cohortId }: RegradableLearners, id: string): RawBuilder<SqlBool> {
  if (cohortId === null) return sql`true`;
  const isCounted = sql<SqlBool>`${selectBrokenRule(cohortId)} is null`;
  if (id === "submissions.id") return isCounted;
  return sql`exists (select 1 from submissions where submissions.id = ${
    sql.ref(id)
  } and ${isCounted})`;
}

type VerdictTally = Awaited<ReturnType<typeof listTallies>>[number];

async function listTallies(db: Database, learners: RegradableLearners) {
  return await db.selectFrom("gradings")
    .where(isRegradable(learners, "gradings"))
    .select(["learner_id", "slug", "grader_hash", "engine_hash", "verdicts"])
    .execute();
}

function tallyKey(row: Omit<VerdictTally, "verdicts">): string {
  return [row.slug, row.grader_hash, row.engine_hash, row.learner_id].join(" ");
}

/** Counts verdicts that a regrade with the current grader deliberately did not change. */
async function countKeptVerdicts(
  db: Database,
  graders: readonly GraderVersion[],
  learners: RegradableLearners,
): Promise<ReadonlyMap<string, number>> {
  const regradeIds = await listAppliedRegradeIds(db, graders);
  if (regradeIds.length === 0) return new Map();
  const keptIds = db.selectFrom("regrade_jobs").where("regrade_id", "in", regradeIds)
    .where(isStillKept(graders)).select("submission_id");
  return await countByTally(
    selectVerdicts(db, learners).where("submissions.id", "in", keptIds)
      .where(isCountedIn(learners, "submissions.id"))
      .where(({ not }) => not(isDueAnyway(graders, learners))),
  );
}

/** Counts the verdicts of members' submissions that the cohort does not count. */
async function countUncountedVerdicts(
  db: Database,
  learners: RegradableLearners,
): Promise<ReadonlyMap<string, number>> {
  if (learners.cohortId === null) return new Map();
  // Checking each submission is slow, so look only where a standing has fewer attempts.
  const hasUncounted = sql<SqlBool>`(submissions.learner_id, submissions.slug) in (
    select learner_id, slug from gradings where ${isRegradable(learners, "gradings")}
    group by learner_id, slug
    having sum(verdicts) > coalesce((select attempts from standings
      where standings.cohort_id = ${learners.cohortId}
        and standings.learner_id = gradings.learner_id and standings.slug = gradings.slug), 0))`;
  return await countByTally(
    selectVerdicts(db, { ...learners, cohortId: null }).where(hasUncounted)
      .where(({ not }) => not(isCountedIn(learners, "submissions.id"))),
  );
}

function selectVerdicts(db: Database, learners: RegradableLearners): SubmissionsWithVerdicts {
  return db.selectFrom("submissions")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .where(isRegradable(learners, "submissions"));
}

async function countByTally(
  verdicts: SubmissionsWithVerdicts,
): Promise<ReadonlyMap<string, number>> {
  const rows = await verdicts
    .groupBy(["submissions.slug", "submissions.learner_id"])
    .groupBy(["verdicts.grader_hash", "verdicts.engine_hash"])
    .select(["submissions.slug", "submissions.learner_id"])
    .select(["verdicts.grader_hash", "verdicts.engine_hash"])
    .select((each) => each.fn.countAll().as("count"))
    .execute();
  return new Map(rows.map((row) => [tallyKey(row), Number(row.count)]));
}

/** Lists regrades with the current graders, which may have kept verdicts on purpose. */
async function listAppliedRegradeIds(
  db: Database,
  graders: readonly GraderVersion[],
): Promise<string[]> {
  const rows = await db.selectFrom("regrades").where("state", "in", ["applying", "applied"])
    .select(["id", "slug", "grader_hash", "engine_hash"]).execute();
  const isCurrent = (row: typeof rows[number]) =>
    graders.some(({ slug, graderHash, engineHash }) =>
      slug === row.slug && graderHash === row.grader_hash && engineHash === row.engine_hash
    );
  return rows.filter(isCurrent).map(({ id }) => id);
}

type SubmissionsWithVerdicts = SelectQueryBuilder<
  Schema,
  "submissions" | "verdicts",
  Record<never, never>
>;

/** States of an unfinished regrade. */
export const OPEN_REGRADE_STATES: readonly RegradeTable["state"][] = [
  "running",
  "applying",
  "undoing",
];

/**
 * Selects the submissions for a new regrade: they count in its cohort, and their verdicts are
 * outdated, were not kept on purpose, and are in no active regrade.
 */
export function selectStaleSubmissions(
  db: Database,
  grader: GraderVersion,
  { scope, learners }: {
    readonly scope: RegradeTable["scope"];
    readonly learners: RegradableLearners;
  },
): SubmissionsWithVerdicts {
  const hasJob = (
    condition: RawBuilder<SqlBool>,
  ): RawBuilder<
    SqlBool
  > => sql`exists (select 1 from regrade_jobs join regrades on regrades.id = regrade_jobs.regrade_id
      where regrade_jobs.submission_id = submissions.id and ${condition})`;
  const isKept = hasJob(
    sql`${isStillKept([grader])} and ${hasCurrentHashes("regrades", [grader])}`,
  );
  const isOpen = hasJob(sql`regrades.state in (${sql.join(OPEN_REGRADE_STATES)})`);
  return selectVerdicts(db, learners)
    .where("submissions.slug", "=", grader.slug)
    .where(isCountedIn(learners, "submissions.id"))
    .where(({ not, or }) =>
      or([
        not(or([hasCurrentHashes("verdicts", [grader]), isKept])),
        isDueAnyway([grader], learners),
      ])
    )
    .where(({ not }) => not(isOpen))
    .$if(scope === "latest", (query) => query.where(isLatest(learners)))
    .$if(scope === "best", (query) => query.where(isBest(learners)));
}

function isLatest(learners: RegradableLearners): RawBuilder<SqlBool> {
  return sql`not exists (select 1 from submissions as later
    where later.learner_id = submissions.learner_id and later.slug = submissions.slug
      and later.id > submissions.id and ${isCountedIn(learners, "later.id")})`;
}

/** A submission with a grader error may be the best one, so it always qualifies. */
function isBest(learners: RegradableLearners): RawBuilder<SqlBool> {
  const { cohortId } = learners;
  // A repeater's best submission may be one that their class does not count.
  const isRival = cohortId !== null ? isCountedIn(learners, "other.id") : sql`not exists (
    select 1 from class_submissions where submission_id = other.id and status = 'earlier class')`;
  return sql`(${selectClassResult(cohortId, "verdict")} = 'our fault'
    or not exists (select 1 from submissions as other
      join verdicts as better on better.submission_id = other.id
      where other.learner_id = submissions.learner_id and other.slug = submissions.slug
        and (${selectClassResult(cohortId, "score", "better")}, other.id)
          > (${selectClassResult(cohortId, "score")}, submissions.id)
        and ${isRival}))`;
}

/** Returns an SQL condition: a regrade may change this learner's verdicts for this exercise. */
export function isRegradable(
  { cohortId, instructorId }: RegradableLearners,
  table: "submissions" | "gradings" | "deep_checks",
): RawBuilder<SqlBool> {
  const [learner, slug] = [sql.ref(`${table}.learner_id`), sql.ref(`${table}.slug`)];
  const isReal = isRealLearner(`${table}.learner_id`);
  const isMember = cohortId === null ? isReal : sql`${isReal} and ${learner} in (
    select learner_id from memberships where cohort_id = ${cohortId})`;
  return instructorId === null ? sql`${isMember}` : sql`${isMember} and not exists (
    select 1 from memberships as elsewhere
    join cohort_exercises on cohort_exercises.cohort_id = elsewhere.cohort_id
    join cohorts on cohorts.id = elsewhere.cohort_id and cohorts.archived_at is null
    where elsewhere.learner_id = ${learner}
      and cohort_exercises.slug = ${slug}
      and elsewhere.cohort_id not in (
        select cohort_id from cohort_instructors where learner_id = ${instructorId}))`;
}
