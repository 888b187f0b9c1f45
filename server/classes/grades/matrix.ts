import { createHash } from "node:crypto";
import { type RawBuilder, sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";
import { IS_EXCUSED_STANDING } from "../due_times/excuses.ts";
import { selectSectionMemberIds } from "../sections/sections.ts";
import { findHelpNeeds } from "../needs_help/find_help_needs.ts";
import { IS_STAFF_MEMBER, selectStaffMemberIds } from "../roster/staff_members.ts";
import type { Standing } from "./standings.ts";
import { roundScore } from "./round_score.ts";

/** The standings of a cohort in some of its exercises. */
export interface MatrixScope {
  readonly db: Database;
  readonly cohortId: string;
  readonly slugs: readonly string[];
  /** The standings of roster entries without a member, except excused ones. */
  readonly entryStandings: readonly Standing[];
}

/** Condition on a row of `standings`. Few members have an excuse, and ruling that out is quick. */
function isNotExcused(cohortId: string): RawBuilder<boolean> {
  return sql`(learner_id not in (select learner_id from extensions
      where cohort_id = ${cohortId} and is_excuse = 1 and learner_id is not null)
    or not ${IS_EXCUSED_STANDING})`;
}

const SUMS = {
  // Hundredths are whole numbers, so their sum has no rounding error.
  points: sql`sum(round(score * 100))`,
  begun: sql`count(*)`,
  passed: sql`count(*) filter (where state = 'passed')`,
  attempts: sql`sum(attempts)`,
  activity: sql`max(last_at)`,
};

/** What one standing adds to each of these sums. */
const SUMMANDS: Readonly<Record<keyof typeof SUMS, (standing: Standing) => number>> = {
  points: ({ score }) => roundScore(score * 100, 0),
  begun: () => 1,
  passed: ({ state }) => Number(state === "passed"),
  attempts: ({ attempts }) => attempts,
  activity: ({ last_at }) => Date.parse(last_at ?? "") || 0,
};

/** Returns a figure about each person's standings, by id, to sort or filter by. Skips excused ones. */
export async function readSums(
  { db, cohortId, slugs, entryStandings }: MatrixScope,
  kind: keyof typeof SUMS,
): Promise<Map<string, number>> {
  if (slugs.length === 0) return new Map();
  const rows = await db.selectFrom("standings")
    .where("cohort_id", "=", cohortId)
    .where("slug", "in", slugs)
    .where(isNotExcused(cohortId))
    .groupBy("learner_id")
    .select(["learner_id", SUMS[kind].as("sum")])
    .execute();
  const toNumber = kind === "activity" ? Date.parse : Number;
  const knownRows = rows.filter(({ sum }) => sum !== null);
  const sums = new Map(knownRows.map(({ learner_id, sum }) => [learner_id, toNumber(String(sum))]));
  for (const standing of entryStandings.filter(({ slug }) => slugs.includes(slug))) {
    const [sum, summand] = [sums.get(standing.learner_id) ?? 0, SUMMANDS[kind](standing)];
    sums.set(standing.learner_id, kind === "activity" ? Math.max(sum, summand) : sum + summand);
  }
  return sums;
}

/** Reads the standings of some people, by id, except excused ones. */
export async function readStandings(
  { db, cohortId, slugs, entryStandings }: MatrixScope,
  ids: readonly string[],
): Promise<Map<string, Standing[]>> {
  if (ids.length === 0) return new Map();
  const rows = await db.selectFrom("standings")
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "in", ids)
    .where(isNotExcused(cohortId))
    .orderBy("learner_id")
    .orderBy("slug")
    .selectAll()
    .execute();
  const all = [...rows, ...entryStandings];
  return Map.groupBy(all.filter(({ slug }) => slugs.includes(slug)), (row) => row.learner_id);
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
    .where(isNotExcused(cohortId))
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

/**
 * Returns a text that changes with a cohort's results, marks, people, sections, times and excuses,
 * and with each new draft. Later changes of a draft come every few seconds, and are left out.
 */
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
    (select count(*) from drafts
      where learner_id in (select learner_id from memberships ${ofCohort})) as drafts,
    (select count(*) || ' ' || max(id) from checkoffs ${ofCohort}) as checkoffs,
    (select count(*) || ' ' || max(id) from extensions ${ofCohort}) as extensions`.execute(db);
  return createHash("sha256").update(JSON.stringify([newestChange, rows])).digest("base64url");
}
