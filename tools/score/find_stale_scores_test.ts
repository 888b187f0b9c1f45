import assert from "node:assert/strict";
import { ROOT } from "@/files/root.ts";
import { PYTHON } from "@/languages/python/language.ts";
import { readGraderScores } from "@/server/submissions/grader_score/score.ts";
import { findStaleScores } from "./find_stale_scores.ts";

Deno.test("findStaleScores() names scores that are missing, out of date, or have a wrong verdict", async () => {
  const [score] = await readGraderScores(ROOT);
  const { hashes } = score;
  const stored = [
    { ...score, slug: "current" },
    { ...score, slug: "old", hashes: { ...hashes, engine: "", setup: "" } },
    { ...score, slug: "wrong", right: { count: 0, of: 1 } },
  ];
  const current = new Map(["current", "old", "wrong", "new"].map((slug) => [slug, hashes]));
  const root = await Deno.makeTempDir();
  const folder = `${root}/server/submissions/grader_score`;
  await Deno.mkdir(folder, { recursive: true });
  await Deno.writeTextFile(`${folder}/score.json`, JSON.stringify(stored));

  assert.deepEqual(Object.fromEntries(await findStaleScores(root, current)), {
    old: "engine and setup changed",
    wrong: "a program got the wrong verdict",
    new: "no score",
  });
  assert.equal((await findStaleScores(root, current, PYTHON)).get("current"), "no score");
});
