import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { hiddenServiceSuite, runSuite, withPublicPlans } from "@/engine/mod.ts";
import { PUBLIC_CHECK_SEED } from "@/engine/public_check_seed.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import { attackSuite } from "../check/attack_suite.ts";
import { checkExerciseDeclarations, checkExerciseFiles } from "../check/check_exercise.ts";
import { deriveFiles } from "../check/derived/derive_files.ts";
import { findBlindSpotsOfExercise } from "../check/find_blind_spots.ts";
import { checkVerdict, listTestPrograms } from "../check/grade_programs.ts";
import { checkLimits } from "../gate/check_limits.ts";
import { parseImports } from "../sources/parse_imports.ts";
import { scaffoldExercise } from "./scaffold_exercise.ts";
import exercise, { suite as examples } from "./template/exercises/exercise.ts";

const { slug } = examples;
const grader = withPublicPlans(hiddenServiceSuite(examples), examples);
const files = new Map(Object.entries(await scaffoldExercise(slug)));
const folders = { slug, files, mutants: {} };
const programs = listTestPrograms(folders);
const solution = createGuest(files.get(`solutions/${slug}/solution.ts`)!, examples.exports);

Deno.test("a new exercise has four files and the API, and `check` has nothing to write", async () => {
  const root = await Deno.makeTempDir();
  await Deno.mkdir(`${root}/exercises/${slug}`, { recursive: true });
  for (const [path, text] of files) {
    if (path.startsWith("exercises/")) await Deno.writeTextFile(`${root}/${path}`, text);
  }

  assert.deepEqual(
    [...files.keys()].map((path) => path.split("/")[2]).sort(),
    ["README.md", "api.ts", "exercise.ts", "solution.ts", "starter.ts"],
  );
  assert.deepEqual([...deriveFiles(root, slug, examples).keys()], []);
  assert.deepEqual(checkExerciseFiles(folders), []);
  const loaded = { slug, exercise, examples, grader };
  assert.deepEqual(checkExerciseDeclarations(loaded, folders, []), []);
});

Deno.test("a new exercise has its slug and title, and imports only engine/mod.ts and itself", async () => {
  const created = Object.entries(await scaffoldExercise("id-blocks"));
  const imports = created.flatMap(([path, text]) => parseImports(path, text))
    .map(({ specifier }) => specifier);

  const others = imports.filter((path) => !/^(?:\.|@\/exercises\/id-blocks)\//.test(path));
  assert.deepEqual(new Set(others), new Set(["@/engine/mod.ts"]));
  assert.doesNotMatch(created.join(), /SLUG|TITLE/);
  assert.match(created.join(), /title: "Id blocks"/);
});

Deno.test("Run fails a new exercise's starter, and passes its solution", () => {
  for (const program of programs) {
    const guest = createGuest(program.source, examples.exports);
    const result = runSuite(examples, guest, { seed: PUBLIC_CHECK_SEED });

    assert.deepEqual(checkVerdict(program, { ...result, reason: "" }), []);
  }
  assert.deepEqual(findBlindSpotsOfExercise(grader, examples, solution), []);
});

Deno.test("the runs of a new exercise stay within its limits", () => {
  const stats = { schedules: 0, events: 0, states: 0 };

  const complaints = checkLimits(grader, { guest: solution, seed: HIDDEN_SUITE_SEED, slug, stats });

  assert.deepEqual(complaints, []);
});

Deno.test("the derived wrong programs get the points that the tutorial shows", () => {
  const guide = Deno.readTextFileSync("docs/writing.md");
  const shown = [...guide.matchAll(/^ {2}(\w.*?) +(\d+) points, fails (.*)$/gm)]
    .map(([, does, score, name]) => ({ does, score: Number(score), failedChecks: [name] }));

  assert.deepEqual(attackSuite(grader, solution, HIDDEN_SUITE_SEED), shown);
});
