import { countRows } from "@/engine/counterexamples/fold_events.ts";
import { readFailureSentence } from "@/engine/counterexamples/read_failure_sentence.ts";
import { listNamedNodes, listNamedSteps } from "@/engine/counterexamples/split_sentence.ts";
import { ProgramError } from "@/server/exercises/apply_edits.ts";
import { type Grader, GradingAbortedError } from "@/server/submissions/grader/grader.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import { getLanguage, type LanguageName, locateFiles } from "@/languages/languages.ts";
import { formatCount } from "@/lib/format_count.ts";
import { buildMutants, locateMutant } from "../mutants/build_mutants.ts";
import { buildVariants, listCorrectPrograms } from "../mutants/correct_programs.ts";
import { readExpectedFailure } from "../mutants/program_text.ts";
import type { ExerciseFolders } from "./exercise_folders.ts";

/** One of the project's own programs, with its expected verdict. */
export interface TestProgram {
  readonly path: string;
  readonly slug: string;
  readonly source: string;
  /** Default: TypeScript. */
  readonly language?: LanguageName;
  readonly kind: "starter" | "solution" | "variant" | "wrong";
  /** For a wrong program, the name of the check that must fail. */
  readonly fails?: string;
}

/** Maximum number of events in a counterexample. Those that are folded into a row count as one. */
export const COUNTEREXAMPLE_EVENTS_MAX = 30;

/**
 * Lists the starter, solution, variants and wrong programs of an exercise.
 *
 * @throws ProgramError if a mutant or variant is invalid
 */
export function listTestPrograms(folders: ExerciseFolders): TestProgram[] {
  const complaints = [buildVariants(folders), buildMutants(folders)]
    .flatMap((each) => [...each.complaints.values()]);
  if (complaints.length > 0) throw new ProgramError(complaints.join("\n"));
  return listValidPrograms(folders);
}

/** Like `listTestPrograms`, but leaves out invalid mutants and variants. */
export function listValidPrograms(folders: ExerciseFolders): TestProgram[] {
  const { slug, language, files, mutants } = folders;
  const { starter, solutions } = locateFiles(slug, getLanguage(language));
  const built = buildMutants(folders);
  const listFilePrograms = (kind: TestProgram["kind"], folder: string) =>
    [...files].filter(([path]) => path.startsWith(folder))
      .map(([path, source]) => ({ path, slug, source, kind, fails: readExpectedFailure(source) }));
  const programs = [
    ...listFilePrograms("starter", starter),
    ...listCorrectPrograms(folders).map(({ name, place, text }) => ({
      path: place,
      slug,
      source: text,
      kind: name === "solution" ? "solution" as const : "variant" as const,
    })),
    ...listFilePrograms("wrong", `${solutions}wrong/`),
    ...[...built.sources].map(([name, source]) => ({
      path: locateMutant(slug, name, language),
      slug,
      source,
      kind: "wrong" as const,
      fails: mutants[name].fails,
    })),
  ];
  return language === undefined ? programs : programs.map((each) => ({ ...each, language }));
}

/** A program with its grading result. */
export interface GradedProgram {
  readonly program: TestProgram;
  readonly verdict: SubmissionVerdict;
  /** CPU time; undefined if grading was not completed. */
  readonly cpuMs: number | undefined;
  /** Differences from the expected verdict, each with a fix. */
  readonly complaints: readonly string[];
}

/**
 * Grades programs like submissions, but with all checks, in parallel, one per core. A busy machine can make a child
 * process reach its time limit or fail to start, so those programs are graded again at the end, one
 * at a time. All other limits count steps or bytes, which do not depend on the machine.
 */
export async function gradePrograms(
  grader: Grader,
  programs: readonly TestProgram[],
  onGraded: (graded: GradedProgram) => void = () => {},
): Promise<GradedProgram[]> {
  const results: GradedProgram[] = [];
  const waiting = programs.map((program, index) => ({ program, index }));
  const interrupted: typeof waiting = [];
  const runWorker = async () => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const graded = await gradeProgram(grader, next.program);
      results[next.index] = graded;
      if (graded.cpuMs === undefined) interrupted.push(next);
      else onGraded(graded);
    }
  };
  await Promise.all(Array.from({ length: navigator.hardwareConcurrency }, runWorker));
  for (const { program, index } of interrupted) {
    results[index] = await gradeProgram(grader, program);
    onGraded(results[index]);
  }
  return results;
}

