/** Number of tests by result. */
export interface TestCounts {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
}

export const NO_TESTS: TestCounts = { passed: 0, failed: 0, skipped: 0 };

export function addTestCounts(one: TestCounts, other: TestCounts): TestCounts {
  return {
    passed: one.passed + other.passed,
    failed: one.failed + other.failed,
    skipped: one.skipped + other.skipped,
  };
}

/**
 * Reads the last summary line of `deno test`, such as `ok | 3 passed (2 steps) | 0 failed (12ms)`.
 * If the run was interrupted, or failed without a failed test, this counts as one failure, so that
 * no error goes unnoticed.
 */
export function readSummary(output: string, isSuccess: boolean): TestCounts {
  const summaryLine = output.split("\n").findLast((each) =>
    /^(?:ok|FAILED) \| \d+ passed/.test(each)
  );
  const count = (word: string) => {
    const [, number] = summaryLine?.match(new RegExp(`\\| (\\d+) ${word}\\b`)) ?? [];
    return Number(number ?? 0);
  };
  const counts = { passed: count("passed"), failed: count("failed"), skipped: count("ignored") };
  const isEmpty = counts.passed + counts.failed + counts.skipped === 0;
  const isBroken = summaryLine === undefined || isEmpty || (!isSuccess && counts.failed === 0);
  return isBroken ? { ...counts, failed: counts.failed + 1 } : counts;
}

/** Formats the summary of a test run. */
export function formatTestCounts({ passed, failed, skipped }: TestCounts): string {
  return `${passed} passed, ${failed} failed, ${skipped} skipped`;
}
