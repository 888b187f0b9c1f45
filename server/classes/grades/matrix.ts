import { createHash } from "node:crypto";
import { type RawBuilder, sql } from "kysely";
import { isAmong } from "@/server/db/is_among.ts";
import type { Database, StandingTable } from "@/server/db/schema.ts";
import { IS_EXCUSED_STANDING } from "../due_times/excuses.ts";
import { selectSectionMemberIds } from "../sections/sections.ts";
import { findHelpNeeds } from "../needs_help/find_help_needs.ts";
import { IS_STAFF_MEMBER, selectStaffMemberIds } from "../roster/staff_members.ts";

/** The standings of a cohort in some of its exercises. */
export interface MatrixScope {
  readonly db: Database;
  readonly cohortId: string;
  readonly slugs: readonly string[];
}

export interface Sums {
  readonly points: number;
  /** Number of exercises with a standing. */
  readonly begun: number;
  readonly passed: number;
  readonly attempts: number;
  /** Time of the latest submission. */
  readonly activity: string | null;
}

export const NO_SUMS: Sums = { points: 0, begun: 0, passed: 0, attempts: 0, activity: null };

/** Adds up the standings of some members, by id, except excused ones. Default: of all members. */
export async function readSums(
  { db, cohortId, slugs }: MatrixScope,
  ids?: readonly string[],
): Promise<Map<string, Sums>> {
  if (slugs.length === 0) return new Map();
  const rows = await db.selectFrom("standings")
    .where("cohort_id", "=", cohortId)
    .where("slug", "in", slugs)
    .where(({ not }) => not(IS_EXCUSED_STANDING))
    .$if(ids !== undefined, (query) => query.where(isAmong(db, "learner_id", ids!)))
    .groupBy("learner_id")
    .select(({ fn }) => [
      "learner_id",
      // Add up hundredths, which are whole numbers, so that the sum has no rounding error.
      sql<number>`sum(round(score * 100))`.as("hundredths"),
      fn.countAll().as("begun"),
      fn.countAll().filterWhere("state", "=", "passed").as("passed"),
      fn.sum("attempts").as("attempts"),
      fn.max("last_at").as("activity"),
    ])
    .execute();
  return new Map(rows.map((row) => [row.learner_id, {
    points: Number(row.hundredths) / 100,
    begun: Number(row.begun),
    passed: Number(row.passed),
    attempts: Number(row.attempts),
    activity: row.activity,
  }]));
}

/** Reads the standings of some members, by id, except excused ones. */
export async function readStandings(
  { db, cohortId, slugs }: MatrixScope,
  ids: readonly string[],
): Promise<Map<string, StandingTable[]>> {
  if (ids.length === 0) return new Map();
  const rows = await db.selectFrom("standings")
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "in", ids)
    .where(({ not }) => not(IS_EXCUSED_STANDING))
    .orderBy("learner_id")
    .orderBy("slug")
    .selectAll()
    .execute();
  return Map.groupBy(rows.filter(({ slug }) => slugs.includes(slug)), (row) => row.learner_id);
}

/** Numbers of members in an exercise. */
export interface ProgressCounts {
  readonly begun: number;
  readonly passed: number;
  /** Those who need help, whether or not they have begun. */
  readonly stuck: number;
}

/** Counts members by progress, for each exercise. */
export async function countMembersByProgress(
  db: Database,
  cohortId: string,
  section?: string,
): Promise<Map<string, ProgressCounts>> {
  const standings = await countStandings(db, cohortId, section);
  const counts = new Map(standings.map(({ slug, ...each }) => [slug, { ...each, stuck: 0 }]));
  for (const reasons of (await findHelpNeeds(db, cohortId, { section })).values()) {
    for (const slug of reasons.keys()) {
      if (!counts.has(slug)) counts.set(slug, { begun: 0, passed: 0, stuck: 0 });
      counts.get(slug)!.stuck++;
    }
  }
  return counts;
}

/**
 * Counts the members who have begun and passed each exercise that somebody has begun. Leaves out
 * those who are excused from it.
 *
 * @param section default: the whole cohort.
 */
export async function countStandings(
  db: Database,
  cohortId: string,
  section?: string,
): Promise<{ slug: string; begun: number; passed: number }[]> {
  const rows = await db.selectFrom("standings")
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "not in", selectStaffMemberIds(db, cohortId))
    .where(({ not }) => not(IS_EXCUSED_STANDING))
    .$if(
      section !== undefined,
      (query) => query.where("learner_id", "in", selectSectionMemberIds(db, cohortId, section!)),
    )
    .groupBy("slug")
    .select((each) => [
      "slug",
      each.fn.countAll().as("begun"),
      each.fn.countAll().filterWhere("state", "=", "passed").as("passed"),
    ])
    .execute();
  return rows.map(({ slug, begun, passed }) => ({
    slug,
    begun: Number(begun),
    passed: Number(passed),
  }));
}

/** Returns a text that changes with a cohort's results, people, sections, times and excuses. */
export async function readCohortRevision(db: Database, cohortId: string): Promise<string> {
  const newestChange = await db.selectFrom("standings")
    .where("cohort_id", "=", cohortId)
    .groupBy("updated_at")
    .orderBy("updated_at", "desc")
    .limit(1)
    .select((each) => ["updated_at", each.fn.countAll().as("count")])
    .executeTakeFirst();
  // These tables keep no time of change. One text for each is much quicker to read than its rows.
  const concatenate = (...columns: string[]): RawBuilder<string> => {
    const texts = columns.map((name) => sql`coalesce(${sql.ref(name)}, '')`);
    return sql`string_agg(${sql.join(texts, sql` || ' ' || `)}, ' ')`;
  };
  const ofCohort = sql`where cohort_id = ${cohortId}`;
  const { rows } = await sql`select
    (select ${concatenate("learner_id", "section")}
      from memberships ${ofCohort} and not ${IS_STAFF_MEMBER}) as members,
    (select ${concatenate("id", "learner_id", "name", "email", "student_number", "section")}
      from roster ${ofCohort}) as entries,
    (select ${concatenate("slug", "due_at")} from cohort_exercises ${ofCohort}) as times,
    (select ${concatenate("slug", "due_at")} from section_due_times ${ofCohort}) as section_times,
    (select count(*) || ' ' || max(id) from extensions ${ofCohort}) as extensions`.execute(db);
  return createHash("sha256").update(JSON.stringify([newestChange, rows])).digest("base64url");
}
