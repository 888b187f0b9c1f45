import assert from "node:assert/strict";
import { listProject, listSources } from "../sources/list_sources.ts";
import { readImportGraph } from "./import_graph.ts";
import { listFilesOfTests } from "./list_files_of_tests.ts";
import { INDIRECT_TESTS, readUserGraph, selectChangedTests } from "./select_changed_tests.ts";
import { isBelow } from "./test_sets.ts";

const allFiles = await listFilesOfTests();
const projectFiles = await listProject();
// Outside the tests, where esbuild's thread would count as a leak.
const users = readUserGraph(readImportGraph(await listSources()), projectFiles);
const select = (path: string) => selectChangedTests(allFiles, [path], users);

/** A changed file, a test that it must select, and a slow one that it must not. */
const CHANGES = [
  ["routes/teach/index.tsx", "tests/e2e/teach/cohorts_test.ts", "tests/e2e/workspace"],
  ["routes/glossary.tsx", "tests/routes/access_test.ts", "tests/e2e/teach"],
  ["graders/gcounter/grader.ts", "tests/exercises/starters_and_variants_test.ts", "tests/e2e"],
  ["content/paxos.mdx", "tests/e2e/chapter/every_section_test.ts", "tests/exercises"],
  ["languages/python/runtime/inside/host.py", "tests/python/guest_test.ts", "tests/e2e/teach"],
  ["components/styles.css", "tests/e2e/chapter/every_section_test.ts", "tests/exercises"],
  ["tests/hostile/python_programs/forging/exits.txt", "tests/hostile", "tests/e2e"],
  ["islands/figures/CommitWait.tsx", "tests/e2e/figures/every_figure_test.ts", "tests/server"],
  ["server/db/migrations/0042_deep_checks.ts", "tests/server/upgrade_test.ts", "tests/python"],
  // Through the routes that import them.
  ["server/lti/admit_lti_launch.ts", "tests/terms/terms_test.ts", "tests/e2e/chapter"],
  ["islands/trace_viewer/use_steps.ts", "tests/e2e/workspace/run_test.ts", "tests/kill"],
  // A test follows this page's instructions.
  ["docs/upgrading.md", "tests/outages/way_back_test.ts", "tests/e2e"],
  ["tests/kill/kill_test.ts", "tests/kill/kill_test.ts", "tests/kill/regrade_kill_test.ts"],
];

for (const [changed, wanted, unwanted] of CHANGES) {
  Deno.test(`a change to ${changed} selects ${wanted}, and not ${unwanted}`, () => {
    const { testFiles } = select(changed);

    assert.ok(projectFiles.includes(changed));
    assert.ok(testFiles.some((file) => isBelow(file, wanted)));
    assert.deepEqual(testFiles.filter((file) => isBelow(file, unwanted)), []);
  });
}

Deno.test("the gate runs for a changed exercise, and for all after a change to what grades them", () => {
  assert.deepEqual(select("graders/gcounter/grader.ts").gateSlugs, ["gcounter"]);
  assert.deepEqual(select("solutions/paxos/python/solution.py").gateSlugs, ["paxos"]);
  assert.deepEqual(select("languages/python/runtime/inside/host.py").gateSlugs, []);
  assert.deepEqual(select("engine/run_suite.ts").gateSlugs, []);
  assert.equal(select("routes/glossary.tsx").gateSlugs, undefined);
});

Deno.test("each row of INDIRECT_TESTS names files and tests that exist", () => {
  for (const [files, ...tests] of INDIRECT_TESTS) {
    assert.ok(projectFiles.some((path) => files.test(path)), `${files}`);
    assert.deepEqual(tests.filter((path) => !allFiles.some((file) => isBelow(file, path))), []);
  }
});
