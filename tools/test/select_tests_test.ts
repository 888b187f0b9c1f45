import assert from "node:assert/strict";
import { UsageError } from "../terminal/usage_error.ts";
import { listFilesOfTests } from "./list_files_of_tests.ts";
import { listRuns, listRunsForChanges, listRunsOfSets, selectTestsByPath } from "./select_tests.ts";
import { ESSENTIAL_REPEATS, findTestSet, isBelow, TEST_SETS } from "./test_sets.ts";

const allFiles = await listFilesOfTests();

Deno.test("a test of storage runs with SQLite for every change, and with PostgreSQL each night", () => {
  const runs = listRuns(["server/submissions/shares/shares_test.ts"]);

  assert.deepEqual(runs.map((run) => [run.group.name, findTestSet(run)]), [
    ["sandbox", "essential"],
    ["PostgreSQL", "nightly"],
  ]);
});

Deno.test("the longest path decides a test's set, and a new folder is essential", () => {
  const files = ["tests/routes/a_test.ts", "tests/routes/teach/a_test.ts", "new/a_test.ts"];

  assert.deepEqual(files.map((file) => findTestSet({ file })), ["quick", "essential", "essential"]);
});

Deno.test("each path of a set has tests, so a renamed test cannot change its set unnoticed", () => {
  const paths = [...Object.values(TEST_SETS).flat(), ...ESSENTIAL_REPEATS];

  assert.deepEqual(paths.filter((path) => !allFiles.some((file) => isBelow(file, path))), []);
});

Deno.test("every change runs the tests that protect people", () => {
  const files = listRunsOfSets(allFiles, ["quick", "essential"]).map(({ file }) => file);
  const required = selectTestsByPath(allFiles, [
    "server/archives",
    "tests/commands/first_start_test.ts",
    "tests/e2e/journey_test.ts",
    "tests/hostile",
    "tests/releases/released_graders_test.ts",
    "tests/server/upgrade_test.ts",
  ]);

  assert.deepEqual(required.filter((file) => !files.includes(file)), []);
});

Deno.test("selectTestsByPath() takes files and folders, and rejects a path without tests", () => {
  const files = ["db/drafts_test.ts", "engine/random_test.ts", "tests/tidy/style_test.ts"];

  assert.deepEqual(selectTestsByPath(files, ["db", "engine/random_test.ts"]), files.slice(0, 2));
  assert.throws(() => selectTestsByPath(files, ["d"]), UsageError);
});

Deno.test("a change selects the quick tests, changed tests, and essential tests beside it", () => {
  const quick = "debugger/debug_run_test.ts";
  const essential = "tests/commands/first_start_test.ts";
  const nightly = "tests/commands/checkout_test.ts";
  const select = (changed: string) =>
    listRunsForChanges([quick, essential, nightly], [changed]).map(({ file }) => file);

  assert.deepEqual(select("README.md"), [quick]);
  assert.deepEqual(select("tests/commands/helper.ts"), [quick, essential]);
  assert.deepEqual(select(nightly), [quick, nightly]);
});
