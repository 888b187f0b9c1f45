/** Runs the tests. See `deno task test --help`. */
import { runCommand } from "./terminal/run_command.ts";
import { EXIT_USAGE, UsageError } from "./terminal/usage_error.ts";
import { readImportGraph } from "./test/import_graph.ts";
import { listFilesOfTests } from "./test/list_files_of_tests.ts";
import { runTests } from "./test/run_tests.ts";
import { isSlowTest, selectTestsByChange, selectTestsByPath } from "./test/select_tests.ts";
import { formatTestCounts } from "./test/test_counts.ts";

const HELP = `Runs the tests, except the slow ones.

  deno task test [--slow | --changed | PATH...]

  --slow     run the slow tests: figures, sections, games, accounts and classes in Chromium, a
             learner's way in Firefox and WebKit, all of the exercises' programs, and the
             exercises of each release
  --changed  run what your changes can break, as far as imports tell, a few of the exercises'
             programs and one learner's way through the site; changes count from the upstream branch
  PATH       run a folder or a file of tests, slow or not, given from the root of the project

It prints one line for each group of tests, and the details of failures.
The last line is "N passed, M failed, K skipped".

Exit code: 0 nothing failed, 1 something failed, ${EXIT_USAGE} wrong usage.`;

async function selectChangedTests(allFiles: readonly string[]): Promise<readonly string[]> {
  const changedFiles = await listChanges();
  const files = selectTestsByChange(allFiles, changedFiles, await readImportGraph());
  console.log(
    `${changedFiles.length} files changed: running ${files.length} of ${allFiles.length} test files`,
  );
  return files;
}

/** Lists the files that differ from the branch's upstream, or from the last commit without one. */
async function listChanges(): Promise<string[]> {
  const baseCommit = await runGit("merge-base", "HEAD", "@{upstream}") ?? ["HEAD"];
  const tracked = await runGit("diff", "--name-only", "--relative", "--no-renames", ...baseCommit);
  const untracked = await runGit("ls-files", "--others", "--exclude-standard");
  if (tracked === undefined || untracked === undefined) {
    throw new UsageError("--changed needs git, and a clone of the repository");
  }
  return [...tracked, ...untracked];
}

/** Returns the lines that git prints, or undefined if it fails. */
async function runGit(...args: string[]): Promise<string[] | undefined> {
  try {
    const { success, stdout } = await new Deno.Command("git", {
      args: ["-c", "core.quotePath=false", ...args],
      stdin: "null",
      stderr: "null",
    }).output();
    const lines = new TextDecoder().decode(stdout).split("\n").filter((line) => line !== "");
    return success ? lines : undefined;
  } catch (error) {
    if (error instanceof Deno.errors.NotFound || error instanceof Deno.errors.NotCapable) {
      return undefined;
    }
    throw error;
  }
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
    const files = changed
      ? await selectChangedTests(allFiles)
      : paths.length > 0
      ? selectTestsByPath(allFiles, paths.map((path) => path.replace(/^\.\/|\/$/g, "")))
      : allFiles.filter((file) => isSlowTest(file) === slow);
    const counts = await runTests(files);
    console.log(`\n${formatTestCounts(counts)}`);
    return counts.failed > 0 ? 1 : 0;
  },
});
