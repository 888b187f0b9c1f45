/** Digits of a computed score that are exact. Any further ones are errors of floating point. */
const EXACT_DIGITS = 12;

/** Rounds a score as one would on paper: a half rounds up, so 1.005 becomes 1.01. */
export function roundScore(score: number, decimals: number): number {
  const scale = 10 ** decimals;
  return Math.round(Number((score * scale).toPrecision(EXACT_DIGITS))) / scale;
}
