import { UsageError } from "../terminal/usage_error.ts";
import { findTestGroup, TEST_GROUPS, type TestGroup } from "./groups.ts";
import { findReachable, type ImportGraph } from "./import_graph.ts";

/** The quick tests in `tests/`. All tests that stand beside their source are quick too. */
const QUICK_TESTS = [
  "tests/hostile",
  "tests/platform",
  "tests/rafts",
  "tests/routes",
  "tests/server/journey_test.ts",
  "tests/tidy",
];

/** Tests that take minutes, and import nearly everything. */
const SLOWEST_TESTS = [
  "tests/browsers",
  "tests/commands/checkout_test.ts",
  "tests/e2e/account",
  "tests/e2e/chapter",
  "tests/e2e/figures",
  "tests/e2e/practice",
  "tests/e2e/teach",
  "tests/e2e/workspace/questions_test.ts",
  "tests/e2e/workspace/same_trace_test.ts",
  "tests/exercises/every_program_test.ts",
  "tests/exercises/inherited_mutants_test.ts",
  "tests/exercises/questions_test.ts",
  "tests/outages/chaos_test.ts",
  "tests/releases",
];

function isBelow(file: string, path: string): boolean {
  return file === path || file.startsWith(`${path}/`);
}

/** A test file, and a group in which it runs. */
export interface TestRun {
  readonly file: string;
  readonly group: TestGroup;
}

/** Lists each file with its own group, and with each group that repeats it. */
export function listRuns(files: readonly string[]): TestRun[] {
  return files.flatMap((file) =>
    TEST_GROUPS.filter((group) =>
      group === findTestGroup(file) || group.repeats?.test(Deno.readTextFileSync(file))
    )
      .map((group) => ({ file, group }))
  );
}

/** Returns true for the runs of `deno task test --slow`, and false for those of `deno task test`. */
export function isSlow({ file, group }: TestRun): boolean {
  if (group.postgres !== undefined) return true;
  return isBelow(file, "tests") && !QUICK_TESTS.some((path) => isBelow(file, path));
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

/**
 * Tests that always run: those that read the whole project, and one that follows a learner from the
 * first page to a verdict.
 */
const TESTS_ALWAYS_RUN = [
  "tests/tidy",
  "tests/exercises/programs_test.ts",
  "tests/e2e/journey_test.ts",
];

/** Maximum number of figures that are tested because they share changed code. */
const SHARING_FIGURES_MAX = 3;

/**
 * Returns the test files that import a changed file, directly or through others, the browser tests
 * of changed figures and of a few figures that share changed code, and `TESTS_ALWAYS_RUN`. Other
 * `SLOWEST_TESTS` count only if they have changed themselves. Without changes it returns none.
 */
export function selectTestsByChange(
  allFiles: readonly string[],
  changedFiles: readonly string[],
  graph: ImportGraph,
): readonly string[] {
  if (changedFiles.length === 0) return [];
  const importsChangedFile = (path: string) =>
    findReachable(graph, [path]).some((imported) => changedFiles.includes(imported));
  const figures = [...graph.keys()].filter((path) => /^islands\/figures\/\w+\.tsx$/.test(path));
  const figureTests = [
    ...changedFiles,
    ...figures.filter(importsChangedFile).slice(0, SHARING_FIGURES_MAX),
  ].map(findFigureTest);
  return allFiles.filter((file) =>
    TESTS_ALWAYS_RUN.some((path) => isBelow(file, path)) || figureTests.includes(file) ||
    (SLOWEST_TESTS.some((path) => isBelow(file, path))
      ? changedFiles.includes(file)
      : importsChangedFile(file))
  );
}

/** Returns the browser test of a figure, such as `commit_wait_test.ts` for `CommitWait.tsx`. */
function findFigureTest(path: string): string | undefined {
  const [, name] = path.match(/^islands\/figures\/(\w+)(?:\.tsx$|\/)/) ?? [];
  const snakeCase = name?.replaceAll(/(?<=[a-z])[A-Z]/g, (letter) => `_${letter}`).toLowerCase();
  return name === undefined ? undefined : `tests/e2e/figures/${snakeCase}_test.ts`;
}
