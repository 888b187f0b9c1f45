import { listChanges, listChangesSince } from "../sources/list_changes.ts";
import { listProject, listSources } from "../sources/list_sources.ts";
import { UsageError } from "../terminal/usage_error.ts";
import { readImportGraph } from "./import_graph.ts";
import { runStep } from "./run_step.ts";
import { runTests } from "./run_tests.ts";
import { readUserGraph, selectChangedTests } from "./select_changed_tests.ts";
import { listRuns } from "./select_tests.ts";
import { addTestCounts, type TestCounts } from "./test_counts.ts";
import { findTestSet } from "./test_sets.ts";

/** Maximum number of files without tests that are named. */
const NAMED_FILES_MAX = 20;

/**
 * Runs the quick tests, all others that a change can break, and the gate if it is affected.
 *
 * @param commit from which changes count. Default: the upstream branch, or else the last commit.
 * @throws UsageError if git cannot tell.
 */
export async function runChangedTests(
  allFiles: readonly string[],
  commit?: string,
): Promise<TestCounts> {
  const changedFiles = await readChanges(commit);
  const users = readUserGraph(readImportGraph(await listSources()), await listProject());
  const { testFiles, gateSlugs } = selectChangedTests(allFiles, changedFiles, users);
  const runs = listRuns(allFiles)
    .filter((run) => testFiles.includes(run.file) || findTestSet(run) === "quick");
  const fileCount = new Set(runs.map(({ file }) => file)).size;
  console.log(
    `Changed files: ${changedFiles.length}. Running ${fileCount} of ${allFiles.length} test files` +
      (gateSlugs === undefined ? "" : ", and the gate"),
  );
  if (changedFiles.length === 0) {
    console.log("To test your commits, name the one before them: --changed HEAD~3");
  }
  const untested = changedFiles.filter((path) =>
    !path.endsWith(".md") && selectChangedTests(allFiles, [path], users).testFiles.length === 0
  );
  if (untested.length > 0) {
    const more = untested.length > NAMED_FILES_MAX ? ", and more" : "";
    console.log(`No test is known for ${untested.slice(0, NAMED_FILES_MAX).join(", ")}${more}`);
  }

  const counts = await runTests(runs);
  if (gateSlugs === undefined) return counts;
  const args = ["task", "--quiet", "gate", "--thorough", ...gateSlugs];
  return addTestCounts(counts, await runStep({ name: "the gate", args, repair: "see above" }));
}

async function readChanges(commit?: string): Promise<string[]> {
  const files = await (commit === undefined ? listChanges() : listChangesSince(commit));
  if (files === undefined) {
    throw new UsageError(
      commit === undefined
        ? "--changed needs git, and a clone of the repository"
        : `Git knows no commit ${commit} here`,
    );
  }
  return files;
}
