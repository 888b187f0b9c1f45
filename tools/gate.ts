/** Checks the graders after a change, at a fraction of a score's cost. See `deno task gate --help`. */
import { ROOT } from "@/files/root.ts";
import { LANGUAGES } from "@/languages/languages.ts";
import { ProgramError } from "@/server/exercises/apply_edits.ts";
import { type Grader, openGrader } from "@/server/submissions/grader/grader.ts";
import { readSuiteSummary } from "@/server/submissions/grader/suite_summary.ts";
import { assertKnownSlugs, readExerciseFolders } from "./check/exercise_folders.ts";
import { gradePrograms, listTestPrograms, type TestProgram } from "./check/grade_programs.ts";
import { startWorkerPool } from "./check/worker_pool.ts";
import { catchWrongPrograms } from "./gate/catch_wrong_programs.ts";
import type { TaskJob, TaskResult } from "./gate/check_task.ts";
import { isBuiltIn } from "./gate/checkout.ts";
import { chooseSample, listChangedExercises } from "./gate/choose_sample.ts";
import { describeReach } from "./gate/measure_reach.ts";
import { listUsers } from "./gate/permissions.ts";
import HELP from "./help/gate.txt" with { type: "text" };
import { checkPoints } from "./score/check_points.ts";
import { shufflePrograms } from "./score/sample_programs.ts";
import { listChanges, listChangesSince } from "./sources/list_changes.ts";
import { runCommand } from "./terminal/run_command.ts";
import { showProgressLine } from "./terminal/show_progress_line.ts";

async function runGate(
  grader: Grader,
  slugs: readonly string[],
  isThorough: boolean,
): Promise<number> {
  assertKnownSlugs(slugs, grader.slugs);
  const isAll = slugs.length === 0;
  const folders = await Promise.all(
    LANGUAGES.map(({ name }) => readExerciseFolders(isAll ? undefined : slugs, name)),
  );
  const programs = folders.flat().flatMap(listTestPrograms);
  const tasks = await readTasks(programs);
  if (tasks.length > 0) console.log(`Holding ${tasks.length} tasks against their graders`);
  if (!report(await checkTasks(tasks))) return 1;

  const wrong = programs.filter(({ kind }) => kind === "wrong");
  console.log(`Running ${wrong.length} wrong programs against their checks`);
  if (!report(await catchWrongPrograms(wrong, { checksExplanation: isThorough }))) return 1;

  const { engine, graders } = grader.hashes;
  const shuffled = await shufflePrograms(programs, (slug) => engine + graders.get(slug));
  const chosen = isAll
    ? await sampleByChanges(shuffled, isThorough)
    : chooseSample(shuffled, slugs, { variantsMax: Infinity });
  const users = isThorough ? tasks.flatMap((task) => listUsers(task.readme, task.programs)) : [];
  const sample = [...new Set([...chosen, ...users])];
  const count = (kind: TestProgram["kind"]): string =>
    [sample, programs].map((list) => list.filter((each) => each.kind === kind).length).join(" of ");
  console.log(
    `Grading ${count("solution")} solutions, ${count("variant")} variants and ` +
      `${count("wrong")} wrong programs in full`,
  );
  if (!report(await gradeInFull(grader, sample))) return 1;
  console.log("The gate passed");
  return 0;
}

/** Returns the built-in tasks of some programs. */
function readTasks(programs: readonly TestProgram[]): Promise<TaskJob[]> {
  const bySlug = Map.groupBy(
    programs.filter(({ slug }) => isBuiltIn(slug)),
    ({ slug }) => slug,
  );
  return Promise.all([...bySlug].map(async ([slug, programs]) => {
    const path = `exercises/${slug}/README.md`;
    return { slug, path, programs, readme: await Deno.readTextFile(path) };
  }));
}

async function checkTasks(tasks: readonly TaskJob[]): Promise<string[]> {
  const pool = startWorkerPool<TaskJob, TaskResult>(
    new URL("./gate/task_worker.ts", import.meta.url),
  );
  const results = await pool.run(tasks).finally(pool.close);
  const lines = results.flatMap(({ reach }, index) =>
    reach.size === 0 ? [] : describeReach(tasks[index].slug, reach)
  );
  if (lines.length > 0) console.log(`Scripts that reach their situation:\n${lines.join("\n")}`);
  return results.flatMap(({ complaints }) => complaints);
}

async function sampleByChanges(
  shuffled: readonly TestProgram[],
  hasAllSolutions: boolean,
): Promise<TestProgram[]> {
  const changes = await listChanges();
  const paths = changes?.length === 0 ? await listChangesSince("HEAD~1") : changes;
  const slugs = listChangedExercises(paths ?? []);
  const sample = chooseSample(shuffled, slugs, { hasAllSolutions });
  const advice = 'To grade all variants of some exercises, run "deno task gate SLUG...".';
  if (paths === undefined) console.log(`Git cannot tell which exercises have changed. ${advice}`);
  const variants = shuffled.filter(({ kind, slug }) => kind === "variant" && slugs.includes(slug));
  if (!variants.every((variant) => sample.includes(variant))) {
    console.log(`The changed exercises have more variants than the sample holds. ${advice}`);
  }
  return sample;
}

async function gradeInFull(grader: Grader, programs: readonly TestProgram[]): Promise<string[]> {
  let gradedCount = 0;
  const graded = await gradePrograms(
    grader,
    programs,
    ({ program }) => showProgressLine(`${++gradedCount} of ${programs.length}: ${program.path}`),
  );
  showProgressLine("");
  const all: string[] = [];
  for (const { program, verdict, complaints } of graded) {
    const { scoring } = await readSuiteSummary(ROOT, program.slug);
    all.push(...complaints, ...checkPoints(program, verdict, scoring));
  }
  return all;
}

/** Prints some complaints. Returns true if there are none. */
function report(complaints: readonly string[]): boolean {
  if (complaints.length > 0) console.log(`\n${complaints.join("\n")}\n\nThe gate failed`);
  return complaints.length === 0;
}

await runCommand({
  help: HELP,
  options: { thorough: { type: "boolean", default: false } },
  argumentCount: [0, Infinity],
  async run({ thorough }, slugs) {
    const grader = await openGrader({ root: ROOT });
    return await runGate(grader, slugs, thorough).finally(grader.close);
  },
  exitCodeOf: (error) => error instanceof ProgramError ? 1 : undefined,
});
