import assert from "node:assert/strict";
import { ROOT } from "@/files/root.ts";
import { readGraderScores } from "@/server/submissions/grader_score/score.ts";
import { describeRates, UNSEEN_TRIAL } from "@/server/submissions/grader_score/unseen_programs.ts";
import { PYTHON } from "@/languages/python/language.ts";
import { hasOnlyRightVerdicts } from "./find_stale_scores.ts";

Deno.test("every program in the stored score got the right verdict", async () => {
  for (const scores of [await readGraderScores(ROOT), await readGraderScores(ROOT, PYTHON)]) {
    assert.ok(scores.length > 0);
    for (const score of scores) assert.ok(hasOnlyRightVerdicts(score), score.slug);
  }
});

Deno.test("in the stored score, a wrong program in each language fails every check", async () => {
  const scores = [...await readGraderScores(ROOT), ...await readGraderScores(ROOT, PYTHON)];
  const incomplete = scores.filter(({ checks, failedChecks }) => failedChecks.count < checks);

  assert.deepEqual(incomplete.map(({ slug }) => slug), []);
});

Deno.test("the README has the rates of the blind trial, with their version", async () => {
  const readme = (await Deno.readTextFile("README.md")).replaceAll("\n", " ");
  const { version, raft, others } = UNSEEN_TRIAL;

  for (const words of [`version ${version} ${describeRates(raft)}`, describeRates(others)]) {
    assert.ok(readme.includes(words), `Update the figures in README.md to "${words}"`);
  }
});
