import { deepEqual, match } from "node:assert/strict";
import { type GraderScore, readGraderScores, writeGraderScores } from "./score.ts";

const HASHES = { engine: "e", grader: "g", programs: "p", setup: "s" };
const SHARE = { count: 1, of: 1 };

function score(slug: string): GraderScore {
  const shares = { starters: SHARE, right: SHARE, wrong: SHARE, wrongByName: SHARE };
  const work = { schedules: 1, events: 1, states: 1, passedMs: [1], failedMs: [1] };
  return {
    slug,
    version: "1.2.0",
    date: "2026-11-25",
    hashes: HASHES,
    checks: 1,
    ...shares,
    explained: SHARE,
    points: SHARE,
    failedChecks: SHARE,
    ...work,
  };
}

async function withExercises(
  slugs: readonly string[],
  body: (root: string) => Promise<void>,
): Promise<void> {
  const root = await Deno.makeTempDir();
  try {
    await Deno.mkdir(`${root}/server/submissions/grader_score`, { recursive: true });
    for (const slug of slugs) await Deno.mkdir(`${root}/exercises/${slug}`, { recursive: true });
    await body(root);
  } finally {
    await Deno.remove(root, { recursive: true });
  }
}

Deno.test("readGraderScores() returns nothing before the first score", () =>
  withExercises(["a"], async (root) => {
    deepEqual(await readGraderScores(root), []);
  }));

Deno.test("writeGraderScores() keeps one line for each exercise that still exists", () =>
  withExercises(["a", "b"], async (root) => {
    await writeGraderScores(root, [score("a"), score("gone")]);
    await writeGraderScores(root, [score("b")]);

    deepEqual(await readGraderScores(root), [score("a"), score("b")]);
    const text = await Deno.readTextFile(`${root}/server/submissions/grader_score/score.json`);
    match(text, /^\[\n.+,\n.+\n\]\n$/);
  }));
