import assert from "node:assert/strict";
import { UsageError } from "../terminal/usage_error.ts";
import { isSlow, listRuns, selectTestsByChange, selectTestsByPath } from "./select_tests.ts";

const TESTS = [
  "db/drafts_test.ts",
  "engine/random_test.ts",
  "tests/e2e/figures/calm_election_test.ts",
  "tests/e2e/figures/clock_skew_test.ts",
  "tests/e2e/journey_test.ts",
  "tests/tidy/style_test.ts",
];
const [DRAFTS, RANDOM, CALM_ELECTION, CLOCK_SKEW, ...SITE_TESTS] = TESTS;
const IMPORTS = new Map([
  ["db/drafts_test.ts", ["db/drafts.ts"]],
  ["db/drafts.ts", ["lib/hash.ts"]],
  ["engine/random_test.ts", ["engine/random.ts"]],
  [CLOCK_SKEW, ["lib/hash.ts"]],
  ["islands/figures/CalmElection.tsx", ["islands/figures/kit/scene/NodeClock.tsx"]],
]);

Deno.test("a test of storage is quick with SQLite, and runs with PostgreSQL among the slow ones", () => {
  const files = ["server/submissions/shares/shares_test.ts", "tests/e2e/journey_test.ts"];

  assert.deepEqual(listRuns(files).map((run) => [run.group.name, isSlow(run)]), [
    ["sandbox", false],
    ["PostgreSQL", true],
    ["Chromium", true],
  ]);
});

Deno.test("selectTestsByPath() takes files and folders, and rejects a path without tests", () => {
  assert.deepEqual(selectTestsByPath(TESTS, ["db", "engine/random_test.ts"]), TESTS.slice(0, 2));
  assert.throws(() => selectTestsByPath(TESTS, ["d"]), UsageError);
});

Deno.test("selectTestsByChange() returns tests that import a changed file, and tests of the whole site", () => {
  const select = (...changed: string[]) => selectTestsByChange(TESTS, changed, IMPORTS);

  assert.deepEqual(select(), []);
  assert.deepEqual(select("README.md"), SITE_TESTS);
  assert.deepEqual(select("lib/hash.ts"), [DRAFTS, ...SITE_TESTS]);
  assert.deepEqual(select(CLOCK_SKEW), [CLOCK_SKEW, ...SITE_TESTS]);
  assert.deepEqual(select("engine/random_test.ts"), [RANDOM, ...SITE_TESTS]);
  assert.deepEqual(select("islands/figures/kit/scene/NodeClock.tsx"), [
    CALM_ELECTION,
    ...SITE_TESTS,
  ]);
  assert.deepEqual(select("islands/figures/clock_skew/Diagram.tsx"), [CLOCK_SKEW, ...SITE_TESTS]);
  assert.deepEqual(select("islands/figures/ClockSkew.tsx"), [CLOCK_SKEW, ...SITE_TESTS]);
});
