import {
  hashScoredFiles,
  readGraderScores,
  type ScoreHashes,
} from "@/server/submissions/grader_score/score.ts";
import { isPerfectScore } from "./score_exercise.ts";

/**
 * Finds the exercises whose stored score is missing, is out of date, or has a wrong verdict. Returns
 * the reason for each, by slug.
 */
export async function findStaleScores(
  root: string,
  current: ReadonlyMap<string, ScoreHashes>,
): Promise<ReadonlyMap<string, string>> {
  const { scores, missing } = await readGraderScores(root, current);
  const reasons = new Map(missing.map((slug) => [slug, "no score"]));
  for (const score of scores) {
    const parts = new Intl.ListFormat("en").format(score.changed);
    if (score.changed.length > 0) reasons.set(score.slug, `${parts} changed`);
    else if (!isPerfectScore(score)) reasons.set(score.slug, "a program got the wrong verdict");
  }
  return reasons;
}

/** Says which scores are stale, and how to update them. Returns undefined if there are none. */
export async function describeStaleScores(root: string): Promise<string | undefined> {
  const reasons = await findStaleScores(root, await hashScoredFiles(root));
  if (reasons.size === 0) return undefined;
  const lines = [...Map.groupBy(reasons.keys(), (slug) => reasons.get(slug))]
    .map(([reason, slugs]) => `  ${reason}: ${slugs.join(", ")}`);
  return [
    "server/submissions/grader_score/score.json is out of date.",
    ...lines,
    "Run `deno task score --write --stale`, and commit the file.",
  ].join("\n");
}
