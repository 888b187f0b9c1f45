/** Runs the tests. See `deno task test --help`. */
import HELP from "./help/test.txt" with { type: "text" };
import { listChanges, listChangesSince } from "./sources/list_changes.ts";
import { listSources } from "./sources/list_sources.ts";
import { runCommand } from "./terminal/run_command.ts";
import { UsageError } from "./terminal/usage_error.ts";
import { listRunsForChanges } from "./test/find_own_tests.ts";
import { readImportGraph } from "./test/import_graph.ts";
import { listFilesOfTests } from "./test/list_files_of_tests.ts";
import { runTests } from "./test/run_tests.ts";
import { listRuns, listRunsOfSets, selectTestsByPath } from "./test/select_tests.ts";
import { formatTestCounts, type TestCounts } from "./test/test_counts.ts";

type Flags = Readonly<Record<"essential" | "slow" | "changed", boolean>>;

async function test({ essential, slow, changed }: Flags, words: string[]): Promise<TestCounts> {
  const paths = changed ? words.slice(1) : words;
  if ([essential, slow, changed, paths.length > 0].filter(Boolean).length > 1) {
    throw new UsageError("Use only one of --essential, --slow, --changed and paths");
  }
  const allFiles = await listFilesOfTests();
  if (changed) return await runChangedTests(allFiles, words[0]);
  if (paths.length > 0) {
    const trimmed = paths.map((path) => path.replace(/^\.\/|\/$/g, ""));
    return await runTests(listRuns(selectTestsByPath(allFiles, trimmed)));
  }
  if (slow) return await runTests(listRunsOfSets(allFiles, ["essential", "nightly"]));
  return await runTests(listRunsOfSets(allFiles, [essential ? "essential" : "quick"]));
}

async function runChangedTests(allFiles: readonly string[], commit?: string): Promise<TestCounts> {
  const changedFiles = await (commit === undefined ? listChanges() : listChangesSince(commit));
  if (changedFiles === undefined) {
    throw new UsageError(
      commit === undefined
        ? "--changed needs git, and a clone of the repository"
        : `Git knows no commit ${commit} here`,
    );
  }
  const runs = listRunsForChanges(allFiles, changedFiles, readImportGraph(await listSources()));
  const fileCount = new Set(runs.map(({ file }) => file)).size;
  console.log(
    `Changed files: ${changedFiles.length}. Running ${fileCount} of ${allFiles.length} test files`,
  );
  if (changedFiles.length === 0) {
    console.log("To test your commits, name the one before them: --changed HEAD~3");
  }
  const counts = await runTests(runs);
  console.log(
    `\nNot tested: ${allFiles.length - fileCount} slow test files ("deno task test --slow"), ` +
      `and the graders' gate ("deno task gate")`,
  );
  return counts;
}

await runCommand({
  help: HELP,
  options: {
    essential: { type: "boolean", default: false },
    slow: { type: "boolean", default: false },
    changed: { type: "boolean", default: false },
  },
  argumentCount: [0, Infinity],
  async run(flags, words) {
    const counts = await test(flags, words);
    console.log(`\n${formatTestCounts(counts)}`);
    return counts.failed > 0 ? 1 : 0;
  },
});
