import { getLanguage } from "@/languages/languages.ts";
import { formatCount } from "@/lib/format_count.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";
import { openGrader } from "@/server/submissions/grader/grader.ts";
import { listFailedChecks } from "../score/score_exercise.ts";
import { countProgress } from "../terminal/count_progress.ts";
import { findWeakSpots, formatAttacks } from "./attack_suite.ts";
import { checkPlans } from "./check_plans.ts";
import { gradePrograms, listComplaints, type TestProgram } from "./grade_programs.ts";
import { hashGradingInputs } from "./hash_grading_inputs.ts";
import { type KnownResults, locateKnownResults, openKnownResults } from "./known_results.ts";

export interface Findings {
  readonly complaints: string[];
  /** Results and advice. They don't fail the check. */
  readonly notes: string[];
}

/** The parts of a verdict that a check reports. */
interface Grade {
  readonly hasPassed: boolean;
  readonly score: number;
  readonly failedChecks: readonly string[];
  readonly complaints: readonly string[];
}

type CheckedProgram = Grade & { readonly program: TestProgram };

/** Runs the suites on their solutions. Unless it is quick, it also grades all other programs. */
export async function checkPrograms(
  programs: readonly TestProgram[],
  isQuick: boolean,
): Promise<Findings> {
  const solutions = programs.filter(({ kind, language }) => kind === "solution" && !language);
  const [quickJobs, fullJobs] = [false, true]
    .map((attacks) => solutions.map((each) => ({ ...each, attacks })));
  const known = await findKnownResults([...programs, ...quickJobs, ...fullJobs]);
  const reports = await checkPlans(isQuick ? quickJobs : fullJobs, known);
  const complaints = reports.flatMap((report) => report.complaints);
  const notes: string[] = [];
  if (isQuick) return { complaints, notes };
  const skippedCount = programs.filter((program) => known?.recall(program)).length;
  const graded = await gradeAll(programs, known);
  complaints.push(...listComplaints(graded));
  for (const [index, { slug }] of solutions.entries()) {
    const { attacks } = reports[index];
    const own = graded.filter(({ program }) => program.slug === slug);
    const solution = own.find(({ program }) => program === solutions[index])!;
    // Programs that follow from a wrong solution say nothing about the suite.
    if (attacks === undefined || !solution.hasPassed) continue;
    notes.push(...summarize(slug, own), formatAttacks(slug, attacks), ...advise(slug, own));
    const suite = await loadHiddenSuite(slug);
    complaints.push(...findWeakSpots(suite, attacks, own.flatMap((each) => each.failedChecks)));
  }
  const skipped = skippedCount === 0 ? "" : `, and skipped ${skippedCount} whose verdict is known`;
  notes.push(`Graded ${formatCount(programs.length - skippedCount, "program")}${skipped}`);
  return { complaints, notes };
}

async function findKnownResults(jobs: readonly TestProgram[]): Promise<KnownResults | undefined> {
  const folder = locateKnownResults();
  if (folder === undefined) return undefined;
  const slugs = [...new Set(jobs.map(({ slug }) => slug))];
  return await openKnownResults(folder, jobs, await hashGradingInputs(Deno.cwd(), slugs));
}

async function gradeAll(
  programs: readonly TestProgram[],
  known?: KnownResults,
): Promise<CheckedProgram[]> {
  const grades = new Map(programs.map((program) => [program, known?.recall<Grade>(program)]));
  const waiting = programs.filter((program) => grades.get(program) === undefined);
  if (waiting.length > 0) {
    const total = formatCount(waiting.length, "program");
    const countOne = countProgress((count) => `Graded ${count} of ${total}`);
    const grader = await openGrader({ root: Deno.cwd() });
    await gradePrograms(grader, waiting, (graded) => {
      const { program, verdict: { verdict, score }, complaints } = graded;
      const failedChecks = listFailedChecks(graded);
      const grade = { hasPassed: verdict === "passed", score, failedChecks, complaints };
      grades.set(program, grade);
      if (complaints.length === 0) known?.remember(program, grade);
      countOne();
    }).finally(() => grader.close());
  }
  return programs.map((program) => ({ program, ...grades.get(program)! }));
}

/** Returns a line for each language, with the points of the author's own programs. */
function summarize(slug: string, graded: readonly CheckedProgram[]): string[] {
  return [...Map.groupBy(graded, ({ program }) => program.language)].map(([name, programs]) => {
    const { solution = [], starter = [], variant = [], wrong = [] } = Object.groupBy(
      programs,
      ({ program }) => program.kind,
    );
    const parts = [
      ...solution.map(({ score }) => `the solution gets ${score} points`),
      ...starter.map(({ score }) => `the starter gets ${score}`),
      formatCount(wrong.length, "mutant"),
      formatCount(variant.length, "variant"),
    ];
    return `${slug} in ${getLanguage(name).title}: ${parts.join(", ")}`;
  });
}

function advise(slug: string, graded: readonly CheckedProgram[]): string[] {
  const has = (kind: TestProgram["kind"]): boolean =>
    graded.some(({ program }) => program.kind === kind);
  const missing = [
    ...has("wrong") ? [] : ["mutants with the mistakes that you expect"],
    ...has("variant") ? [] : ["variants with other designs that must pass"],
  ];
  if (missing.length === 0) return [];
  return [`Advice for ${slug}: add ${missing.join(", and ")}. See mutants.md in the docs.`];
}
