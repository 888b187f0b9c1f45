import { sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";
import { readSchedule } from "../due_times/schedule.ts";
import { IS_STAFF_MEMBER } from "../roster/staff_members.ts";
import { findHelpReason, type HelpReason, type UnfinishedWork } from "./help_rule.ts";

/** The members who need help, by id, each with the reasons by the exercise's slug. */
export type HelpNeeds = ReadonlyMap<string, ReadonlyMap<string, HelpReason>>;

export interface HelpScope {
  /** Default: all exercises of the cohort. */
  readonly slugs?: readonly string[];
  /** Default: all members except staff. */
  readonly learnerId?: string;
  /** Default: the whole cohort. */
  readonly section?: string;
  /** Default: the present time. */
  readonly nowMs?: number;
}

/** Applies the rule for "Needs help" to the members of a cohort. */
export async function findHelpNeeds(
  db: Database,
  cohortId: string,
  { slugs, learnerId, section, nowMs = Date.now() }: HelpScope = {},
): Promise<HelpNeeds> {
  const schedule = await readSchedule(db, cohortId, learnerId ? [learnerId] : undefined);
  const exercises = schedule.exercises
    .filter(({ opens_at }) => opens_at === null || Date.parse(opens_at) <= nowMs)
    .filter(({ slug }) => slugs?.includes(slug) ?? true);
  const needs = new Map<string, Map<string, HelpReason>>();
  if (exercises.length === 0) return needs;
  const openSlugs = exercises.map(({ slug }) => slug);
  const [members, unfinished] = await Promise.all([
    listMembersWithSlugs(db, cohortId, learnerId),
    listUnfinishedWork(db, cohortId, openSlugs),
  ]);
  // Most members have no extension, so they share the reason for a missing exercise.
  const missingReasons = exercises.map(({ due_at }) => findHelpReason(undefined, due_at, nowMs));
  for (const { id, begunSlugs } of members) {
    if (section !== undefined && schedule.sectionOf(id) !== section) continue;
    const reasons = new Map<string, HelpReason>();
    for (const [index, exercise] of exercises.entries()) {
      const work = unfinished.get(id)?.find(({ slug }) => slug === exercise.slug);
      if (work === undefined && begunSlugs?.includes(` ${exercise.slug} `)) continue;
      const dueAt = schedule.dueTimeOf(id, exercise.slug);
      const reason = work === undefined && dueAt === exercise.due_at
        ? missingReasons[index]
        : findHelpReason(work, dueAt, nowMs);
      if (reason !== undefined) reasons.set(exercise.slug, reason);
    }
    if (reasons.size > 0) needs.set(id, reasons);
  }
  return needs;
}

/**
 * Lists the members, each with the slugs of their standings between spaces. One text per member is
 * much quicker to read than one row per standing.
 */
async function listMembersWithSlugs(
  db: Database,
  cohortId: string,
  learnerId: string | undefined,
): Promise<{ id: string; begunSlugs: string | null }[]> {
  const begunSlugs = sql<string | null>`(select ' ' || string_agg(slug, ' ') || ' ' from standings
    where standings.cohort_id = memberships.cohort_id
      and standings.learner_id = memberships.learner_id)`;
  return await db.selectFrom("memberships")
    .where("memberships.cohort_id", "=", cohortId)
    .$if(learnerId !== undefined, (query) => query.where("memberships.learner_id", "=", learnerId!))
    .where(({ not }) => not(IS_STAFF_MEMBER))
    .select(["memberships.learner_id as id", begunSlugs.as("begunSlugs")])
    .execute();
}

async function listUnfinishedWork(
  db: Database,
  cohortId: string,
  slugs: readonly string[],
): Promise<Map<string, (UnfinishedWork & { slug: string })[]>> {
  const rows = await db.selectFrom("standings")
    .where("cohort_id", "=", cohortId)
    .where("slug", "in", slugs)
    // A literal lets the databases use the partial index `standings_unfinished`.
    .where("state", "<>", sql.lit("passed" as const))
    .where("override_id", "is", null)
    .select(["learner_id", "slug", "stalled_attempts", "last_at", "counted_at"])
    .execute();
  return Map.groupBy(rows, ({ learner_id }) => learner_id);
}
