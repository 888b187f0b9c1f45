/** Runs all checks that a change must pass. See `deno task ok --help`. */
import { runCommand } from "./terminal/run_command.ts";
import { EXIT_USAGE } from "./terminal/usage_error.ts";
import { listFilesOfTests } from "./test/list_files_of_tests.ts";
import { addTestCounts, formatTestCounts, NO_TESTS, type TestCounts } from "./test/test_counts.ts";
import { runTests } from "./test/run_tests.ts";
import { isSlow, listRuns } from "./test/select_tests.ts";

const HELP = `Runs all checks that a change must pass before you commit it.

  deno task ok

It checks format, lint, types, content and exercises, and runs the tests of "deno task test". In the
last line, each check counts as a test.

Exit code: 0 nothing failed, 1 something failed, ${EXIT_USAGE} wrong usage.`;

interface Step {
  readonly name: string;
  readonly args: readonly string[];
  /** How to fix a failure. */
  readonly repair: string;
}

const CHECK_STEPS: readonly Step[] = [
  {
    name: "format",
    args: ["fmt", "--quiet", "--check"],
    repair: "run `deno fmt`",
  },
  { name: "lint", args: ["lint", "--quiet"], repair: "see above" },
  {
    name: "types, content and exercises",
    args: ["task", "--quiet", "check", "--quick"],
    repair: "see above",
  },
];

async function runStep({ name, args, repair }: Step): Promise<TestCounts> {
  const { success } = await new Deno.Command(Deno.execPath(), {
    args: [...args],
    stdin: "null",
    stdout: "inherit",
    stderr: "inherit",
  }).spawn().status;
  console.log(success ? `${name}: ok` : `${name}: FAILED: ${repair}`);
  return success ? { ...NO_TESTS, passed: 1 } : { ...NO_TESTS, failed: 1 };
}

await runCommand({
  help: HELP,
  async run() {
    let counts = NO_TESTS;
    for (const step of CHECK_STEPS) counts = addTestCounts(counts, await runStep(step));
    const runs = listRuns(await listFilesOfTests()).filter((run) => !isSlow(run));
    counts = addTestCounts(counts, await runTests(runs));
    console.log(`\n${formatTestCounts(counts)}`);
    return counts.failed > 0 ? 1 : 0;
  },
});
