import { dirname } from "node:path/posix";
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

/** Lists the quick tests, the changed ones, and the essential ones beside other changed files. */
export function listRunsForChanges(
  allFiles: readonly string[],
  changedFiles: readonly string[],
): TestRun[] {
  const folders = changedFiles.filter((path) => !allFiles.includes(path)).map(dirname);
  return listRuns(allFiles).filter((run) => {
    const set = findTestSet(run);
    if (set === "quick" || changedFiles.includes(run.file)) return true;
    return set === "essential" && folders.includes(dirname(run.file));
  });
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
