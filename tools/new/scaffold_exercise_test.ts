import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { filterPlans } from "@/engine/check_plans.ts";
import { runSuite, type Suite } from "@/engine/mod.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import { checkExerciseDeclarations, checkExerciseFiles } from "../check/check_exercise.ts";
import { checkVerdict, listTestPrograms, type TestProgram } from "../check/grade_programs.ts";
import { parseImports } from "../sources/parse_imports.ts";
import { scaffoldExercise } from "./scaffold_exercise.ts";
import { suite as examples } from "./template/exercises/examples.ts";
import exercise from "./template/exercises/exercise.ts";
import { suite as grader } from "./template/graders/grader.ts";
import mutants from "./template/solutions/mutants.ts";
import variants from "./template/solutions/variants.ts";

const { slug } = grader;
const files = new Map(Object.entries(await scaffoldExercise(slug)));
const folders = { slug, files, mutants, variants };
const programs = listTestPrograms(folders);

function run(suite: Suite, { source }: TestProgram) {
  const guest = createGuest(source, suite.exports);
  return { ...runSuite(suite, guest, { seed: HIDDEN_SUITE_SEED }), reason: "" };
}

Deno.test("a new exercise has valid files and suites, and a hint for each check", () => {
  assert.deepEqual(checkExerciseFiles(folders), []);
  assert.deepEqual(
    checkExerciseDeclarations({ slug, exercise, examples, grader }, folders, []),
    [],
  );
  assert.deepEqual(Object.keys(exercise.checkHints), grader.checks.map(({ name }) => name));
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

Deno.test("a new exercise's swarm alone tells its correct programs from its mutants", () => {
  const checks = grader.checks.map((check) => filterPlans(check, ({ kind }) => kind === "swarm"));
  const swarmOnly = { ...grader, scoring: undefined, checks };

  const complaints = programs.flatMap((program) => checkVerdict(program, run(swarmOnly, program)));

  assert.deepEqual(complaints, []);
});

Deno.test("a new exercise's starter fails each public check, and correct programs pass them", () => {
  for (const program of programs.filter(({ kind }) => kind !== "wrong")) {
    // The first result is that of `no-exception`.
    const verdicts = run(examples, program).checks.slice(1).map(({ verdict }) => verdict);

    const expected = program.kind === "starter" ? "failed" : "passed";
    assert.deepEqual(verdicts, [expected, expected, expected], program.path);
  }
});
