import { pathToFileURL } from "node:url";
import { findEsbuildBinary } from "../permissions.ts";
import { showProgressLine } from "../terminal/show_progress_line.ts";
import { findOnPath } from "./find_on_path.ts";
import { findTestGroup, TEST_GROUPS, type TestGroup } from "./groups.ts";
import { runDenoTest } from "./run_deno_test.ts";
import { findPostgres, startPostgres } from "./start_postgres.ts";
import { addTestCounts, formatTestCounts, NO_TESTS, type TestCounts } from "./test_counts.ts";
import { findTestProgram } from "./test_programs.ts";
import { findReachable, readImportGraph } from "./import_graph.ts";

/**
 * Maximum number of test modules that run at the same time. Each browser test module uses a browser
 * and several sites, which need much memory.
 */
const JOBS_MAX = 4;

/**
 * Number of bundled modules per job. With more than one, all jobs finish at nearly the same time.
 */
const BUNDLES_PER_JOB = 2;

/**
 * Time without any test ending, after which the running ones count as hung. The longest test takes
 * about a minute on two free cores.
 */
const SILENCE_MS_MAX = 10 * 60_000;

/** A group's files, with what was found or started for them. */
interface GroupRun {
  readonly group: TestGroup;
  readonly files: readonly string[];
  /** Paths of the programs that the tests may run. */
  readonly programs: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

/**
 * Runs test files in groups, each with only the permissions that it needs. Prints one line for each
 * group, and the details of failures.
 */
export async function runTests(files: readonly string[]): Promise<TestCounts> {
  let counts = NO_TESTS;
  for (const group of TEST_GROUPS) {
    const groupFiles = await listFilesOfGroup(group, files);
    if (groupFiles.length > 0) counts = addTestCounts(counts, await runGroup(group, groupFiles));
  }
  return counts;
}

async function listFilesOfGroup(
  group: TestGroup,
  files: readonly string[],
): Promise<readonly string[]> {
  const { repeats } = group;
  if (repeats === undefined) return files.filter((file) => findTestGroup(file) === group);
  const sources = await Promise.all(files.map((file) => Deno.readTextFile(file)));
  return files.filter((file, index) =>
    findTestGroup(file) === group || repeats.test(sources[index])
  );
}

async function runGroup(group: TestGroup, files: readonly string[]): Promise<TestCounts> {
  const programs: string[] = [];
  const env: Record<string, string> = {};
  for (const program of group.programs ?? []) {
    const found = await findTestProgram(program);
    if ("advice" in found) {
      if (program.isOptional) continue;
      return await skipGroup(group, files, found.advice);
    }
    programs.push(found.path);
    if (program.variable !== undefined) env[program.variable] = found.path;
  }
  if (!group.needsPostgres) return await runFiles({ group, files, programs, env });

  const postgres = await findPostgres();
  if ("advice" in postgres) return await skipGroup(group, files, postgres.advice);
  const server = await startPostgres(postgres);
  try {
    env.TEST_POSTGRES_URL = server.url;
    return await runFiles({ group, files, programs, env });
  } finally {
    await server.stop();
  }
}

/** Counts a group's tests as skipped. In CI, where everything must run, they count as failed. */
async function skipGroup(
  { name }: TestGroup,
  files: readonly string[],
  advice: string,
): Promise<TestCounts> {
  const sources = await Promise.all(files.map((file) => Deno.readTextFile(file)));
  const count = Math.max(sources.join("\n").match(/^\s*Deno\.test\(/gm)?.length ?? 0, files.length);
  console.log(`${name}: NOT RUN: ${advice}`);
  return { ...NO_TESTS, [Deno.env.get("CI") ? "failed" : "skipped"]: count };
}

async function runFiles({ group, files, programs, env }: GroupRun): Promise<TestCounts> {
  const startMs = performance.now();
  const tempDir = await Deno.makeTempDir({ prefix: "truthlab-test-" });
  const jobCount = Math.min(navigator.hardwareConcurrency, JOBS_MAX);
  const hang = new AbortController();
  const watchdog = () => setTimeout(() => hang.abort(), SILENCE_MS_MAX);
  let timer = watchdog();
  let resultCount = 0;
  try {
    const bundles = { folder: `${tempDir}/bundles`, count: BUNDLES_PER_JOB * jobCount };
    const { counts, details } = await runDenoTest([
      "--parallel",
      "--preload=./tools/test/seed_random_tests.ts",
      ...group.sharesResources ? [] : ["--sanitize-ops", "--sanitize-resources"],
      ...group.permissions({ tempDir, programs, esbuild: await findEsbuildBinary() }),
      ...await bundleTests(files, bundles),
    ], {
      env: { ...env, TMPDIR: tempDir, DENO_JOBS: String(jobCount) },
      signal: hang.signal,
      onResult() {
        clearTimeout(timer);
        timer = watchdog();
        showProgressLine(`${group.name}: ${++resultCount} done`);
      },
    });
    showProgressLine("");
    const seconds = Math.round((performance.now() - startMs) / 1_000);
    console.log(`${group.name}: ${formatTestCounts(counts)} (${seconds} s)`);
    if (details !== "") console.log(`\n${details}\n`);
    return counts;
  } finally {
    clearTimeout(timer);
    await killProcessesUsing(tempDir);
    await Deno.remove(tempDir, { recursive: true });
  }
}

/** Kills the sites and browsers that failed tests have left behind. Their arguments name the folder. */
async function killProcessesUsing(tempDir: string): Promise<void> {
  const pkill = await findOnPath(["pkill"]);
  if (pkill === undefined) return;
  await new Deno.Command(pkill, { args: ["-KILL", "-f", tempDir], stdin: "null" }).output();
}

/** Changes the global objects permanently, for all tests that run in the same module. */
const LOCKDOWN_MODULE = "sandbox/inner/lockdown.ts";

/**
 * Writes modules that import several test files each, and returns the paths of all modules to run.
 * Loading the code that tests share takes longer than most tests, and so does starting a browser or
 * a site: a module does that once.
 */
async function bundleTests(
  files: readonly string[],
  { folder, count }: { readonly folder: string; readonly count: number },
): Promise<string[]> {
  const graph = await readImportGraph();
  const filesWithLockdown = files.filter((file) =>
    findReachable(graph, [file]).includes(LOCKDOWN_MODULE)
  );
  const otherFiles = files.filter((file) => !filesWithLockdown.includes(file));
  await Deno.mkdir(folder);
  const paths: string[] = [];
  for (let part = 0; part < Math.min(count, otherFiles.length); part++) {
    const bundledFiles = otherFiles.filter((_, index) => index % count === part);
    const imports = bundledFiles.map((file) =>
      `import ${JSON.stringify(pathToFileURL(file).href)};\n`
    );
    const path = `${folder}/part_${part + 1}_test.ts`;
    await Deno.writeTextFile(path, imports.join(""));
    paths.push(path);
  }
  return [...filesWithLockdown, ...paths];
}
