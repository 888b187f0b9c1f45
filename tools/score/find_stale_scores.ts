import type { Language } from "@/languages/language.ts";
import { DEFAULT_LANGUAGE, LANGUAGES } from "@/languages/languages.ts";
import {
  type GraderScore,
  locateScores,
  readGraderScores,
  type ScoreHashes,
} from "@/server/submissions/grader_score/score.ts";
import { hashScoredFiles } from "./hash_scored_files.ts";
import { isPerfectScore } from "./score_exercise.ts";

/** Returns whether every program got the expected verdict, and every port that of its original. */
export function hasOnlyRightVerdicts(score: GraderScore): boolean {
  return isPerfectScore(score) && score.ports?.count === score.ports?.of;
}

/**
 * Finds the exercises whose stored score is missing, is out of date, or has a wrong verdict. Returns
 * the reason for each, by slug.
 */
export async function findStaleScores(
  root: string,
  current: ReadonlyMap<string, ScoreHashes>,
  language: Language = DEFAULT_LANGUAGE,
): Promise<ReadonlyMap<string, string>> {
  const scores = await readGraderScores(root, language);
  const reasons = new Map<string, string>();
  for (const [slug, hashes] of current) {
    const score = scores.find((each) => each.slug === slug);
    const changed = (Object.keys(hashes) as (keyof ScoreHashes)[])
      .filter((part) => hashes[part] !== score?.hashes[part]);
    const parts = new Intl.ListFormat("en").format(changed);
    if (score === undefined) reasons.set(slug, "no score");
    else if (changed.length > 0) reasons.set(slug, `${parts} changed`);
    else if (!hasOnlyRightVerdicts(score)) reasons.set(slug, "a program got the wrong verdict");
  }
  return reasons;
}

/** Says which scores are stale, and how to update them. Returns undefined if there are none. */
export async function describeStaleScores(root: string): Promise<string | undefined> {
  const lines: string[] = [];
  for (const language of LANGUAGES) {
    const hashes = await hashScoredFiles(root, undefined, language);
    const reasons = await findStaleScores(root, hashes, language);
    if (reasons.size > 0) lines.push(`${locateScores(language)} is out of date.`);
    for (const [reason, slugs] of Map.groupBy(reasons.keys(), (slug) => reasons.get(slug))) {
      lines.push(`  ${reason}: ${slugs.join(", ")}`);
    }
  }
  if (lines.length === 0) return undefined;
  return [...lines, "Run `deno task score --write --stale`, and commit the result."].join("\n");
}
