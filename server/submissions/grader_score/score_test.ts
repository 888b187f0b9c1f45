import { deepEqual, equal } from "node:assert/strict";
import { type GraderScore, readGraderScores, writeGraderScores } from "./score.ts";

const HASHES = { engine: "e", grader: "g", programs: "p", setup: "s" };
const SHARE = { count: 1, of: 1 };

function score(slug: string, hashes = HASHES): GraderScore {
  const shares = { starters: SHARE, right: SHARE, wrong: SHARE, wrongByName: SHARE };
  const work = { schedules: 1, events: 1, states: 1, passedMs: [1], failedMs: [1] };
  return {
    slug,
    date: "2026-11-25",
    hashes,
    checks: 1,
    ...shares,
    explained: SHARE,
    points: SHARE,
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

Deno.test("readGraderScores() lists outdated and missing scores", () =>
  withExercises(["a", "b", "c"], async (root) => {
    await writeGraderScores(root, [score("a"), score("b")]);
    const changedHashes = { ...HASHES, engine: "another" };

    const table = await readGraderScores(
      root,
      new Map([["a", HASHES], ["b", changedHashes], ["c", HASHES]]),
    );

    deepEqual(table.scores.map(({ changed }) => changed), [[], ["engine"]]);
    deepEqual(table.missing, ["c"]);
  }));

Deno.test("readGraderScores() returns nothing before the first score", () =>
  withExercises(["a"], async (root) => {
    deepEqual(await readGraderScores(root, new Map([["a", HASHES]])), {
      scores: [],
      missing: ["a"],
    });
  }));

Deno.test("writeGraderScores() keeps the scores of other exercises, and deletes those of removed exercises", () =>
  withExercises(["a", "b"], async (root) => {
    await writeGraderScores(root, [score("a"), score("gone")]);
    await writeGraderScores(root, [score("b")]);

    const { scores } = await readGraderScores(root, new Map([["a", HASHES], ["gone", HASHES]]));

    deepEqual(scores.map(({ slug }) => slug), ["a"]);
    equal(
      (await Deno.readTextFile(`${root}/server/submissions/grader_score/score.json`)).includes(
        '"b"',
      ),
      true,
    );
  }));
