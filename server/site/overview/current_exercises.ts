import { isLate } from "@/server/classes/due_times/due_time.ts";
import type { TimedExercise } from "@/server/classes/due_times/learner_due_time.ts";

/** An exercise of a cohort, with the number of members who have begun and passed it. */
export interface ExerciseCounts extends TimedExercise {
  readonly title: string;
  readonly begun: number;
  readonly passed: number;
}

export interface CurrentExercises<Exercise> {
  /** Whether the due times of these exercises are still to come, have passed, or are not set. */
  readonly kind: "coming" | "past" | "both" | "undated";
  readonly exercises: readonly Exercise[];
  /** Number of exercises that are left out, although they are due together with a listed one. */
  readonly leftOut: number;
}

const EXERCISES_MAX = 3;

/**
 * Chooses the exercises that a class is busy with: those that are due next, and then the one that was
 * due last. Without due times, those that the most members have begun and not passed.
 *
 * @param all in the order that decides between equals.
 */
export function chooseCurrentExercises<Exercise extends ExerciseCounts>(
  all: readonly Exercise[],
  nowMs: number,
): CurrentExercises<Exercise> {
  const dated = all.filter(({ due_at }) => due_at !== null);
  if (dated.length === 0) {
    const byWorkers = all.toSorted((one, other) =>
      (other.begun - other.passed) - (one.begun - one.passed) || other.begun - one.begun
    );
    return { kind: "undated", exercises: byWorkers.slice(0, EXERCISES_MAX), leftOut: 0 };
  }
  const byDistance = dated.toSorted((one, other) =>
    Math.abs(Date.parse(one.due_at!) - nowMs) - Math.abs(Date.parse(other.due_at!) - nowMs)
  );
  const past = byDistance.filter(({ due_at }) => isLate(nowMs, due_at!));
  const coming = byDistance.filter(({ due_at }) => !isLate(nowMs, due_at!));
  const dueNextCount = coming.filter(({ due_at }) => due_at === coming[0].due_at).length;
  const comingMax = past.length === 0 || dueNextCount >= EXERCISES_MAX
    ? EXERCISES_MAX
    : EXERCISES_MAX - 1;
  const exercises = [...coming.slice(0, comingMax), ...past].slice(0, EXERCISES_MAX);
  const hasPast = exercises.some((each) => past.includes(each));
  return {
    kind: coming.length === 0 ? "past" : hasPast ? "both" : "coming",
    exercises,
    leftOut: Math.max(0, dueNextCount - EXERCISES_MAX),
  };
}

const UNITS = [["day", 86_400_000], ["hour", 3_600_000], ["minute", 60_000]] as const;
const RELATIVE_TIME = new Intl.RelativeTimeFormat("en");

/** Says how far away a due time is: "due in 3 days", "was due 5 hours ago". */
export function describeDistance(dueAt: string, nowMs: number): string {
  const ms = Date.parse(dueAt) - nowMs;
  // "In 1 day" would stand for up to 47 hours.
  const [unit, unitMs] = UNITS.find(([, length]) => Math.abs(ms) >= 2 * length) ?? UNITS[2];
  const count = Math.trunc(ms / unitMs);
  if (count === 0) return "due now";
  return `${count < 0 ? "was due" : "due"} ${RELATIVE_TIME.format(count, unit)}`;
}
