import type { Random } from "@/engine/world/random.ts";
import type { DrawnPerson } from "./draw_people.ts";
import type { PlannedExercise } from "./plan_term.ts";
import type { ClassProgram, ExercisePrograms } from "./programs.ts";

/** A learner's work on one exercise. */
export interface Effort {
  readonly exercise: PlannedExercise;
  /** "trying": has begun recently. "struggling": has failed many times, or has given up. */
  readonly outcome: "passed" | "trying" | "struggling";
  /** Share of the class's submissions, relative to other efforts. */
  readonly weight: number;
  attemptCount: number;
}

export interface DrawnAttempt {
  readonly createdMs: number;
  readonly program: ClassProgram;
}

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
const LATE_SHARE = 0.06;
const COPIED_SHARE = 0.15;

/**
 * Draws what each person has done in the open exercises, with `total` attempts in all. The first
 * person always has some.
 */
export function drawEfforts(random: Random, { people, exercises, total }: {
  readonly people: readonly DrawnPerson[];
  readonly exercises: readonly PlannedExercise[];
  readonly total: number;
}): Effort[][] {
  const effortsOfPeople = people.map((person, index) =>
    exercises.flatMap((exercise): Effort[] => {
      const outcome = drawOutcome(random, person, exercise) ?? (index === 0 ? "passed" : undefined);
      if (outcome === undefined) return [];
      const difficulty = Math.sqrt(exercise.minutes) * (1.2 - person.skill);
      const weight = { passed: difficulty * 2 * random.unit(), trying: 0.1, struggling: 12 };
      return [{ exercise, outcome, weight: weight[outcome], attemptCount: 0 }];
    })
  );
  // If there are too few submissions for all efforts, the latest exercises get them.
  const efforts = effortsOfPeople.flat()
    .toSorted((one, other) => other.exercise.week - one.exercise.week).slice(0, total);
  for (const effort of efforts) effort.attemptCount = 1;
  let sum = 0;
  const bounds = Float64Array.from(efforts, ({ weight }) => sum += weight);
  for (let drawn = efforts.length; drawn < total; drawn++) {
    efforts[findFirstAbove(bounds, random.unit() * sum)].attemptCount++;
  }
  return effortsOfPeople.map((each) => each.filter(({ attemptCount }) => attemptCount > 0));
}

/** Returns undefined if the person has not begun the exercise. */
function drawOutcome(
  random: Random,
  { skill, lastWeek }: DrawnPerson,
  { week }: PlannedExercise,
): Effort["outcome"] | undefined {
  if (week > lastWeek) return undefined;
  if (week === lastWeek) return "struggling";
  if (week < 0) {
    if (random.chance(0.02)) return undefined;
    return random.chance(0.12 * (1 - skill) ** 3) ? "struggling" : "passed";
  }
  if (random.chance(0.15)) return undefined;
  if (random.chance(0.7 * skill)) return "passed";
  return random.chance(0.6 * (1 - skill)) ? "struggling" : "trying";
}

/** Draws the times and programs of an effort, oldest first. */
export function drawAttempts(random: Random, effort: Effort, { programs, nowMs }: {
  readonly programs: ExercisePrograms;
  readonly nowMs: number;
}): DrawnAttempt[] {
  // Each mistake is about half as common as the one before it.
  const drawMistake = () =>
    programs.wrong[Math.floor(Math.log(1 - random.unit()) / Math.log(0.58))] ?? programs.wrong[0];
  const times = drawTimes(random, effort, nowMs);
  const attempts: DrawnAttempt[] = [];
  const right = programs.copied && random.chance(COPIED_SHARE) ? programs.copied : programs.right;
  let mistake = drawMistake();
  for (const [index, createdMs] of times.entries()) {
    const isPassing = effort.outcome === "passed" && index === times.length - 1;
    attempts.push({ createdMs, program: isPassing ? right : mistake });
    if (random.chance(effort.outcome === "struggling" ? 0.2 : 0.6)) mistake = drawMistake();
  }
  return attempts;
}

/** Most people finish shortly before the due time, and a few after it. */
function drawTimes(random: Random, effort: Effort, nowMs: number): number[] {
  const { exercise: { opensMs, dueMs }, outcome, attemptCount } = effort;
  const endMs = Math.min(nowMs, random.chance(LATE_SHARE) ? dueMs + 3 * DAY_MS : dueMs);
  const [start, end] = [opensMs, endMs - MINUTE_MS].map(toWakingTime);
  const last = end - (end - start) * random.unit() ** 2 * (outcome === "trying" ? 0.3 : 0.9);
  let span = 0;
  const distances = Array.from({ length: attemptCount }, (_, index) => {
    // Most try again within the hour, some after a long break.
    const pauseMs = random.chance(0.85) ? 40 * MINUTE_MS : 12 * HOUR_MS;
    return span += index === 0 ? 0 : 2 * MINUTE_MS + random.unit() * pauseMs;
  });
  const scale = Math.min(1, (last - start) / span);
  return distances.toReversed().map((distance) =>
    Math.min(endMs, fromWakingTime(Math.max(start, Math.floor(last - distance * scale))))
  );
}

/** People work from 07:00 to 23:00 UTC. Waking time counts only these hours. */
const [MORNING_MS, WAKING_DAY_MS] = [7 * HOUR_MS, 16 * HOUR_MS];

function toWakingTime(ms: number): number {
  const sinceMorningMs = Math.max(0, Math.min(ms % DAY_MS - MORNING_MS, WAKING_DAY_MS));
  return Math.floor(ms / DAY_MS) * WAKING_DAY_MS + sinceMorningMs;
}

function fromWakingTime(ms: number): number {
  return Math.floor(ms / WAKING_DAY_MS) * DAY_MS + MORNING_MS + ms % WAKING_DAY_MS;
}

function findFirstAbove(bounds: Float64Array, value: number): number {
  let [low, high] = [0, bounds.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (bounds[middle] > value) high = middle;
    else low = middle + 1;
  }
  return low;
}
