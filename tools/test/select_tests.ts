import { UsageError } from "../terminal/usage_error.ts";
import { findOwnTests } from "./find_own_tests.ts";
import { findTestGroup, TEST_GROUPS } from "./groups.ts";
import type { ImportGraph } from "./import_graph.ts";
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

/** Lists the quick tests, and the slow tests of the changed files. */
export function listRunsForChanges(
  allFiles: readonly string[],
  changedFiles: readonly string[],
  graph: ImportGraph,
): TestRun[] {
  const runs = listRuns(allFiles);
  const slowFiles = runs.filter((run) => findTestSet(run) !== "quick").map(({ file }) => file);
  const ownTests = findOwnTests([...new Set(slowFiles)], changedFiles, graph);
  return runs.filter((run) => findTestSet(run) === "quick" || ownTests.includes(run.file));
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
