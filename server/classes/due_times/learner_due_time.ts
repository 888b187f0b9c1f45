import type { Database, ExtensionTable } from "@/server/db/schema.ts";
import { addCalendarDays } from "./zoned_time.ts";

/**
 * An extension: more time for a learner to do an exercise. Exactly one of `days`, `percent` and
 * `due_at` is set.
 */
export interface Extension {
  /** Exercise that the extension applies to. Empty: all exercises of the cohort. */
  readonly slug: string;
  /** Calendar days after the due time of the cohort. */
  readonly days: number | null;
  /** Percentage of the time that the cohort has for the exercise. */
  readonly percent: number | null;
  /** New due time: ISO 8601 in UTC. */
  readonly due_at: string | null;
}

/** An exercise of a cohort, with its times. */
export interface TimedExercise {
  readonly slug: string;
  readonly opens_at: string | null;
  readonly due_at: string | null;
}

const MINUTE_MS = 60_000;
/** Assumed duration of an exercise without an opening time, for extensions by a percentage. */
const UNLIMITED_EXERCISE_MS = 7 * 24 * 60 * MINUTE_MS;

/**
 * Returns the time at which an exercise is due for a learner with these extensions. It is never
 * earlier than for the cohort. Days add up, and so do percentages. A fixed time counts if it is the
 * latest, so a further extension never takes time away.
 */
export function learnerDueTime(
  exercise: TimedExercise,
  timeZone: string,
  extensions: readonly Extension[],
): string | null {
  const { slug, opens_at, due_at } = exercise;
  const matchingExtensions = extensions.filter((each) => each.slug === slug || each.slug === "");
  if (due_at === null || matchingExtensions.length === 0) return due_at;
  const dueMs = Date.parse(due_at);
  const lengthMs = opens_at === null ? UNLIMITED_EXERCISE_MS : dueMs - Date.parse(opens_at);
  const percent = matchingExtensions.reduce((sum, each) => sum + (each.percent ?? 0), 0);
  const days = matchingExtensions.reduce((sum, each) => sum + (each.days ?? 0), 0);
  const extraMs = Math.ceil(lengthMs * percent / 100 / MINUTE_MS) * MINUTE_MS;
  // Adding no days moves the end of the extra time to the second occurrence of a repeated hour.
  const extendedMs = addCalendarDays(addCalendarDays(dueMs, days, timeZone) + extraMs, 0, timeZone);
  const latestMs = Math.max(
    dueMs,
    extendedMs,
    ...matchingExtensions.map((each) => Date.parse(each.due_at ?? due_at)),
  );
  return new Date(latestMs).toISOString();
}

/** Lists extensions of a cohort, of a learner, or of a learner in a cohort, oldest first. */
export async function listExtensions(
  db: Database,
  { cohortId, learnerId }: { readonly cohortId?: string; readonly learnerId?: string },
): Promise<ExtensionTable[]> {
  return await db.selectFrom("extensions")
    .$if(cohortId !== undefined, (query) => query.where("cohort_id", "=", cohortId!))
    .$if(learnerId !== undefined, (query) => query.where("learner_id", "=", learnerId!))
    .orderBy("id")
    .selectAll()
    .execute();
}
