import { addCalendarDays, toInstant, toLocalTime } from "@/server/classes/due_times/zoned_time.ts";
import type { ExerciseEntry } from "@/server/exercises/exercises.ts";

export const TIME_ZONE = "Europe/Berlin";

/** An exercise with its place in the term. */
export interface PlannedExercise {
  readonly slug: string;
  readonly minutes: number;
  /** Week of its due time: 0 for the next due time, negative for those that have passed. */
  readonly week: number;
  readonly opensMs: number;
  readonly dueMs: number;
}

/** Exercises share a week if they take no longer than this together. The term starts gently. */
const MINUTES_PER_WEEK = { untilNow: 60, later: 200 };
export const DAYS_TO_NEXT_DUE_TIME = 2;
const DAYS_OPEN = 8;

/** Gives the exercises weekly due times, in their order, so that the current one is due next. */
export function planTerm(
  exercises: readonly ExerciseEntry[],
  currentSlug: string,
  nowMs: number,
): PlannedExercise[] {
  let [week, minutesOfWeek] = [0, 0];
  const currentIndex = exercises.findIndex(({ slug }) => slug === currentSlug);
  const weeks = exercises.map(({ minutes }, index) => {
    const minutesMax = MINUTES_PER_WEEK[index <= currentIndex + 1 ? "untilNow" : "later"];
    if (minutesOfWeek + minutes > minutesMax) [week, minutesOfWeek] = [week + 1, 0];
    minutesOfWeek += minutes;
    return week;
  });
  const [today] = toLocalTime(new Date(nowMs).toISOString(), TIME_ZONE).split("T");
  const getTimeMs = (days: number, time: string) =>
    addCalendarDays(Date.parse(toInstant(`${today}T${time}`, TIME_ZONE, "later")), days, TIME_ZONE);
  return exercises.map(({ slug, minutes }, index) => {
    const week = weeks[index] - weeks[currentIndex];
    const daysToDueTime = 7 * week + DAYS_TO_NEXT_DUE_TIME;
    const opensMs = getTimeMs(daysToDueTime - DAYS_OPEN, "08:00");
    return { slug, minutes, week, opensMs, dueMs: getTimeMs(daysToDueTime, "23:59") };
  });
}
