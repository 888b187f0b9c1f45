/** Runs the tests. See `deno task test --help`. */
import { listChanges } from "./sources/list_changes.ts";
import { listSources } from "./sources/list_sources.ts";
import { runCommand } from "./terminal/run_command.ts";
import { EXIT_USAGE, UsageError } from "./terminal/usage_error.ts";
import { readImportGraph } from "./test/import_graph.ts";
import { listFilesOfTests } from "./test/list_files_of_tests.ts";
import { runTests } from "./test/run_tests.ts";
import { isSlow, listRuns, selectTestsByChange, selectTestsByPath } from "./test/select_tests.ts";
import { formatTestCounts } from "./test/test_counts.ts";

const HELP =
  `Runs the quick tests: engine, sandbox, storage, routes, and a submission in each language.

  deno task test [--slow | --changed | PATH...]

  --slow     run all other tests: browsers, PostgreSQL, commands, running sites, the exercises'
             programs, and the exercises of each release
  --changed  run what your changes can break, as far as imports tell, a few of the exercises'
             programs and one learner's way through the site; changes count from the upstream branch
  PATH       run a folder or a file of tests, slow or not, given from the root of the project

It prints one line for each group of tests, and the details of failures.
The last line is "N passed, M failed, K skipped".

Exit code: 0 nothing failed, 1 something failed, ${EXIT_USAGE} wrong usage.`;

async function selectChangedTests(allFiles: readonly string[]): Promise<readonly string[]> {
  const changedFiles = await listChanges();
  if (changedFiles === undefined) {
    throw new UsageError("--changed needs git, and a clone of the repository");
  }
  const files = selectTestsByChange(allFiles, changedFiles, readImportGraph(await listSources()));
  console.log(
    `${changedFiles.length} files changed: running ${files.length} of ${allFiles.length} test files`,
  );
  return files;
}

await runCommand({
  help: HELP,
  options: {
    slow: { type: "boolean", default: false },
    changed: { type: "boolean", default: false },
  },
  argumentCount: [0, Infinity],
  async run({ slow, changed }, paths) {
    if ([slow, changed, paths.length > 0].filter(Boolean).length > 1) {
      throw new UsageError("Use only one of --slow, --changed and paths");
    }
    const allFiles = await listFilesOfTests();
    const runs = changed
      ? listRuns(await selectChangedTests(allFiles))
      : paths.length > 0
      ? listRuns(selectTestsByPath(allFiles, paths.map((path) => path.replace(/^\.\/|\/$/g, ""))))
      : listRuns(allFiles).filter((run) => isSlow(run) === slow);
    const counts = await runTests(runs);
    console.log(`\n${formatTestCounts(counts)}`);
    return counts.failed > 0 ? 1 : 0;
  },
});
