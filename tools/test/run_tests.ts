import PQueue from "p-queue";
import { describeMissingSandbox } from "@/sandbox/describe_os_sandbox.ts";
import { detectOsSandbox } from "@/sandbox/os_sandbox.ts";
import { showProgressLine } from "../terminal/show_progress_line.ts";
import { TEST_GROUPS, type TestGroup } from "./groups.ts";
import { findReachable, type ImportGraph, readImportGraph } from "./import_graph.ts";
import { needsBuild } from "./needs_build.ts";
import type { DenoTestResult } from "./run_deno_test.ts";
import { type PreparedGroup, runModule } from "./run_module.ts";
import { runStep, type Step } from "./run_step.ts";
import { findPostgres, type PostgresServer, startPostgres } from "./start_postgres.ts";
import { addTestCounts, formatTestCounts, NO_TESTS, type TestCounts } from "./test_counts.ts";
import { findTestProgram, TEST_PROGRAMS } from "./test_programs.ts";
import type { TestRun } from "./test_sets.ts";

/**
 * Number of modules that run at the same time. Tests often wait, so it is one more than there are
 * cores. It has a limit, since a browser and its sites need much memory.
 */
const JOB_COUNT = Math.min(navigator.hardwareConcurrency + 1, 5);

/** Changes the global objects permanently, for all tests that run in the same module. */
const LOCKDOWN_MODULE = "sandbox/inner/lockdown.ts";

const BUILD_STEP: Step = { name: "build", args: ["task", "--quiet", "build"], repair: "see above" };

/**
 * Runs test files in groups, each with only the permissions that it needs. The groups share the
 * cores. Prints one line for each group, the details of failures, and what it could not test.
 * Builds the site first, if a test needs it.
 */
export async function runTests(runs: readonly TestRun[]): Promise<TestCounts> {
  const files = runs.map(({ file }) => file);
  // Groups with a site always need it, which saves bundling their tests.
  const hasBuild = runs.some(({ group, isRepeat }) => group.sharesResources && !isRepeat) ||
    needsBuild(files);
  if (hasBuild) {
    const build = await runStep(BUILD_STEP);
    if (build.failed > 0) return build;
  }
  const graph = readImportGraph(files);
  const queue = new PQueue({ concurrency: JOB_COUNT });
  const running: Promise<TestCounts>[] = [];
  const gaps = await listSandboxGaps(runs);
  let resultCount = 0;
  const onResult = (): void => showProgressLine(`${++resultCount} done`);
  // Slow groups have priority, so that short modules fill the cores at the end.
  for (const [priority, group] of TEST_GROUPS.entries()) {
    const groupFiles = runs.filter((run) => run.group === group).map(({ file }) => file);
    if (groupFiles.length === 0) continue;
    const prepared = await prepareGroup(group);
    if ("advice" in prepared) {
      running.push(skipFiles(groupFiles));
      gaps.push(`the group "${group.name}". ${prepared.advice}`);
      continue;
    }
    const modules = splitIntoModules(groupFiles, graph).map((module) =>
      queue.add(() => runModule(prepared, module, { hasBuild, onResult }), { priority })
    );
    running.push(reportGroup(group, modules).finally(() => prepared.postgres?.stop()));
  }
  const counts = await Promise.all(running);
  for (const gap of gaps) console.log(`\nNot tested: ${gap}`);
  return counts.reduce(addTestCounts, NO_TESTS);
}

/** Says what to do if tests grade programs without the outer sandbox. They pass without it. */
async function listSandboxGaps(runs: readonly TestRun[]): Promise<string[]> {
  if (!runs.some(({ group }) => group.programs?.includes(TEST_PROGRAMS.bubblewrap))) return [];
  const advice = Deno.build.os === "linux"
    ? describeMissingSandbox(await detectOsSandbox())
    : "use Linux";
  return advice === undefined ? [] : [`the outer sandbox. To test it, ${advice}`];
}

/** Finds a group's programs, and starts its database server. */
async function prepareGroup(
  group: TestGroup,
): Promise<PreparedGroup & { readonly postgres?: PostgresServer } | { readonly advice: string }> {
  const programs: string[] = [];
  const env: Record<string, string> = {};
  for (const program of group.programs ?? []) {
    const found = await findTestProgram(program);
    if ("advice" in found) {
      if (program.isOptional) continue;
      return found;
    }
    programs.push(found.path);
    if (program.variable !== undefined) env[program.variable] = found.path;
  }
  if (group.postgres === undefined) return { group, programs, env };

  const found = await findPostgres();
  if ("advice" in found) return found;
  if (group.postgres === "own") {
    programs.push(
      `${found.folder}/initdb`,
      `${found.folder}/postgres`,
      ...found.asUser.slice(0, 1),
    );
    return { group, programs, env: { ...env, TEST_POSTGRES_PROGRAMS: JSON.stringify(found) } };
  }
  const postgres = await startPostgres(found);
  return { group, programs, postgres, env: { ...env, TEST_POSTGRES_URL: postgres.url } };
}

/** Counts the files' tests as skipped. In CI, where everything must run, they count as failed. */
async function skipFiles(files: readonly string[]): Promise<TestCounts> {
  const sources = await Promise.all(files.map((file) => Deno.readTextFile(file)));
  const count = Math.max(sources.join("\n").match(/^\s*Deno\.test\(/gm)?.length ?? 0, files.length);
  return { ...NO_TESTS, [Deno.env.get("CI") ? "failed" : "skipped"]: count };
}

/** Shares files among the jobs. Those that use lockdown get modules of their own. */
function splitIntoModules(files: readonly string[], graph: ImportGraph): string[][] {
  const kinds = Map.groupBy(
    files,
    (file) => findReachable(graph, [file]).includes(LOCKDOWN_MODULE),
  );
  return [...kinds.values()].flatMap((kind) => [
    ...Map.groupBy(kind, (_, index) => index % JOB_COUNT).values(),
  ]);
}

async function reportGroup(
  { name }: TestGroup,
  modules: readonly Promise<DenoTestResult>[],
): Promise<TestCounts> {
  const results = await Promise.all(modules);
  const counts = results.map(({ counts }) => counts).reduce(addTestCounts);
  showProgressLine("");
  console.log(
    `${name}: ${formatTestCounts(counts)} (after ${Math.round(performance.now() / 1_000)} s)`,
  );
  for (const { details } of results) if (details !== "") console.log(`\n${details}\n`);
  return counts;
}
