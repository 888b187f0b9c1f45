import { isLate } from "@/server/classes/due_times/due_time.ts";
import type { TimedExercise } from "@/server/classes/due_times/learner_due_time.ts";
import type { UnsubmittedDraft } from "@/server/classes/grades/unsubmitted_drafts.ts";

/** An exercise of a cohort, with the number of members who have submitted to it and passed it. */
export interface ExerciseCounts extends TimedExercise {
  readonly title: string;
  readonly begun: number;
  readonly passed: number;
  /** The drafts of the members who have submitted nothing. */
  readonly drafts: readonly UnsubmittedDraft[];
}

export interface CurrentExercises<Exercise> {
  /** Whether the due times of these exercises are still to come, have passed, or are not set. */
  readonly kind: "coming" | "past" | "both" | "undated";
  readonly exercises: readonly Exercise[];
  /** Exercises that are just as current, but do not fit on the page. */
  readonly leftOut: readonly Exercise[];
}

const EXERCISES_MAX = 3;
/** Once another one is coming, an exercise stays current for this long after its due time. */
const CURRENT_AFTER_DUE_MS = 14 * 86_400_000;

/**
 * Chooses the exercises that a class is busy with: those that are due next, and then the one that was
 * due last, if that was recently. Without due times, those that the most members are working on.
 *
 * @param all in the order that decides between equals.
 */
export function chooseCurrentExercises<Exercise extends ExerciseCounts>(
  all: readonly Exercise[],
  nowMs: number,
): CurrentExercises<Exercise> {
  const dated = all.filter(({ due_at }) => due_at !== null);
  if (dated.length === 0) {
    const countWorkers = ({ begun, passed, drafts }: Exercise) => begun - passed + drafts.length;
    const byWorkers = all.toSorted((one, other) =>
      countWorkers(other) - countWorkers(one) || other.begun - one.begun
    );
    const exercises = byWorkers.slice(0, EXERCISES_MAX);
    return { kind: "undated", exercises, leftOut: byWorkers.slice(EXERCISES_MAX) };
  }
  const byDistance = dated.toSorted((one, other) =>
    Math.abs(Date.parse(one.due_at!) - nowMs) - Math.abs(Date.parse(other.due_at!) - nowMs)
  );
  const coming = byDistance.filter(({ due_at }) => !isLate(nowMs, due_at!));
  const past = byDistance.filter(({ due_at }) => isLate(nowMs, due_at!)).filter(({ due_at }) =>
    coming.length === 0 || nowMs - Date.parse(due_at!) <= CURRENT_AFTER_DUE_MS
  );
  const dueNextCount = coming.filter(({ due_at }) => due_at === coming[0].due_at).length;
  const comingMax = past.length === 0 || dueNextCount >= EXERCISES_MAX
    ? EXERCISES_MAX
    : EXERCISES_MAX - 1;
  const exercises = [...coming.slice(0, comingMax), ...past].slice(0, EXERCISES_MAX);
  const hasPast = exercises.some((each) => past.includes(each));
  return {
    kind: coming.length === 0 ? "past" : hasPast ? "both" : "coming",
    exercises,
    leftOut: byDistance.filter((each) =>
      !exercises.includes(each) && exercises.some(({ due_at }) => due_at === each.due_at)
    ),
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
