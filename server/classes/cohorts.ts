import { type Selectable, sql } from "kysely";
import { newId } from "../new_id.ts";
import { findClosedSince } from "./due_times/closed_since.ts";
import { keepClockTime, type Occurrence } from "./due_times/zoned_time.ts";
import type {
  CohortExerciseTable,
  CohortTable,
  Database,
  HiddenNamesRule,
  LanguageRule,
  LateRule,
  SolutionAccessRule,
} from "@/server/db/schema.ts";
import { type AuditDetail, recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { storeInstructor } from "./cohort_instructors.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import { IS_STAFF_MEMBER } from "./roster/staff_members.ts";
import {
  moveSectionTimes,
  type SectionTimeChange,
  storeSectionTimes,
} from "./sections/section_times.ts";
import { createJoinCode } from "./roster/join_code.ts";
import { type CohortChangeOptions, runCohortChange } from "./run_cohort_change.ts";
import {
  assertGradesFinal,
  listMembersWithLaterChanges,
  releaseFinalGrades,
} from "./grades/final_grades.ts";
import {
  refreshAfterRuleChange,
  refreshLateStandings,
  refreshStandingsOfMembers,
} from "./grades/standings.ts";

interface CohortCreation {
  readonly actorId: string;
  readonly slugs: readonly string[];
  readonly isSample?: boolean;
}

/** Settings of a cohort that instructors can change. */
export interface CohortSettings {
  readonly name: string;
  /** IANA name of the time zone. */
  readonly timeZone: string;
  readonly lateRule: LateRule;
  readonly latePercent: number;
  /** Days after a learner's due time for which late work is accepted. Default: no limit. */
  readonly lateDaysMax?: number | null;
  readonly hiddenNames: HiddenNamesRule;
  readonly solutionsOpen: SolutionAccessRule;
  /** Default: "all". */
  readonly languages?: LanguageRule;
}

export interface StoredCohort extends Selectable<CohortTable> {
  /** Number of members, without staff. */
  readonly members: number;
}

/** Creates a cohort with the given exercises, which have no opening or due times yet. */
export async function createCohort(
  db: Database,
  settings: CohortSettings,
  creation: CohortCreation,
): Promise<string> {
  return await inTransaction(db, (transaction) => storeCohort(transaction, settings, creation));
}

/** Like `createCohort`, but as part of a transaction. */
export async function storeCohort(
  transaction: Database,
  settings: CohortSettings,
  creation: CohortCreation,
): Promise<string> {
  const [id, now] = [newId(), new Date().toISOString()];
  await transaction.insertInto("cohorts")
    .values({
      id,
      ...toCohortColumns(settings),
      clock_times: "[]",
      join_code: createJoinCode(),
      created_at: now,
      languages_since: now,
      late_days_since: settings.lateDaysMax ? now : null,
      archived_at: null,
      is_sample: Number(creation.isSample ?? false),
    })
    .execute();
  await storeInstructor(transaction, id, creation.actorId);
  const exercises = creation.slugs.map((slug) => ({
    cohort_id: id,
    slug,
    opens_at: null,
    due_at: null,
  }));
  if (exercises.length > 0) {
    await transaction.insertInto("cohort_exercises").values(exercises).execute();
  }
  const detail = { name: settings.name };
  const entry = {
    actorId: creation.actorId,
    action: "cohort.create",
    subject: id,
    detail,
  } as const;
  await recordAudit(transaction, entry);
  return id;
}

/**
 * Changes a cohort's settings. In a new time zone, opening and due times keep their local time. If
 * the cohort stops accepting late work or gets its first last day, work that it accepted before keeps
 * its score. Other scores are recomputed.
 */
export async function changeCohort(
  db: Database,
  id: string,
  settings: CohortSettings,
  { actorId, nowMs = Date.now(), ...options }: CohortChangeOptions & { readonly nowMs?: number },
): Promise<void> {
  await runCohortChange(db, id, options, async (transaction) => {
    const previousCohort = await transaction.selectFrom("cohorts").where("id", "=", id).selectAll()
      .executeTakeFirstOrThrow();
    const oldTimes = await listCohortExercises(transaction, id);
    const columns = toCohortColumns(settings);
    const now = new Date(nowMs).toISOString();
    const hasNewLanguages = columns.languages !== previousCohort.languages;
    const hasNewZone = settings.timeZone !== previousCohort.time_zone;
    const slugs = hasNewLanguages ? undefined : listSlugsWithOpening(hasNewZone ? oldTimes : []);
    await refreshAfterRuleChange(transaction, { cohortId: id, slugs }, async () => {
      await transaction.updateTable("cohorts")
        .set({ ...columns, ...previousLateRuleColumns(previousCohort, settings, nowMs) })
        .set({
          late_days_since: settings.lateDaysMax ? previousCohort.late_days_since ?? now : null,
        })
        .$if(hasNewZone, (query) => query.set({ clock_times: "[]" }))
        .$if(hasNewLanguages, (query) => query.set({ languages_since: now }))
        .where("id", "=", id)
        .execute();
      const zones = { from: previousCohort.time_zone, to: settings.timeZone };
      if (!hasNewZone) return;
      await moveTimes(transaction, id, (iso, twice) => keepClockTime(iso, zones, twice), now);
    });
    const detail = Object.fromEntries(
      Object.entries(columns)
        .filter(([name, value]) => previousCohort[name as keyof CohortTable] !== value)
        .map((
          [name, value],
        ) => [name, `${previousCohort[name as keyof CohortTable] ?? "none"} → ${value ?? "none"}`]),
    );
    await recordAudit(transaction, { actorId, action: "cohort.change", subject: id, detail });
    if (
      ["late_rule", "late_percent", "late_days_max", "time_zone"].some((name) => name in detail)
    ) {
      const newTimes = await listCohortExercises(transaction, id);
      await refreshLateStandings(transaction, id, [...oldTimes, ...newTimes]);
    }
  });
}

/**
 * Returns columns that preserve the previous late rule, if the cohort stops accepting late work.
 */
function previousLateRuleColumns(
  before: Selectable<CohortTable>,
  { lateRule }: CohortSettings,
  nowMs: number,
): Partial<Selectable<CohortTable>> {
  if (lateRule !== "refuse") return { late_refused_since: null, late_percent_before: null };
  if (before.late_rule === "refuse") return {};
  return {
    late_refused_since: new Date(nowMs).toISOString(),
    late_percent_before: before.late_rule === "percent" ? before.late_percent : 0,
  };
}

/** Moves all opening and due times of a cohort. The caller recomputes any scores that depend on them. */
export async function moveTimes(
  db: Database,
  cohortId: string,
  move: (iso: string, twice: Occurrence) => string,
  now: string,
): Promise<void> {
  const moveDueTime = (iso: string) => move(iso, "later");
  const fixedTimes = await db.selectFrom("extensions").where("cohort_id", "=", cohortId)
    .where("due_at", "is not", null).select(["id", "due_at"]).execute();
  for (const [dueAt, extensions] of Map.groupBy(fixedTimes, ({ due_at }) => due_at)) {
    for (const ids of splitIntoBatches(extensions.map(({ id }) => id))) {
      await db.updateTable("extensions").set({ due_at: moveDueTime(dueAt!) })
        .where("id", "in", ids).execute();
    }
  }
  for (const exercise of await listCohortExercises(db, cohortId)) {
    const opens_at = exercise.opens_at && move(exercise.opens_at, "earlier");
    const due_at = exercise.due_at && moveDueTime(exercise.due_at);
    await storeExercise(db, { ...exercise, opens_at, due_at }, now);
  }
  await moveSectionTimes(db, cohortId, moveDueTime);
}

/** Adds an exercise to a cohort, or changes its times. */
async function storeExercise(db: Database, exercise: CohortExercise, now: string): Promise<void> {
  const { cohort_id, slug, opens_at, due_at } = exercise;
  const before = await db.selectFrom("cohort_exercises")
    .where("cohort_id", "=", cohort_id)
    .where("slug", "=", slug)
    .select(["opens_at", "closed_since"])
    .executeTakeFirst();
  const times = { opens_at, due_at, closed_since: findClosedSince(before, opens_at, now) };
  await db.insertInto("cohort_exercises")
    .values({ cohort_id, slug, ...times })
    .onConflict((conflict) => conflict.columns(["cohort_id", "slug"]).doUpdateSet(times))
    .execute();
}

/** Lists the exercises that have an opening time. */
function listSlugsWithOpening(exercises: readonly CohortExercise[]): string[] {
  return exercises.filter(({ opens_at }) => opens_at !== null).map(({ slug }) => slug);
}

function toCohortColumns(settings: CohortSettings) {
  return {
    name: settings.name,
    time_zone: settings.timeZone,
    late_rule: settings.lateRule,
    late_percent: settings.latePercent,
    late_days_max: settings.lateDaysMax || null,
    hidden_names: settings.hiddenNames,
    solutions_open: settings.solutionsOpen,
    languages: settings.languages ?? "all",
  };
}

/**
 * Archives a cohort or restores it. Later work, regrades and roles count only once it is restored.
 *
 * @throws RequestError if work that counts still waits for a verdict, or a claim is open.
 */
export async function archiveCohort(
  db: Database,
  id: string,
  archive: { readonly isArchived: boolean; readonly actorId: string },
): Promise<void> {
  const { isArchived, actorId } = archive;
  await inTransaction(db, async (transaction) => {
    const { archived_at } = await transaction.selectFrom("cohorts").where("id", "=", id)
      .select("archived_at").executeTakeFirstOrThrow();
    // Archiving again from an old page must not let the work in between count.
    if (isArchived === (archived_at !== null)) return;
    if (isArchived) await storeArchiving(transaction, id);
    else await storeRestoring(transaction, id, actorId);
    const action = isArchived ? "cohort.archive" : "cohort.unarchive";
    await recordAudit(transaction, { actorId, action, subject: id });
  });
}

async function storeArchiving(transaction: Database, id: string): Promise<void> {
  await assertGradesFinal(transaction, id);
  const now = new Date().toISOString();
  await transaction.updateTable("cohorts").set({ archived_at: now, counts_until: now })
    .where("id", "=", id).execute();
  await transaction.updateTable("memberships").where("cohort_id", "=", id)
    .set({ stays_student: sql`case when ${IS_STAFF_MEMBER} then -1 else 1 end` }).execute();
}

async function storeRestoring(transaction: Database, id: string, actorId: string): Promise<void> {
  const changedIds = await listMembersWithLaterChanges(transaction, id);
  await transaction.updateTable("memberships").set({ stays_student: 0 })
    .where("cohort_id", "=", id).execute();
  await refreshAfterRuleChange(transaction, { cohortId: id }, async () => {
    await transaction.updateTable("cohorts").set({ archived_at: null, counts_until: null })
      .where("id", "=", id).execute();
    await releaseFinalGrades(transaction, id, actorId);
  });
  await refreshStandingsOfMembers(transaction, id, changedIds);
}

/** Creates a new join code. The old one becomes invalid. */
export async function renewJoinCode(db: Database, id: string, actorId: string): Promise<void> {
  await inTransaction(db, async (transaction) => {
    await transaction.updateTable("cohorts")
      .set({ join_code: createJoinCode() })
      .where("id", "=", id)
      .execute();
    await recordAudit(transaction, { actorId, action: "cohort.code", subject: id });
  });
}

export async function findCohort(db: Database, id: string): Promise<StoredCohort | undefined> {
  return await selectCohorts(db).where("cohorts.id", "=", id).executeTakeFirst() as
    | StoredCohort
    | undefined;
}

/** Lists all real cohorts, newest first. Archived ones come last. */
export async function listCohorts(db: Database): Promise<StoredCohort[]> {
  const rows = await selectCohorts(db).where("is_sample", "=", 0)
    .orderBy("cohorts.id", "desc").execute() as StoredCohort[];
  const rankOf = ({ archived_at }: StoredCohort) => archived_at === null ? 0 : 1;
  return rows.toSorted((one, other) => rankOf(one) - rankOf(other));
}

/** Leaves out cohorts whose import is not complete. */
function selectCohorts(db: Database) {
  return db.selectFrom("cohorts")
    .where("cohorts.import_percent", "is", null)
    .selectAll("cohorts")
    .select((each) =>
      each.selectFrom("memberships")
        .whereRef("memberships.cohort_id", "=", "cohorts.id")
        .where(({ not }) => not(IS_STAFF_MEMBER))
        .select(({ fn }) => fn.countAll<number>().as("count"))
        .as("members")
    );
}

/** Returns the exercises of a cohort, by slug. */
export async function listCohortExercises(
  db: Database,
  cohortId: string,
): Promise<CohortExerciseTable[]> {
  return await db.selectFrom("cohort_exercises")
    .where("cohort_id", "=", cohortId)
    .orderBy("slug")
    .select(["cohort_id", "slug", "opens_at", "due_at"])
    .execute();
}

/** An exercise of a cohort with its opening and due times: ISO 8601 in UTC, or null. */
export type CohortExercise = CohortExerciseTable;

/** Changes to the exercises of a cohort. */
export interface CohortExerciseChanges {
  /** Exercises to add, or to give new times. */
  readonly set: readonly CohortExercise[];
  /** Slugs of exercises to remove. */
  readonly removed: readonly string[];
  readonly sectionTimes?: readonly SectionTimeChange[];
}

/**
 * Changes the exercises of a cohort, in one transaction. Recomputes late scores. Submissions to a
 * removed exercise are kept.
 */
export async function changeCohortExercises(
  db: Database,
  cohortId: string,
  { set: changedExercises, removed, sectionTimes = [] }: CohortExerciseChanges,
  { actorId, ...options }: CohortChangeOptions,
): Promise<void> {
  const recordExerciseChange = async (transaction: Database, slug: string, detail: AuditDetail) => {
    const subject = `${cohortId}/${slug}`;
    await recordAudit(transaction, { actorId, action: "cohort.exercise", subject, detail });
  };
  await runCohortChange(db, cohortId, options, async (transaction) => {
    const slugs = [...changedExercises.map(({ slug }) => slug), ...removed];
    const oldTimes = (await listCohortExercises(transaction, cohortId))
      .filter(({ slug }) => slugs.includes(slug));
    const now = new Date().toISOString();
    const scope = { cohortId, slugs: listSlugsWithOpening(oldTimes) };
    await refreshAfterRuleChange(transaction, scope, async () => {
      for (const exercise of changedExercises) {
        const { slug, opens_at, due_at } = exercise;
        await storeExercise(transaction, exercise, now);
        await recordExerciseChange(transaction, slug, { opens: opens_at, due: due_at });
      }
      for (const slug of removed) {
        await transaction.deleteFrom("cohort_exercises")
          .where("cohort_id", "=", cohortId)
          .where("slug", "=", slug)
          .execute();
        await recordExerciseChange(transaction, slug, { removed: true });
      }
    });
    await storeSectionTimes(transaction, cohortId, sectionTimes, actorId);
    await refreshLateStandings(transaction, cohortId, [...oldTimes, ...changedExercises]);
  });
}

/** Adds an exercise to a cohort, or changes its times. Recomputes late scores. */
export async function setCohortExercise(
  db: Database,
  exercise: CohortExercise,
  actorId: string,
): Promise<void> {
  await changeCohortExercises(
    db,
    exercise.cohort_id,
    { set: [exercise], removed: [] },
    { actorId },
  );
}
