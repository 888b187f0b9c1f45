import { SCORE_MAX } from "./score_max.ts";

/**
 * Reads a score from 0 to 100 with at most two decimals, such as "87.5" or "87,5". Returns
 * undefined for any other text.
 */
export function parseScore(text: string): number | undefined {
  if (!/^\d{1,3}(?:[.,]\d{1,2})?$/.test(text)) return undefined;
  const score = Number(text.replace(",", "."));
  return score <= SCORE_MAX ? score : undefined;
}
