/** Runs all checks that a change must pass. See `deno task ok --help`. */
import HELP from "./help/ok.txt" with { type: "text" };
import { runCommand } from "./terminal/run_command.ts";
import { listFilesOfTests } from "./test/list_files_of_tests.ts";
import { addTestCounts, formatTestCounts, NO_TESTS } from "./test/test_counts.ts";
import { runStep, type Step } from "./test/run_step.ts";
import { runTests } from "./test/run_tests.ts";
import { listRunsOfSets } from "./test/select_tests.ts";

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

await runCommand({
  help: HELP,
  async run() {
    let counts = NO_TESTS;
    for (const step of CHECK_STEPS) counts = addTestCounts(counts, await runStep(step));
    const runs = listRunsOfSets(await listFilesOfTests(), ["quick"]);
    counts = addTestCounts(counts, await runTests(runs));
    console.log(`\n${formatTestCounts(counts)}`);
    return counts.failed > 0 ? 1 : 0;
  },
});
