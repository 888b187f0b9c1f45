import assert from "node:assert/strict";
import { LANGUAGES } from "@/languages/languages.ts";
import { readExerciseFolders } from "../check/exercise_folders.ts";
import { listTestPrograms } from "../check/grade_programs.ts";
import { chooseSample, listChangedExercises, VARIANTS_MAX } from "./choose_sample.ts";

const folders = await Promise.all(
  LANGUAGES.map(({ name }) => readExerciseFolders(undefined, name)),
);
const programs = folders.flat().flatMap(listTestPrograms);
const slugs = folders[0].map(({ slug }) => slug);

Deno.test("the sample has TypeScript's solutions, and all right programs of any one changed exercise", () => {
  for (const changed of slugs) {
    const sample = chooseSample(programs, [changed]);

    const required = programs.filter(({ kind, slug, language }) =>
      slug === changed
        ? kind === "solution" || kind === "variant"
        : kind === "solution" && language !== "python"
    );
    assert.deepEqual(required.filter((each) => !sample.includes(each)), []);
  }
});

Deno.test("the sample has every kind without a change, and is bounded after a change to all", () => {
  const kinds = (changed) => chooseSample(programs, changed).map(({ kind }) => kind);

  assert.deepEqual([...new Set(kinds([]))], ["solution", "variant", "wrong"]);
  assert.equal(kinds(slugs).filter((kind) => kind === "variant").length, VARIANTS_MAX);
});

Deno.test("the sample has a few solutions in Python, or all on request", () => {
  const countPorts = (limits) =>
    chooseSample(programs, [], limits)
      .filter(({ kind, language }) => kind === "solution" && language === "python").length;

  assert.deepEqual([countPorts({}), countPorts({ hasAllSolutions: true })], [3, slugs.length]);
});

Deno.test("listChangedExercises() counts code, and no texts", () => {
  const paths = [
    "graders/a/grader.ts",
    "exercises/a/world.ts",
    "exercises/b/README.md",
    "solutions/c/python/solution.py",
    "engine/raft/mod.ts",
  ];

  assert.deepEqual(listChangedExercises(paths), ["a", "c"]);
});
