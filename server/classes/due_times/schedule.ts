import { sql } from "kysely";
import { isAmong } from "@/server/db/is_among.ts";
import type { Database } from "@/server/db/schema.ts";
import { readSectionsOfPeople, readSectionTimes } from "../sections/sections.ts";
import { isLate } from "./due_time.ts";
import { type Extension, learnerDueTime, type TimedExercise } from "./learner_due_time.ts";
import { memoize } from "./memoize.ts";
import { addCalendarDays } from "./zoned_time.ts";

/**
 * The times that apply to each person of a cohort. A person's id is that of the member, or of the
 * roster entry of somebody who has not joined. An unknown person has the cohort's times.
 */
export interface Schedule {
  readonly timeZone: string;
  /** With the cohort's own times. */
  readonly exercises: readonly TimedExercise[];
  readonly personIds: readonly string[];
  sectionOf(personId: string): string | null;
  /** Returns the due time of a section, which is the cohort's unless the section has its own. */
  sectionDueTime(section: string | null, slug: string): string | null;
  /** Returns the latest due time of the cohort and its sections. */
  lastSectionDueTime(slug: string): string | null;
  /**
   * Returns the due time of the person's section, plus their extensions.
   *
   * @param added an extension that is not stored yet.
   */
  dueTimeOf(personId: string, slug: string, added?: Extension): string | null;
  /** Returns the last minute in which the person may submit; null if there is none. */
  closingTimeOf(personId: string, slug: string): string | null;
  /** Returns whether a due time is over. In an archived cohort all are, so that its grades stay. */
  hasPassed(dueAt: string | null): boolean;
  /** An excuse changes no time, and takes precedence over any score. */
  isExcused(personId: string, slug: string): boolean;
  /** Returns a key that people share only if they have the same due times and excuses. */
  kindOf(personId: string): string;
}

/** The fields of an extension that decide a due time or an excuse. */
const KIND_FIELDS = ["slug", "days", "percent", "due_at", "is_excuse"];

/** @param learnerIds the members to read. Default: every student, joined or not. */
export async function readSchedule(
  db: Database,
  cohortId: string,
  learnerIds?: readonly string[],
): Promise<Schedule> {
  const { timeZone, late_rule, late_days_max, archived_at } = await db.selectFrom("cohorts")
    .where("id", "=", cohortId).select([
      "time_zone as timeZone",
      "late_rule",
      "late_days_max",
      "archived_at",
    ])
    .executeTakeFirstOrThrow();
  const exercises = await db.selectFrom("cohort_exercises").where("cohort_id", "=", cohortId)
    .orderBy("slug").select(["slug", "opens_at", "due_at"]).execute();
  const exercisesBySlug = new Map(exercises.map((exercise) => [exercise.slug, exercise]));
  const sectionTimes = Map.groupBy(
    await readSectionTimes(db, cohortId),
    ({ section }): string | null => section,
  );
  const sections = await readSectionsOfPeople(db, cohortId, learnerIds);
  const extensions = await sumExtensions(db, cohortId, learnerIds);
  // Calendar arithmetic is slow, and an extension for everybody gives most people the same times.
  const kindOf = memoize((personId: string) =>
    JSON.stringify([sections.get(personId), extensions.get(personId)], KIND_FIELDS)
  );
  const dueTimesByKind = new Map<string, Map<string, string | null>>();
  const schedule: Schedule = {
    timeZone,
    exercises,
    personIds: [...sections.keys()],
    kindOf,
    sectionOf: (personId) => sections.get(personId) ?? null,
    sectionDueTime(section, slug) {
      const exercise = exercisesBySlug.get(slug);
      if (exercise === undefined) return null;
      return sectionTimes.get(section)?.find((each) => each.slug === slug)?.due_at ??
        exercise.due_at;
    },
    lastSectionDueTime: (slug) =>
      [null, ...sectionTimes.keys()].flatMap((section) =>
        schedule.sectionDueTime(section, slug) ?? []
      ).toSorted().at(-1) ?? null,
    dueTimeOf(personId, slug, added) {
      const due_at = schedule.sectionDueTime(schedule.sectionOf(personId), slug);
      if (due_at === null || (added === undefined && !extensions.has(personId))) return due_at;
      const own = [...extensions.get(personId) ?? [], ...added ? [added] : []];
      const compute = () =>
        learnerDueTime({ ...exercisesBySlug.get(slug)!, due_at }, timeZone, own);
      if (added !== undefined) return compute();
      return dueTimesByKind.getOrInsert(kindOf(personId), new Map()).getOrInsertComputed(
        slug,
        compute,
      );
    },
    closingTimeOf(personId, slug) {
      if (late_rule === "refuse") return schedule.dueTimeOf(personId, slug);
      if (late_days_max === null) return null;
      const dueAt = schedule.dueTimeOf(personId, slug);
      return dueAt &&
        new Date(addCalendarDays(Date.parse(dueAt), late_days_max, timeZone)).toISOString();
    },
    hasPassed: (dueAt) => dueAt !== null && (archived_at !== null || isLate(Date.now(), dueAt)),
    isExcused: (personId, slug) =>
      extensions.get(personId)?.some((each) => each.is_excuse === 1 && each.slug === slug) ?? false,
  };
  return schedule;
}

/** Adds up each person's extensions by slug. The sums give the same due times as their parts. */
async function sumExtensions(db: Database, cohortId: string, learnerIds?: readonly string[]) {
  // An entry without a member may hold extensions that still name the account that left it.
  const selectSums = (personId: "learner_id" | "entry_id") =>
    db.selectFrom("extensions").where("cohort_id", "=", cohortId)
      .groupBy([personId, "slug"])
      .select([
        sql.ref<string | null>(personId).as("personId"),
        "slug",
        sql<number | null>`cast(sum(days) as integer)`.as("days"),
        sql<number | null>`cast(sum(percent) as integer)`.as("percent"),
        sql<string | null>`max(due_at)`.as("due_at"),
        sql<number>`max(is_excuse)`.as("is_excuse"),
      ]);
  const unclaimedEntries = db.selectFrom("roster").where("cohort_id", "=", cohortId)
    .where("learner_id", "is", null).select("id");
  const rows = learnerIds
    ? await selectSums("learner_id").where(isAmong(db, "learner_id", learnerIds)).execute()
    : [
      ...await selectSums("learner_id").where("learner_id", "is not", null).execute(),
      ...await selectSums("entry_id").where("entry_id", "in", unclaimedEntries).execute(),
    ];
  return Map.groupBy(rows, ({ personId }) => personId);
}
