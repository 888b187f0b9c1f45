import type { Stage } from "@/lib/stages/stage.ts";

/** How far a learner's program has got. */
export interface StageProgress {
  /** Number of stages that the last run passed. */
  readonly passedCount: number;
  /** The most that any run has passed. */
  readonly bestCount: number;
  /** Number of stages that the unchanged program from the earlier part passed, if it was tried. */
  readonly carriedCount?: number;
}

/** How far one Run got. */
export interface StageRun {
  readonly passedCount: number;
  /** The stage that the learner was working on. */
  readonly current: number;
  /** True if the program was unchanged from the earlier part. */
  readonly isUntouched: boolean;
  /** Number of submissions before the Run. */
  readonly attemptCount: number;
}

/** What a learner last did in an exercise with stages. */
export interface StageActivity {
  readonly run?: StageRun;
  /** True while the result of `run` is shown. */
  readonly showsRun?: boolean;
  /** Default: the first stage that has not passed. */
  readonly chosenStage?: number;
  /** Whether each submission has passed, oldest first. */
  readonly passes?: readonly boolean[];
}

/**
 * A stage is broken if it has passed before, and the last run failed in it. That run did not reach
 * the later stages that have passed before.
 */
export type StageState = "passed" | "broken" | "not reached" | "not yet";

export const NO_PROGRESS: StageProgress = { passedCount: 0, bestCount: 0 };

/**
 * Derives all that the page and the terminal say about stages: the ticks, the stage to read, the
 * headline of the latest Run, and the stage up to which the next Run shows failures.
 */
export function viewStages(
  stages: readonly Stage[],
  stored: StageProgress,
  { run, showsRun, chosenStage, passes = [] }: StageActivity,
): { progress: StageProgress; chosen: number; current: number; headline?: string } {
  const best = passes.includes(true) ? addRun(stored, stages.length) : stored;
  const isRunLatest = run && (showsRun || !passes.includes(true, run.attemptCount));
  const progress = isRunLatest ? addRun(best, run.passedCount, run.isUntouched) : best;
  const chosen = Math.min(chosenStage ?? progress.passedCount + 1, stages.length);
  // The next Run must pass this stage to get a green tick.
  const current = Math.min(Math.max(progress.bestCount + 1, chosen), stages.length);
  const headline = run && describeStageRun(stages, progress, run.current);
  return { progress, chosen, current, headline };
}

/** @param isUntouched true if the program is unchanged from the earlier part. */
export function addRun(
  progress: StageProgress,
  passedCount: number,
  isUntouched = false,
): StageProgress {
  // The stages that passed before belong to the program that this one has replaced.
  if (isUntouched) return { passedCount, bestCount: passedCount, carriedCount: passedCount };
  return { ...progress, passedCount, bestCount: Math.max(progress.bestCount, passedCount) };
}

/** Praises the stages that needed no new work, as long as the program is at just that point. */
export function describeHeadStart({ passedCount, carriedCount }: StageProgress): string {
  if (passedCount === 0 || passedCount !== carriedCount) return "";
  const names = ["stage 1", "stages 1 and 2"][passedCount - 1] ?? `stages 1 to ${passedCount}`;
  return `Your earlier work pays off: the program that you brought already passes ${names}.`;
}

/** Returns the state of the stage with this number, from 1. */
export function findStageState(
  { passedCount, bestCount }: StageProgress,
  number: number,
): StageState {
  if (number <= passedCount) return "passed";
  if (number > bestCount) return "not yet";
  return number === passedCount + 1 ? "broken" : "not reached";
}

/**
 * Says what a run means for a learner who works on the stage `current`. If that stage did not pass,
 * names the one whose failures follow.
 */
function describeStageRun(
  stages: readonly Stage[],
  progress: StageProgress,
  current: number,
): string {
  const { passedCount } = progress;
  const name = (number: number) => nameStage(stages, number);
  if (passedCount === stages.length) return `All ${stages.length} stages passed`;
  if (passedCount >= current) return `${name(passedCount)}: passed`;
  return findStageState(progress, passedCount + 1) === "broken"
    ? `${name(passedCount + 1)}: passed before, but fails now`
    : `${name(passedCount + 1)}: not yet`;
}

/** Returns the headline of a stage that the learner has not tried yet. */
export function describeChallenge(stages: readonly Stage[], number: number): string {
  return `${nameStage(stages, number)}: your ${number === 1 ? "first" : "next"} challenge`;
}

function nameStage(stages: readonly Stage[], number: number): string {
  return `Stage ${number} of ${stages.length}, ${stages[number - 1].title}`;
}
