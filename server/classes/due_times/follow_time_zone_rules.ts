/** Keeps future times at their typed clock times when the rules of a time zone change. */
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { notifyLearners, withdrawNotifications } from "@/server/notifications/notifications.ts";
import { listCohortInstructors } from "../cohort_instructors.ts";
import { moveTimes } from "../cohorts.ts";
import { runCohortChange } from "../run_cohort_change.ts";
import {
  type ClockTime,
  listClockTimes,
  listFutureTimes,
  recordClockTimes,
} from "./clock_times.ts";
import { findFormerOffset } from "./find_former_offset.ts";
import { findOffset, keepClockTime, type Occurrence } from "./zoned_time.ts";

/** Applies this Deno's rules to all cohorts. Call it before the site answers requests. */
export async function followTimeZoneRules(db: Database): Promise<void> {
  const cohorts = await db.selectFrom("cohorts").where("import_percent", "is", null)
    .where((each) => each("clock_times", "is", null).or("clock_times", "<>", "[]"))
    .select("id").execute();
  for (const { id } of cohorts) {
    await inTransaction(db, (transaction) => followRulesInCohort(transaction, id));
  }
}

/** Like `followTimeZoneRules`, for one cohort and as part of a transaction. */
export async function followRulesInCohort(db: Database, cohortId: string): Promise<void> {
  const cohort = await readCohort(db, cohortId);
  if (cohort.clock_times === null) await recordUnknownOffsets(db, cohort);
  else await moveToClockTimes(db, cohort, listClockTimes(cohort));
}

/**
 * Stores an instructor's answer to `ClockTimesQuestion`.
 *
 * @param typed the rules under which the times were typed. With the former ones, they move.
 */
export async function settleClockTimes(
  db: Database,
  cohortId: string,
  { typed, actorId }: { readonly typed: "former" | "current"; readonly actorId: string },
): Promise<void> {
  await runCohortChange(db, cohortId, {}, async (transaction) => {
    const cohort = await readCohort(transaction, cohortId);
    const times = listClockTimes(cohort);
    if (times.every(({ formerOffset }) => formerOffset === undefined)) return;
    const settled = times.map(({ at, offset, formerOffset = offset }) => ({
      at,
      offset: typed === "former" ? formerOffset : offset,
    }));
    await moveToClockTimes(transaction, cohort, settled);
    for (const { id } of await listCohortInstructors(transaction, cohortId)) {
      await withdrawNotifications(transaction, id, describeTopic(cohortId));
    }
    const detail = { times: typed === "former" ? "moved to the new clocks" : "confirmed" };
    await recordAudit(transaction, { actorId, action: "cohort.change", subject: cohortId, detail });
  });
}

type Cohort = Awaited<ReturnType<typeof readCohort>>;

async function readCohort(db: Database, id: string) {
  return await db.selectFrom("cohorts").where("id", "=", id)
    .select(["id", "time_zone", "clock_times", "archived_at"]).executeTakeFirstOrThrow();
}

/** Moves no time out of the past or into it, so no grade changes. */
async function moveToClockTimes(
  db: Database,
  { id, time_zone: timeZone }: Cohort,
  times: readonly ClockTime[],
): Promise<void> {
  const isCurrent = ({ at, offset }: ClockTime) => findOffset(at, timeZone) === offset;
  const outdated = times.filter((time) => !isCurrent(time));
  const now = new Date().toISOString();
  const move = (iso: string, twice: Occurrence) => {
    const time = outdated.find(({ at }) => at === iso);
    if (time === undefined) return iso;
    const moved = keepClockTime(iso, { from: time.offset, to: timeZone }, twice);
    return moved > now ? moved : iso;
  };
  if (outdated.length > 0) await moveTimes(db, id, move, now);
  await recordClockTimes(db, id, times.filter(isCurrent));
}

/**
 * Releases before 2.0 recorded no offsets, and ran on a Deno with either the former rules or the
 * current ones. Where those differ, only an instructor knows the typed time.
 */
async function recordUnknownOffsets(db: Database, cohort: Cohort): Promise<void> {
  const { id: cohortId, time_zone: timeZone } = cohort;
  const doubtful = (await listFutureTimes(db, cohortId))
    .map((at) => ({
      at,
      offset: findOffset(at, timeZone),
      formerOffset: findFormerOffset(at, timeZone),
    }))
    .filter(({ offset, formerOffset }) => offset !== formerOffset);
  await recordClockTimes(db, cohortId, doubtful);
  if (doubtful.length === 0 || cohort.archived_at !== null) return;
  const instructorIds = (await listCohortInstructors(db, cohortId)).map(({ id }) => id);
  const text =
    `Due times may be an hour off, because the daylight saving rules for ${timeZone} have changed`;
  await notifyLearners(db, instructorIds, {
    ...describeTopic(cohortId),
    cohortId,
    slug: null,
    text,
  });
}

function describeTopic(cohortId: string) {
  return { kind: "due", path: `/teach/cohorts/${cohortId}/exercises` } as const;
}
