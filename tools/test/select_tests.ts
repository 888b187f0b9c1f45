/** Selects tests by set or by path. CI loads this before it has any npm package, so import none. */
import { UsageError } from "../terminal/usage_error.ts";
import { findTestGroup, TEST_GROUPS } from "./groups.ts";
import { findTestSet, isBelow, type TestRun, type TestSet } from "./test_sets.ts";

/** Lists each file with its own group, and with each group that repeats it. */
export function listRuns(files: readonly string[]): TestRun[] {
  return files.flatMap((file) => {
    const ownGroup = findTestGroup(file);
    return TEST_GROUPS
      .filter((group) => group === ownGroup || group.repeats?.test(Deno.readTextFileSync(file)))
      .map((group) => ({ file, group, isRepeat: group !== ownGroup }));
  });
}

export function listRunsOfSets(files: readonly string[], sets: readonly TestSet[]): TestRun[] {
  return listRuns(files).filter((run) => sets.includes(findTestSet(run)));
}

/**
 * Returns the test files below some paths.
 *
 * @throws UsageError if a path contains no tests, so that a typo does not look like a pass.
 */
export function selectTestsByPath(
  allFiles: readonly string[],
  paths: readonly string[],
): readonly string[] {
  const pathWithoutTests = paths.find((path) => !allFiles.some((file) => isBelow(file, path)));
  if (pathWithoutTests !== undefined) {
    throw new UsageError(`There are no tests at ${pathWithoutTests}`);
  }
  return allFiles.filter((file) => paths.some((path) => isBelow(file, path)));
}
