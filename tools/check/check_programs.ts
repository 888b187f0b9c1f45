import { getLanguage } from "@/languages/languages.ts";
import { formatCount } from "@/lib/format_count.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";
import { openGrader } from "@/server/submissions/grader/grader.ts";
import { listFailedChecks } from "../score/score_exercise.ts";
import { showProgressLine } from "../terminal/show_progress_line.ts";
import { findWeakSpots, formatAttacks } from "./attack_suite.ts";
import { checkPlans } from "./check_plans.ts";
import { type GradedProgram, gradePrograms, listComplaints } from "./grade_programs.ts";
import type { TestProgram } from "./grade_programs.ts";

export interface Findings {
  readonly complaints: string[];
  /** Results and advice. They don't fail the check. */
  readonly notes: string[];
}

/** Runs the suites on their solutions. Unless it is quick, it also grades all other programs. */
export async function checkPrograms(
  programs: readonly TestProgram[],
  isQuick: boolean,
): Promise<Findings> {
  showProgressLine("Running the suites on the solutions");
  const solutions = programs.filter(({ kind, language }) => kind === "solution" && !language);
  const reports = await checkPlans(solutions.map((each) => ({ ...each, attacks: !isQuick })));
  const complaints = reports.flatMap((report) => report.complaints);
  const notes: string[] = [];
  if (isQuick) return { complaints, notes };
  const graded = await gradeAll(programs);
  complaints.push(...listComplaints(graded));
  for (const [index, { slug }] of solutions.entries()) {
    const { attacks } = reports[index];
    const own = graded.filter(({ program }) => program.slug === slug);
    const solution = own.find(({ program }) => program === solutions[index])!;
    // Programs that follow from a wrong solution say nothing about the suite.
    if (attacks === undefined || solution.verdict.verdict !== "passed") continue;
    notes.push(...summarize(slug, own), formatAttacks(slug, attacks), ...advise(slug, own));
    const suite = await loadHiddenSuite(slug);
    complaints.push(...findWeakSpots(suite, attacks, own.flatMap(listFailedChecks)));
  }
  return { complaints, notes };
}

async function gradeAll(programs: readonly TestProgram[]): Promise<GradedProgram[]> {
  if (programs.length === 0) return [];
  const grader = await openGrader({ root: Deno.cwd() });
  try {
    let gradedCount = 0;
    const showCount = (): void =>
      showProgressLine(`Graded ${gradedCount++} of ${programs.length} programs`);
    showCount();
    return await gradePrograms(grader, programs, showCount);
  } finally {
    await grader.close();
  }
}

/** Returns a line for each language, with the points of the author's own programs. */
function summarize(slug: string, graded: readonly GradedProgram[]): string[] {
  return [...Map.groupBy(graded, ({ program }) => program.language)].map(([name, programs]) => {
    const { solution = [], starter = [], variant = [], wrong = [] } = Object.groupBy(
      programs,
      ({ program }) => program.kind,
    );
    const parts = [
      ...solution.map(({ verdict }) => `the solution gets ${verdict.score} points`),
      ...starter.map(({ verdict }) => `the starter gets ${verdict.score}`),
      formatCount(wrong.length, "mutant"),
      formatCount(variant.length, "variant"),
    ];
    return `${slug} in ${getLanguage(name).title}: ${parts.join(", ")}`;
  });
}

function advise(slug: string, graded: readonly GradedProgram[]): string[] {
  const has = (kind: TestProgram["kind"]): boolean =>
    graded.some(({ program }) => program.kind === kind);
  const missing = [
    ...has("wrong") ? [] : ["mutants with the mistakes that you expect"],
    ...has("variant") ? [] : ["variants with other designs that must pass"],
  ];
  if (missing.length === 0) return [];
  return [`Advice for ${slug}: add ${missing.join(", and ")}. See mutants.md in the docs.`];
}
