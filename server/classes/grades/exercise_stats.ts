import { sql } from "kysely";
import type { Database, StandingTable } from "@/server/db/schema.ts";
import type { FailureRow } from "@/components/FailureTable.tsx";
import { IS_EXCUSED_STANDING } from "../due_times/excuses.ts";
import { memoize } from "../due_times/memoize.ts";
import { toLocalTime } from "../due_times/zoned_time.ts";
import { IS_STAFF_MEMBER, selectStaffMemberIds } from "../roster/staff_members.ts";
import { selectSectionMemberIds } from "../sections/sections.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";

/** Number of failures of a check on one day, in the cohort's time zone. */
export interface DailyFailures {
  readonly day: string;
  readonly check: string;
  readonly count: number;
}

const MEMBERS_PER_QUERY = 200;

export async function countFailuresByDay(
  db: Database,
  cohortId: string,
  slug: string,
  section?: string,
): Promise<DailyFailures[]> {
  const members = await db.selectFrom("memberships")
    .where("cohort_id", "=", cohortId)
    .where(({ not }) => not(IS_STAFF_MEMBER))
    .$if(section !== undefined, (query) => query.where("section", "=", section!))
    .select("learner_id").execute();
  const { time_zone } = await db.selectFrom("cohorts").where("id", "=", cohortId)
    .select("time_zone").executeTakeFirstOrThrow();
  const toDay = memoize((minute: string) => toLocalTime(`${minute}Z`, time_zone).slice(0, 10));
  const minute = sql<string>`substr(created_at, 1, 16)`;
  const totals = new Map<string, DailyFailures>();
  for (const batch of splitIntoBatches(members.map((row) => row.learner_id), MEMBERS_PER_QUERY)) {
    const rows = await db.selectFrom("failures")
      .where("slug", "=", slug).where("learner_id", "in", batch)
      .select(({ fn }) => [minute.as("minute"), "check_name as check", fn.countAll().as("count")])
      .groupBy([minute, "check_name"])
      .execute();
    for (const { minute, check, count } of rows) {
      const day = toDay(minute);
      const key = `${day} ${check}`;
      totals.set(key, { day, check, count: Number(count) + (totals.get(key)?.count ?? 0) });
    }
  }
  return [...totals.keys()].sort().map((key) => totals.get(key)!);
}

export type ExerciseStanding =
  & Pick<StandingTable, "learner_id" | "state" | "attempts" | "attempts_to_pass">
  & Pick<StandingTable, "first_at" | "last_at" | "passed_at">;

/** Returns the progress of each member who has started the exercise and is not excused. */
export async function listExerciseStandings(
  db: Database,
  cohortId: string,
  slug: string,
  section?: string,
): Promise<ExerciseStanding[]> {
  return await db.selectFrom("standings")
    .where("cohort_id", "=", cohortId)
    .where("slug", "=", slug)
    .where("learner_id", "not in", selectStaffMemberIds(db, cohortId))
    .where(({ not }) => not(IS_EXCUSED_STANDING))
    .$if(
      section !== undefined,
      (query) => query.where("learner_id", "in", selectSectionMemberIds(db, cohortId, section!)),
    )
    .select(["learner_id", "state", "attempts", "attempts_to_pass", "first_at", "last_at"])
    .select(["passed_at"])
    .execute();
}

type Bars = { label: string; value: number }[];

/** Groups learners by the number of submissions until their first pass. */
export function countLearnersByAttempts(standings: readonly ExerciseStanding[]): Bars {
  return countByGroup(
    standings.flatMap(({ attempts_to_pass }) => attempts_to_pass === null ? [] : attempts_to_pass),
    [
      ["1", 1],
      ["2", 2],
      ["3", 3],
      ["4 or 5", 5],
      ["6 to 10", 10],
      ["11 to 20", 20],
      ["21 to 50", 50],
      ["More", Infinity],
    ],
  );
}

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

/** Groups learners by the time between their first submission and their first pass. */
export function countLearnersByTime(standings: readonly ExerciseStanding[]): Bars {
  return countByGroup(
    standings.flatMap(({ first_at, passed_at }) =>
      passed_at === null ? [] : Date.parse(passed_at) - Date.parse(first_at!)
    ),
    [
      ["First attempt", 0],
      ["Up to 15 minutes", 15 * MINUTE_MS],
      ["1 hour", HOUR_MS],
      ["4 hours", 4 * HOUR_MS],
      ["1 day", DAY_MS],
      ["3 days", 3 * DAY_MS],
      ["1 week", 7 * DAY_MS],
      ["Longer", Infinity],
    ],
  );
}

/** Maximum number of columns that show single days. For longer periods, each column is a week. */
const DAY_COLUMNS_MAX = 31;

/**
 * Returns the failures of each check by day, or by week for long periods. The check that failed
 * most often comes first.
 */
export function countFailuresByPeriod(
  failures: readonly DailyFailures[],
): { rows: FailureRow[]; periods: string[] } {
  if (failures.length === 0) return { rows: [], periods: [] };
  const days = failures.map(({ day }) => Date.parse(day) / DAY_MS);
  const [firstDay, lastDay] = [
    days.reduce((a, b) => Math.min(a, b)),
    days.reduce((a, b) => Math.max(a, b)),
  ];
  const daysPerColumn = lastDay - firstDay < DAY_COLUMNS_MAX ? 1 : 7;
  const columnCount = Math.floor((lastDay - firstDay) / daysPerColumn) + 1;
  const periods = Array.from(
    { length: columnCount },
    (_, index) => new Date((firstDay + index * daysPerColumn) * DAY_MS).toISOString().slice(0, 10),
  );
  const countsByCheck = new Map<string, number[]>();
  failures.forEach(({ check, count }, index) => {
    const counts = countsByCheck.get(check) ?? new Array<number>(columnCount).fill(0);
    counts[Math.floor((days[index] - firstDay) / daysPerColumn)] += count;
    countsByCheck.set(check, counts);
  });
  const rows = [...countsByCheck].map(([check, counts]) => ({
    check,
    counts,
    total: counts.reduce((sum, count) => sum + count, 0),
  }));
  return { rows: rows.sort((one, other) => other.total - one.total), periods };
}

/** Counts the values in each group. A group is given as its label and its largest value. */
function countByGroup(
  values: readonly number[],
  groups: readonly (readonly [string, number])[],
): Bars {
  const bars = groups.map(([label]) => ({ label, value: 0 }));
  for (const value of values) bars[groups.findIndex(([, max]) => value <= max)].value++;
  return bars;
}
