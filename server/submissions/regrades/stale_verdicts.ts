/**
 * Finds the verdicts that a regrade may change. `isRegradable` selects the learners, and
 * `selectStaleSubmissions` their submissions. `isChangeAllowed` in `lib/verdict_change.ts` then
 * decides whether a new verdict replaces the old one.
 */
import { type RawBuilder, type SelectQueryBuilder, sql, type SqlBool } from "kysely";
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
  const keptCounts = await countKeptVerdicts(db, graders, learners);
  const versionsBySlug = new Map(graders.map((grader) => [grader.slug, listVersions(grader)]));
  const learnerIdsBySlug = new Map<string, Set<string>>();
  for (const row of await listTallies(db, learners)) {
    const exerciseCounts = counts.get(row.slug);
    if (exerciseCounts === undefined) continue;
    const verdictCount = Number(row.verdicts);
    exerciseCounts.all += verdictCount;
    const versions = versionsBySlug.get(row.slug)!;
    const hasGrader = ({ graderHash }: VersionHashes) => graderHash === row.grader_hash;
    const hasEngine = ({ engineHash }: VersionHashes) => engineHash === row.engine_hash;
    if (versions.some((version) => hasGrader(version) && hasEngine(version))) continue;
    const keptCount = Number(keptCounts.get(tallyKey(row)) ?? 0);
    exerciseCounts.kept += keptCount;
    if (verdictCount <= keptCount) continue;
    exerciseCounts.submissions += verdictCount - keptCount;
    if (!versions.some(hasGrader)) exerciseCounts.byOtherGrader += verdictCount - keptCount;
    if (!versions.some(hasEngine)) exerciseCounts.byOtherEngine += verdictCount - keptCount;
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
  table: "verdicts" | "regrade_jobs" | "deep_checks",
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
  const keptCounts = new Map<string, number>();
  const regradeIds = await listAppliedRegradeIds(db, graders);
  if (regradeIds.length === 0) return keptCounts;
  const rows = await db.selectFrom("regrade_jobs")
    .innerJoin("submissions", "submissions.id", "regrade_jobs.submission_id")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .where("regrade_jobs.regrade_id", "in", regradeIds)
    .where(isStillKept(graders))
    .where(isRegradable(learners, "submissions"))
    .groupBy(["submissions.slug", "submissions.learner_id"])
    .groupBy(["verdicts.grader_hash", "verdicts.engine_hash"])
    .select(["submissions.slug", "submissions.learner_id"])
    .select(["verdicts.grader_hash", "verdicts.engine_hash"])
    .select((each) => each.fn.count("submissions.id").distinct().as("count"))
    .execute();
  for (const { count, ...row } of rows) keptCounts.set(tallyKey(row), Number(count));
  return keptCounts;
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
 * Selects the submissions for a new regrade: their verdicts are outdated, were not kept on purpose,
 * and are in no active regrade.
 */
export function selectStaleSubmissions(
  db: Database,
  grader: GraderVersion,
  { scope, learners }: {
    readonly scope: RegradeTable["scope"];
    readonly learners: RegradableLearners;
  },
): SubmissionsWithVerdicts {
  const { slug, graderHash, engineHash } = grader;
  return db.selectFrom("submissions")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .where("submissions.slug", "=", slug)
    .where(isRegradable(learners, "submissions"))
    .where(({ not }) => not(hasCurrentHashes("verdicts", [grader])))
    .where((each) =>
      each.not(each.exists(
        each.selectFrom("regrade_jobs")
          .innerJoin("regrades", "regrades.id", "regrade_jobs.regrade_id")
          .whereRef("regrade_jobs.submission_id", "=", "submissions.id")
          .where((one) =>
            one.or([
              one("regrades.state", "in", OPEN_REGRADE_STATES),
              one.and([
                isStillKept([grader]),
                one("regrades.grader_hash", "=", graderHash),
                one("regrades.engine_hash", "=", engineHash),
              ]),
            ])
          )
          .select(sql.lit(1).as("one")),
      ))
    )
    .$if(scope === "latest", (query) =>
      query.where((each) =>
        each.not(each.exists(
          each.selectFrom("submissions as later")
            .whereRef("later.learner_id", "=", "submissions.learner_id")
            .whereRef("later.slug", "=", "submissions.slug")
            .whereRef("later.id", ">", "submissions.id")
            .select(sql.lit(1).as("one")),
        ))
      ))
    .$if(scope === "best", (query) =>
      query.where((each) =>
        each.not(each.exists(
          each.selectFrom("submissions as other")
            .innerJoin("verdicts as better", "better.submission_id", "other.id")
            .whereRef("other.learner_id", "=", "submissions.learner_id")
            .whereRef("other.slug", "=", "submissions.slug")
            // A submission with a grader error may be the best one.
            .where("verdicts.verdict", "<>", "our fault")
            // A repeater's best submission may be one that their class does not count.
            .where(sql<boolean>`not exists (select 1 from class_submissions
              where submission_id = other.id and status = 'earlier class')`)
            .where((one) =>
              one.or([
                one("better.score", ">", one.ref("verdicts.score")),
                one.and([
                  one("better.score", "=", one.ref("verdicts.score")),
                  one("other.id", ">", one.ref("submissions.id")),
                ]),
              ])
            )
            .select(sql.lit(1).as("one")),
        ))
      )) as unknown as SubmissionsWithVerdicts;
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
