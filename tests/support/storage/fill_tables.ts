import { type RawBuilder, sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";
import { isPostgres } from "@/server/db/in_transaction.ts";

/** Number of learners. Some are in a cohort, and every second one has a submission. */
const LEARNERS = 20_000;
const COHORT_SIZE = 25;
const SUBMISSIONS = 50_000;
/** Text for programs and verdicts, as long as a short program. */
const TEXT = "x".repeat(400);

/** One of the cohorts that `fillTables` creates, with a member and a dry run of its submissions. */
export const FILLED_COHORT = { cohort: "c7", learner: "l180", regrade: "r7" } as const;

/**
 * Fills the tables that grow with use, and updates the database's statistics. Without them, or with
 * small tables, the database would ignore its indexes.
 */
export async function fillTables(db: Database): Promise<void> {
  const cohorts = LEARNERS / COHORT_SIZE;
  await insert(db, "learners (id, name, created_at)", LEARNERS, sql`'l' || i, 'Name ' || i, ''`);
  await insert(
    db,
    `cohorts (id, name, time_zone, join_code, created_at, late_rule, late_percent, hidden_names,
      solutions_open)`,
    cohorts,
    sql`'c' || i, 'C', 'UTC', 'code' || i, '', 'mark', 0, 'all', 'never'`,
  );
  for (const slug of ["vector-clock", "gcounter"]) {
    await insert(db, "cohort_exercises (cohort_id, slug)", cohorts, sql`'c' || i, ${text(slug)}`);
  }
  await insert(
    db,
    "memberships (cohort_id, learner_id, joined_at)",
    LEARNERS,
    sql`'c' || (i / ${sql.lit(COHORT_SIZE)}), 'l' || i, ''`,
  );
  await fillSubmissions(db);
  await insert(
    db,
    "drafts (learner_id, slug, source, version, updated_at)",
    LEARNERS,
    sql`'l' || i, 'vector-clock', ${text(TEXT)}, 1, '2026-11-01'`,
  );
  await fillRegrades(db, 500);
  await fillHistory(db);
  await analyze(db);
}

/** PostgreSQL analyzes 300 random rows for each unit, which is all rows of the largest table. */
const STATISTICS_TARGET = Math.ceil(SUBMISSIONS / 300);

/** Analyzes every row. With a sample, the database could choose another plan each time. */
async function analyze(db: Database): Promise<void> {
  await db.connection().execute(async (one) => {
    if (isPostgres(db)) {
      await sql`set default_statistics_target = ${sql.lit(STATISTICS_TARGET)}`.execute(one);
    }
    await sql`analyze`.execute(one);
  });
}

/** SQL for the exercise of submission `i`. */
const SLUG = sql`case when i % 5 < 3 then 'vector-clock' else 'gcounter' end`;
const SUBMISSION = sql`'s' || (100000 + i)`;
const LEARNER = sql`'l' || (i / 5)`;

async function fillSubmissions(db: Database): Promise<void> {
  const count = SUBMISSIONS;
  await insert(
    db,
    "submissions (id, learner_id, slug, source, created_at, state, turn)",
    count,
    sql`${SUBMISSION}, ${LEARNER}, ${SLUG}, ${text(TEXT)}, '', 'done', 0`,
  );
  await insert(
    db,
    "verdicts (submission_id, verdict, score, json, created_at, grader_hash, engine_hash)",
    count,
    sql`${SUBMISSION}, 'failed', i % 100, ${text(TEXT)}, '', 'g', 'e'`,
  );
  await insert(
    db,
    "failures (submission_id, check_name, place, slug, learner_id, shape, created_at)",
    count,
    sql`${SUBMISSION}, 'order', 0, ${SLUG}, ${LEARNER}, 'shape ' || (i % 9), '2026-11-01T10:00:00.000Z'`,
  );
  await insert(
    db,
    "mistakes (submission_id, learner_id, slug, is_latest, verdict, program_hash, state)",
    count,
    sql`${SUBMISSION}, ${LEARNER}, ${SLUG}, case when i % 5 in (2, 4) then 1 else 0 end, 'failed',
      'hash' || i, 'done'`,
  );
  await insert(
    db,
    "deep_checks (submission_id, learner_id, slug, is_latest, state, finding_score)",
    count,
    sql`${SUBMISSION}, ${LEARNER}, ${SLUG}, 1, 'done', case when i % 21 = 0 then 40 end`,
  );
  await insert(
    db,
    `standings (cohort_id, learner_id, slug, state, score, is_late, attempts, first_at, last_at,
      failing_check, failing_run, updated_at)`,
    LEARNERS,
    sql`'c' || (i / ${
      sql.lit(COHORT_SIZE)
    }), 'l' || i, 'gcounter', 'failed', 0, 0, 5, '', '', 'order',
      5, '2026-11-01T00:00:' || (i % 60)`,
  );
  await insert(
    db,
    "gradings (learner_id, slug, grader_hash, engine_hash, verdicts)",
    LEARNERS,
    sql`'l' || i, 'gcounter', 'g', 'e', 5`,
  );
}

/** Adds dry runs that contain every submission once. */
async function fillRegrades(db: Database, count: number): Promise<void> {
  await insert(
    db,
    "regrades (id, slug, scope, state, created_at, created_by, grader_hash, engine_hash)",
    count,
    sql`'r' || i, 'gcounter', 'all', case when i = 7 then 'running' else 'applied' end, '',
      'l' || (i * 37),
      case when i in (7, 8) then 'g2' else 'g1' end, 'e'`,
  );
  await insert(
    db,
    `regrade_jobs (id, regrade_id, submission_id, state, old_verdict, old_score, verdict, score, json,
      change, decision)`,
    SUBMISSIONS,
    sql`'r' || (i / ${sql.lit(SUBMISSIONS / count)}) || '-' || (100000 + i),
      'r' || (i / ${sql.lit(SUBMISSIONS / count)}), ${SUBMISSION}, 'done', 'failed', 0, 'failed', 0,
      ${text(TEXT)}, case when i % 3 = 0 then 'same' else 'higher' end, 'applied'`,
  );
}

/** Adds an earlier verdict to every fifth submission. */
async function fillHistory(db: Database): Promise<void> {
  await insert(
    db,
    `verdict_history (id, submission_id, verdict, score, json, created_at, replaced_at, regrade_id,
      reason)`,
    SUBMISSIONS / 5,
    sql`'h' || i, 's' || (100000 + i * 5), 'failed', 0, ${text(TEXT)}, '', '',
      'r' || (i * 5 / ${sql.lit(SUBMISSIONS / 500)}), ''`,
  );
}

/** Returns a literal, since PostgreSQL cannot infer the type of a parameter there. */
function text(value: string): RawBuilder<string> {
  return sql.lit(value);
}

/** Inserts rows for `i` from 0, with SQL expressions for their columns. */
async function insert(
  db: Database,
  into: string,
  count: number,
  row: RawBuilder<unknown>,
): Promise<void> {
  await sql`
    with recursive numbers (i) as (
      select 0 union all select i + 1 from numbers where i < ${sql.lit(count - 1)}
    )
    insert into ${sql.raw(into)} select ${row} from numbers`.execute(db);
}
