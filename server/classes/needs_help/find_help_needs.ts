import { sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";
import { isTooLateForPoints } from "../due_times/late_score.ts";
import { readSchedule, type Schedule } from "../due_times/schedule.ts";
import { selectOpeningsInCohort } from "../grades/solution_openings.ts";
import { IS_STAFF_MEMBER } from "../roster/staff_members.ts";
import {
  findHelpReason,
  groupOf,
  type HelpGroup,
  type HelpReason,
  type UnfinishedWork,
} from "./help_rule.ts";
import { giveWay } from "@/server/give_way.ts";

/** The members of a group, by id, each with the reasons by the exercise's slug. */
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
  /** The cohort's schedule, if the caller has already read it. */
  readonly schedule?: Schedule;
}

/** Returns the members who need help, without those who are only behind. */
export async function findHelpNeeds(
  db: Database,
  cohortId: string,
  scope?: HelpScope,
): Promise<HelpNeeds> {
  return (await findHelpGroups(db, cohortId, scope)).stuck;
}

/** Finds who needs help and who is behind. A member can be both, in different exercises. */
export async function findHelpGroups(
  db: Database,
  cohortId: string,
  { slugs, learnerId, section, nowMs = Date.now(), schedule }: HelpScope = {},
): Promise<Record<HelpGroup, HelpNeeds>> {
  schedule ??= await readSchedule(db, cohortId, learnerId ? [learnerId] : undefined);
  const exercises = schedule.exercises
    .filter(({ opens_at }) => opens_at === null || Date.parse(opens_at) <= nowMs)
    .filter(({ slug }) => slugs?.includes(slug) ?? true);
  const groups: Record<HelpGroup, Map<string, Map<string, HelpReason>>> = {
    stuck: new Map(),
    behind: new Map(),
  };
  if (exercises.length === 0) return groups;
  const openSlugs = exercises.map(({ slug }) => slug);
  const [members, unfinished, canGain] = await Promise.all([
    listMembersWithSlugs(db, cohortId, learnerId),
    listUnfinishedWork(db, cohortId, openSlugs),
    createGainTest(db, cohortId, schedule, nowMs),
  ]);
  // Most members have no extension, so they share the reason for a missing exercise.
  const missingReasons = exercises.map(({ due_at }) => findHelpReason(undefined, due_at, nowMs));
  for (const { id, begunSlugs } of members) {
    await giveWay();
    if (section !== undefined && schedule.sectionOf(id) !== section) continue;
    for (const [index, exercise] of exercises.entries()) {
      const work = unfinished.get(id)?.find(({ slug }) => slug === exercise.slug);
      if (work === undefined && begunSlugs?.includes(` ${exercise.slug} `)) continue;
      const dueAt = schedule.dueTimeOf(id, exercise.slug);
      const reason = work === undefined && dueAt === exercise.due_at
        ? missingReasons[index]
        : findHelpReason(work, dueAt, nowMs);
      if (reason === undefined || !canGain(id, exercise.slug, dueAt)) continue;
      const needs = groups[groupOf(reason)];
      needs.set(id, (needs.get(id) ?? new Map()).set(exercise.slug, reason));
    }
  }
  return groups;
}

/** Returns a function that says whether a member can still earn points in an exercise. */
async function createGainTest(
  db: Database,
  cohortId: string,
  schedule: Schedule,
  nowMs: number,
): Promise<(id: string, slug: string, dueAt: string | null) => boolean> {
  const terms = await db.selectFrom("cohorts").where("id", "=", cohortId)
    .select(["time_zone as timeZone", "late_rule as lateRule", "late_percent as latePercent"])
    .executeTakeFirstOrThrow();
  const openings = await selectOpeningsInCohort(db, cohortId).execute();
  const opened = new Set(openings.map(({ learner_id, slug }) => `${learner_id} ${slug}`));
  // Calendar arithmetic is slow, and most members share their due times.
  const tooLateByDueTime = new Map<string | null, boolean>();
  return (id, slug, dueAt) => {
    if (!tooLateByDueTime.has(dueAt)) {
      const closesAt = schedule.closingTimeOf(id, slug);
      tooLateByDueTime.set(dueAt, isTooLateForPoints({ ...terms, dueAt, closesAt }, nowMs));
    }
    return !tooLateByDueTime.get(dueAt) && !schedule.isExcused(id, slug) &&
      !opened.has(`${id} ${slug}`);
  };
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
