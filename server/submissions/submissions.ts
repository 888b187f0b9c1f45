import { type SelectQueryBuilder, sql } from "kysely";
import type { LanguageName } from "@/languages/languages.ts";
import type { VerdictKind } from "@/lib/verdict_change.ts";
import {
  isWorkOfCohorts,
  selectCohortIdsOfStaff,
  type SubmissionScope,
} from "@/server/classes/cohort_staff.ts";
import type { Database, Schema, SubmissionTable } from "@/server/db/schema.ts";
import { isAmong } from "@/server/db/is_among.ts";
import { isNotWithheldFrom } from "@/server/classes/studying_staff.ts";
import { isRealLearner } from "@/server/people/made_up_learners.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";

/** A submission with its learner's name and its verdict, if it has one. */
export interface StoredSubmission
  extends Pick<SubmissionTable, "id" | "learner_id" | "slug" | "source" | "created_at" | "state"> {
  readonly language: LanguageName;
  readonly learner_name: string;
  /** JSON of the verdict. */
  readonly json: string | null;
  readonly first_failure: string | null;
}

export async function findSubmission(
  db: Database,
  id: string,
): Promise<StoredSubmission | undefined> {
  return await selectSubmissions(db).where("submissions.id", "=", id)
    .select("submissions.first_failure").executeTakeFirst();
}

/** A submission without source and verdict, which can be megabytes. Used in lists. */
export interface ListedSubmission
  extends Pick<SubmissionTable, "id" | "learner_id" | "slug" | "created_at" | "state"> {
  readonly language: LanguageName;
  readonly learner_name: string;
  readonly verdict: VerdictKind | null;
  readonly score: number | null;
  /** The first check that failed. */
  readonly failed: string | null;
  /** Number of comments. */
  readonly comments: number;
}

/** Maximum number of submissions in a list. */
const ATTEMPTS_MAX = 1_000;

/** Returns a learner's submissions to an exercise, newest first. */
export async function listAttempts(
  db: Database,
  learnerId: string,
  slug: string,
): Promise<ListedSubmission[]> {
  return await selectListedSubmissions(db)
    .where("submissions.learner_id", "=", learnerId)
    .where("submissions.slug", "=", slug)
    .orderBy("submissions.id", "desc")
    .limit(ATTEMPTS_MAX)
    .execute();
}

/** Returns which of these exercises a learner has passed. */
export async function listPassedExercises(
  db: Database,
  learnerId: string,
  slugs: readonly string[],
): Promise<ReadonlySet<string>> {
  const rows = await db.selectFrom("submissions")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .where("submissions.learner_id", "=", learnerId)
    .where("submissions.slug", "in", slugs)
    .where("verdicts.verdict", "=", "passed")
    .select("submissions.slug")
    .distinct()
    .execute();
  return new Set(rows.map(({ slug }) => slug));
}

export interface NewestSubmissionsQuery extends SubmissionScope {
  readonly limit: number;
  /** Only submissions before the one with this id. */
  readonly before?: string;
  /** Only those of these learners. Default: all real ones. */
  readonly learnerIds?: readonly string[];
  /** Only those for these exercises. Needs `learnerIds`. */
  readonly slugs?: readonly string[];
}

const LEARNERS_PER_QUERY = 200;

/** Returns all learners' submissions, newest first. */
export async function listNewestSubmissions(
  db: Database,
  options: NewestSubmissionsQuery,
): Promise<ListedSubmission[]> {
  const { limit, before, staffId, learnerIds, slugs } = options;
  const isTheirs = staffId === undefined
    ? sql`1 = 1`
    : isWorkOfCohorts(selectCohortIdsOfStaff(db, staffId));
  const isShown = sql<boolean>`${isTheirs} and ${isNotWithheldFrom(db, options.studyingStaffId)}`;
  // An index has these ids. Sorting the whole rows of many learners takes far longer.
  const newestIds: string[] = [];
  for (const ids of splitIntoBatches(learnerIds ?? [], LEARNERS_PER_QUERY)) {
    const rows = await db.selectFrom("submissions").where(isAmong(db, "learner_id", ids)).where(
      isShown,
    )
      .$if(slugs !== undefined, (query) => query.where(isAmong(db, "slug", slugs!)))
      .$if(before !== undefined, (query) => query.where("id", "<", before!))
      .orderBy("id", "desc").limit(limit).select("id").execute();
    newestIds.push(...rows.map(({ id }) => id));
  }
  return await selectListedSubmissions(db)
    .where(isShown)
    .$if(learnerIds === undefined, (query) => query.where(isRealLearner("submissions.learner_id")))
    .$if(
      learnerIds !== undefined,
      (query) => query.where(isAmong(db, "submissions.id", newestIds)),
    )
    .$if(before !== undefined, (query) => query.where("submissions.id", "<", before!))
    .orderBy("submissions.id", "desc")
    .limit(limit)
    .execute();
}

function selectListedSubmissions(db: Database): SelectQueryBuilder<
  Schema & { submissions: SubmissionTable },
  "submissions" | "learners",
  ListedSubmission
> {
  return db.selectFrom("submissions")
    .innerJoin("learners", "learners.id", "submissions.learner_id")
    .leftJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .select([
      "submissions.id",
      "submissions.learner_id",
      "submissions.slug",
      "submissions.language",
      "submissions.created_at",
      "submissions.state",
      "learners.name as learner_name",
      "verdicts.verdict",
      "verdicts.score",
    ])
    .select((each) => [
      each.selectFrom("failures").whereRef("failures.submission_id", "=", "submissions.id")
        .orderBy("failures.place").limit(1).select("failures.check_name").as("failed"),
      each.selectFrom("remarks").whereRef("remarks.submission_id", "=", "submissions.id")
        .select(({ fn }) => fn.countAll().as("count")).as("comments"),
    ]) as never;
}

function selectSubmissions(db: Database): SelectQueryBuilder<
  Schema & { submissions: SubmissionTable },
  "submissions" | "learners",
  StoredSubmission
> {
  return db.selectFrom("submissions")
    .innerJoin("learners", "learners.id", "submissions.learner_id")
    .leftJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .select([
      "submissions.id",
      "submissions.learner_id",
      "submissions.slug",
      "submissions.language",
      "submissions.source",
      "submissions.created_at",
      "submissions.state",
      "learners.name as learner_name",
      "verdicts.json",
    ]) as never;
}
