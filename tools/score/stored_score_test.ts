/** The figures in the README are those of the last full score. */
import assert from "node:assert/strict";
import { readGraderScores, sumGraderScores } from "@/server/submissions/grader_score/score.ts";
import { LATEST_UNSEEN_ROUND } from "@/server/submissions/grader_score/unseen_programs.ts";
import { PYTHON } from "@/languages/python/language.ts";
import { ROOT } from "@/lib/root.ts";
import { hasOnlyRightVerdicts } from "./find_stale_scores.ts";

const README = (await Deno.readTextFile("README.md")).replaceAll("\n", " ");
const [typescript, python] = [await readGraderScores(ROOT), await readGraderScores(ROOT, PYTHON)];

function assertInReadme(words: string): void {
  assert.ok(README.includes(words), `Update the figures in README.md to "${words}"`);
}

Deno.test("every program in the stored score got the right verdict, and the README names its version", () => {
  for (const score of [...typescript, ...python]) {
    assert.ok(hasOnlyRightVerdicts(score), score.slug);
    assertInReadme(`version ${score.version}`);
  }
});

Deno.test("the README counts the correct and the wrong programs", () => {
  const { right, wrong } = sumGraderScores(typescript);

  assertInReadme(
    `: ${right.of} unusual but correct ones, and ${wrong.of.toLocaleString("en")} with`,
  );
});

Deno.test("the README counts the programs in Python", () => {
  const { right, wrong } = sumGraderScores(python);

  assertInReadme(`${right.of} correct and ${wrong.of} wrong programs in Python`);
});

Deno.test("the README has the latest rate on unseen programs", () => {
  const { caught, caughtWithDeepCheck, accepted } = LATEST_UNSEEN_ROUND;

  assertInReadme(
    `caught ${caught.count} of ${caught.of} wrong programs at once, and ` +
      `${caughtWithDeepCheck.count} with the deep check. They accepted ${accepted.count} of ${accepted.of} correct ones`,
  );
});