async function gradeProgram(grader: Grader, program: TestProgram): Promise<GradedProgram> {
  const { slug, source, language } = program;
  let cpuMs: number | undefined;
  const grading = grader.grade(slug, source, {
    language,
    judgesAllChecks: true,
    onCpu: ({ first, second }) => cpuMs = first + second,
  });
  // If a child process crashes, report that for its program and continue with the others.
  const verdict = await grading.catch((error) => {
    if (error instanceof GradingAbortedError) {
      return grader.createUngradedVerdict(slug, source, error.message, language);
    }
    throw error;
  });
  return { program, verdict, cpuMs, complaints: checkVerdict(program, verdict) };
}

/**
 * Lists the complaints about some programs. Variants and mutants inherit the mistakes of a solution
 * or its grader, so while a solution fails, their complaints are only counted.
 */
export function listComplaints(
  graded: readonly Pick<GradedProgram, "program" | "complaints">[],
): string[] {
  const faulty = graded.filter(({ complaints }) => complaints.length > 0);
  const groups = Map.groupBy(faulty, ({ program }) => `${program.slug} ${program.language}`);
  return [...groups.values()].flatMap((group) => {
    const solution = group.find(({ program }) => program.kind === "solution");
    const held = group.filter(({ program }) =>
      solution && ["variant", "wrong"].includes(program.kind)
    );
    const shown = group.filter((each) => !held.includes(each)).flatMap((each) => each.complaints);
    if (held.length === 0) return shown;
    const others = formatCount(held.length, "other program");
    return [...shown, `Fix ${solution!.program.path} first: it may cause the errors of ${others}`];
  });
}

/** Returns the differences from the expected verdict, each with a fix. */
export function checkVerdict(
  program: TestProgram,
  verdict: Pick<SubmissionVerdict, "verdict" | "reason" | "checks">,
): string[] {
  const { path, kind, fails } = program;
  const failed = verdict.checks.filter((check) => check.verdict === "failed");
  const actualResult = verdict.verdict === "failed"
    ? `failed ${failed.map((check) => check.name).join(", ")}`
    : `${verdict.verdict} ${verdict.reason}`.trim();
  const unjudged = verdict.checks.find(({ isUnreached }) => isUnreached);
  if (kind === "solution" && verdict.verdict === "passed" && unjudged !== undefined) {
    return [`${path} must pass ${unjudged.name}. ${unjudged.message} Fix it, or the grader`];
  }
  if (kind === "solution" || kind === "variant") {
    return verdict.verdict === "passed" ? [] : [
      `${path} must pass, but ${actualResult}: ${failed[0]?.message ?? ""} Fix it, or the grader`,
    ];
  }
  if (verdict.verdict !== "failed") {
    return [`${path} must fail, but ${actualResult}: fix the grader or the program`];
  }
  if (fails !== undefined && !failed.some((check) => check.name === fails)) {
    const exception = failed.find((check) => check.name === "no-exception");
    const fix = exception
      ? `${exception.message} Fix the program`
      : "strengthen the check's schedules";
    return [`${path} must fail ${fails}, but ${actualResult}: ${fix}`];
  }
  return failed.flatMap((check) => checkCounterexample(path, check));
}

/**
 * Checks that a failure is explained: its counterexample is short, and its message names the
 * property as well as nodes and steps that occur in the events.
 */
export function checkCounterexample(
  path: string,
  check: SubmissionVerdict["checks"][number],
): string[] {
  const { name, message, promise, counterexample } = check;
  const events = counterexample?.trace.events ?? [];
  const complaints: string[] = [];
  const rowCount = counterexample === null ? 0 : countRows(counterexample, message);
  if (rowCount === 0 || rowCount > COUNTEREXAMPLE_EVENTS_MAX) {
    complaints.push(
      `shows ${rowCount} events after folding repeats: expected 1 to ${COUNTEREXAMPLE_EVENTS_MAX}`,
    );
  }
  if (!message.includes(promise)) complaints.push(`does not say what was promised: "${message}"`);
  const sentence = readFailureSentence(check);
  if (!listNamedNodes(sentence).some((node) => counterexample?.trace.nodes.includes(node))) {
    complaints.push(`names no node of its events: "${message}"`);
  }
  const steps = listNamedSteps(sentence);
  if (steps.length === 0 || steps.some((step) => step > events.length)) {
    complaints.push(`names no step, or one that no event has: "${message}"`);
  }
  return complaints.map((complaint) => `${path}: ${name} ${complaint}`);
}
