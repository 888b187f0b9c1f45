/** The figures in the README are true only if `grading/score.json` is current. */
import assert from "node:assert/strict";
import { hashScoredFiles, readGraderScores, sumGraderScores } from "@/grading/score.ts";
import { ROOT } from "@/lib/root.ts";
import { describeStaleScores } from "./find_stale_scores.ts";

Deno.test("the stored score is current, and every program got the right verdict", async () => {
  const description = await describeStaleScores(ROOT);

  assert.ok(description === undefined, description);
});

Deno.test("the README counts the correct and the wrong programs", async () => {
  const { scores } = await readGraderScores(ROOT, await hashScoredFiles(ROOT));
  const { right, wrong } = sumGraderScores(scores);
  const words = `: ${right.of} unusual but correct ones, and ${wrong.of} with one`;

  const readme = (await Deno.readTextFile("README.md")).replaceAll("\n", " ");

  assert.ok(readme.includes(words), `Update the figures in README.md to "${words}"`);
});
