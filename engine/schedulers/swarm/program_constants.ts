import type { Random } from "../../world/random.ts";

/**
 * Numbers at which a program may change its behavior. A program that gives up after 50 retries of
 * 100 ms is tried with an outage of a little over 5 seconds.
 */
export interface ProgramConstants {
  /** Whole numbers from 2 in the source code. */
  readonly literals: readonly number[];
  /** Delays of the timers that the program has set so far. */
  readonly timerDelaysMs: readonly number[];
}

/** Maximum length of both lists. Programs with random timeouts have any number of delays. */
const CONSTANTS_MAX = 24;

const COMMENT = /\/\/.*|\/\*[^]*?(?:\*\/|$)/g;
const WHOLE_NUMBER = /(?<![\w.$])\d[\d_]*(?:e\d+)?/g;

/** Finds the numbers in a program. Leaves out comments, so that these never change a verdict. */
export function readProgramConstants(
  source: string,
  allNumbers: readonly number[] = findNumbers(source),
): ProgramConstants {
  const numbers = allNumbers.filter((number) => number >= 2 && Number.isSafeInteger(number));
  const literals = [...new Set(numbers)].sort((one, other) => one - other).slice(-CONSTANTS_MAX);
  return { literals, timerDelaysMs: [] };
}

function findNumbers(source: string): number[] {
  return (source.replace(COMMENT, "").match(WHOLE_NUMBER) ?? [])
    .map((text) => Number(text.replaceAll("_", "")));
}

export function addTimerDelays(
  constants: ProgramConstants,
  delaysMs: Iterable<number>,
): ProgramConstants {
  const { literals, timerDelaysMs } = constants;
  if (timerDelaysMs.length >= CONSTANTS_MAX) return constants;
  const newDelaysMs = [...delaysMs].filter((delayMs) => !timerDelaysMs.includes(delayMs));
  if (newDelaysMs.length === 0) return constants;
  const allDelaysMs = [...new Set(timerDelaysMs.concat(newDelaysMs))];
  return { literals, timerDelaysMs: allDelaysMs.slice(0, CONSTANTS_MAX) };
}

/**
 * Draws a duration near a literal, a delay, or a literal times a delay. Returns undefined if it
 * finds none in the range.
 */
export function drawDurationNearConstant(
  { literals, timerDelaysMs }: ProgramConstants,
  random: Random,
  [minMs, maxMs]: readonly [number, number],
): number | undefined {
  const durationsMs = [
    ...literals,
    ...timerDelaysMs,
    ...timerDelaysMs.slice(0, 3).flatMap((delayMs) => literals.map((count) => count * delayMs)),
  ].filter((ms) => ms >= minMs && ms <= maxMs);
  if (durationsMs.length === 0) return undefined;
  const ms = random.pick(durationsMs);
  const nearMs = random.pick([ms - 1, ms + 1, ms + 20, Math.ceil(1.2 * ms), 2 * ms + 20]);
  return Math.max(minMs, Math.min(maxMs, nearMs));
}

/** Draws a count a little above a literal. Returns undefined if there is none in the range. */
export function drawCountNearConstant(
  { literals }: ProgramConstants,
  random: Random,
  [min, max]: readonly [number, number],
): number | undefined {
  const counts = literals.filter((count) => count >= min && count < max);
  if (counts.length === 0) return undefined;
  const count = random.pick(counts);
  return Math.min(max, random.pick([count + 1, count + 3, 2 * count + 2]));
}
