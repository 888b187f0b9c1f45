import assert from "node:assert/strict";
import { addTestCounts, formatTestCounts, NO_TESTS, readSummary } from "./test_counts.ts";

Deno.test("readSummary() reads the last line of deno test", () => {
  const output = "a ... ok (1ms)\n\nok | 12 passed (3 steps) | 0 failed | 2 ignored (40ms)\n\n";

  assert.deepEqual(readSummary(output, true), { passed: 12, failed: 0, skipped: 2 });
});

Deno.test("readSummary() counts failures", () => {
  const output = "FAILED | 3 passed | 2 failed (1s)\n\nerror: Test failed\n";

  assert.deepEqual(readSummary(output, false), { passed: 3, failed: 2, skipped: 0 });
});

Deno.test("readSummary() counts an interrupted run as a failure", () => {
  assert.deepEqual(readSummary("error: Module not found\n", false), { ...NO_TESTS, failed: 1 });
  assert.deepEqual(readSummary("ok | 4 passed | 0 failed (1s)\n", false), {
    passed: 4,
    failed: 1,
    skipped: 0,
  });
});

Deno.test("readSummary() counts a run without a test as a failure", () => {
  assert.deepEqual(readSummary("ok | 0 passed | 0 failed (0ms)\n", true), {
    ...NO_TESTS,
    failed: 1,
  });
});

Deno.test("formatTestCounts() describes passed, failed and skipped tests", () => {
  const counts = addTestCounts({ passed: 1, failed: 2, skipped: 3 }, { ...NO_TESTS, passed: 4 });

  assert.equal(formatTestCounts(counts), "5 passed, 2 failed, 3 skipped");
});
