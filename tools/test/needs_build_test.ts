import assert from "node:assert/strict";
import { needsBuild } from "./needs_build.ts";

const CASES = [
  ["a unit test", "debugger/debug_run_test.ts", false],
  ["a test whose helper reads the build", "tests/python/data_test.ts", true],
  ["a test that starts a program", "tools/install/truthlab_test.ts", true],
] as const;

for (const [kind, file, expected] of CASES) {
  // Outside the test, where esbuild's thread would count as a leak.
  const actual = needsBuild([file]);
  Deno.test(`needsBuild() is ${expected} for ${kind}`, () => assert.equal(actual, expected));
}
