/**
 * Times are stored as instants, but an instructor types a clock time. The rules of time zones come
 * with Deno, and change. So a cohort also records the offset from UTC of each future time.
 */
import type { CohortTable, Database } from "@/server/db/schema.ts";
import type { Selectable } from "kysely";
import { findOffset } from "./zoned_time.ts";

export interface ClockTime {
  /** An opening or due time of the cohort, of a section or of an extension. */
  readonly at: string;
  /** Offset that gives the typed clock time, such as "-08:00". */
  readonly offset: string;
  /** The other offset that it may have been typed with, until an instructor says which. */
  readonly formerOffset?: string;
}

/** Lists the recorded times that are still ahead, earliest first. */
export function listClockTimes(cohort: Pick<Selectable<CohortTable>, "clock_times">): ClockTime[] {
  const times: ClockTime[] = JSON.parse(cohort.clock_times ?? "[]");
  return times.filter(({ at }) => Date.parse(at) > Date.now());
}

/**
 * Records the offsets of a cohort's new times, and forgets times that are past or no longer used.
 * Call it in the transaction that changes times.
 *
 * @param known the times whose offsets stay. Default: those that are recorded.
 */
export async function recordClockTimes(
  db: Database,
  cohortId: string,
  known?: readonly ClockTime[],
): Promise<void> {
  const cohort = await db.selectFrom("cohorts").where("id", "=", cohortId)
    .select(["time_zone", "clock_times"]).executeTakeFirstOrThrow();
  const knownTimes = new Map((known ?? listClockTimes(cohort)).map((time) => [time.at, time]));
  const times = (await listFutureTimes(db, cohortId))
    .map((at) => knownTimes.get(at) ?? { at, offset: findOffset(at, cohort.time_zone) });
  await db.updateTable("cohorts").set({ clock_times: JSON.stringify(times) })
    .where("id", "=", cohortId).execute();
}

/** Lists a cohort's distinct opening and due times that are still ahead, earliest first. */
export async function listFutureTimes(db: Database, cohortId: string): Promise<string[]> {
  const selectDueTimes = (table: "cohort_exercises" | "section_due_times" | "extensions") =>
    db.selectFrom(table).where("cohort_id", "=", cohortId).select("due_at as at");
  const rows = await db.selectFrom("cohort_exercises").where("cohort_id", "=", cohortId)
    .select("opens_at as at")
    .union(selectDueTimes("cohort_exercises"))
    .union(selectDueTimes("section_due_times"))
    .union(selectDueTimes("extensions"))
    .execute();
  return rows.flatMap(({ at }) => at ?? []).filter((at) => Date.parse(at) > Date.now()).toSorted();
}
