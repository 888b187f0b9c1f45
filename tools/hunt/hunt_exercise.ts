import type { Survivors } from "@/engine/exercise_files.ts";
import type { CorrectProgram } from "../mutants/correct_programs.ts";
import { type AutomaticMutant, createMutants } from "./create_mutants.ts";
import type { Finding } from "./explain_failure.ts";
import { Hunter, type HunterOptions } from "./hunter.ts";
import { SUBTLE_MISTAKES } from "./subtle_mistakes.ts";

export interface HuntOptions extends Omit<HunterOptions, "solution"> {
  /** The solution and all variants. */
  readonly programs: readonly CorrectProgram[];
  /** False: the variants get only the subtle mistakes, which are few. */
  readonly hasVariants: boolean;
  readonly survivors: Survivors;
  readonly print: (text: string) => void;
}

/** Many subtle edits change nothing, such as comparing two names as text, so these are no problem. */
const DOUBTFUL_ADVICE = "these subtle edits pass. Add a script for each one that is a mistake:";

/** Hunts for gaps and false alarms in one grader, and prints them. Returns their number. */
export function huntExercise(options: HuntOptions): number {
  const { suite: { slug }, survivors, hasVariants, effort, print } = options;
  const programs = options.programs.filter(({ name }) => hasVariants || name === "solution");
  const solution = programs.find(({ name }) => name === "solution")!.text;
  const hunter = new Hunter({ ...options, solution });
  const listPath = `solutions/${slug}/survivors.ts`;
  let problemCount = 0;
  const report = (problem: string | undefined) => {
    if (problem === undefined) return;
    problemCount++;
    print(`${slug}: ${problem}`);
  };
  for (const program of programs) report(findFalseAlarm(hunter, program, effort));
  const subtle = listSubtleMutants(options.programs);
  const mutants = [...listMutants(programs, solution), ...subtle];
  const passing = mutants.filter(({ name, source }) => {
    try {
      return hunter.passes(source);
    } catch (error) {
      report(`the grader throws on ${JSON.stringify(name)}: ${error}. Fix the grader.`);
      return false;
    }
  });
  const listed = new Set(survivors.flatMap((group) => group.mutants));
  const doubtful: string[] = [];
  let wrongCount = 0;
  for (const { name, line, source } of passing) {
    const result = effort === 0 ? undefined : hunter.attack(source);
    const mutant = `${JSON.stringify(name)} (line ${line})`;
    if (result !== undefined && "script" in result) {
      wrongCount++;
      report(`the grader misses ${mutant}. Add this script to it.\n${formatFinding(result)}`);
      continue;
    }
    if (listed.has(name)) continue;
    if (subtle.some((each) => each.name === name)) doubtful.push(`    ${mutant}`);
    else {
      report(
        `new survivor ${mutant}. Strengthen the grader, or say in ${listPath} why it is right.`,
      );
    }
  }
  for (const name of listed) {
    const isHunted = hasVariants || !name.startsWith("variants/");
    if (!isHunted || passing.some((mutant) => mutant.name === name)) continue;
    const reason = mutants.some((mutant) => mutant.name === name)
      ? "no longer passes. If it is right, fix the grader; otherwise delete it"
      : "no longer exists. Delete it";
    report(`the survivor ${JSON.stringify(name)} ${reason} from ${listPath}.`);
  }
  const subject = hasVariants
    ? `the solution and ${programs.length - 1} variants`
    : "the solution, or subtle ones of its variants";
  print(
    `${slug}: ${mutants.length} mutants of ${subject}: ${
      mutants.length - passing.length
    } caught, ` +
      `${wrongCount} missed, ${passing.length - wrongCount} survived. ${hunter.describeAttacks()}`,
  );
  if (doubtful.length > 0) print(`${slug}: ${DOUBTFUL_ADVICE}\n${doubtful.join("\n")}`);
  return problemCount;
}

function findFalseAlarm(
  hunter: Hunter,
  { place, text }: CorrectProgram,
  effort: number,
): string | undefined {
  const fix = "Fix the program or the grader.";
  if (!hunter.passes(text)) return `${place} does not pass the hidden suite. ${fix}`;
  const result = effort === 0 ? undefined : hunter.attack(text);
  if (result === undefined) return undefined;
  return "script" in result
    ? `${place} must be right, but fails. ${fix}\n${formatFinding(result)}`
    : `${place} exceeds a limit in the plan "${result.plan.name}": ${result.reason} ${fix}`;
}

/** Lists the mutants of all programs. Variants get only the changes that the solution lacks. */
function listMutants(programs: readonly CorrectProgram[], solution: string): AutomaticMutant[] {
  const ofSolution = createMutants(solution);
  const names = new Set(ofSolution.map(({ name }) => name));
  const ofVariants = programs.flatMap((program) =>
    createMutants(program.text).filter(({ name }) => !names.has(name))
      .map((mutant) => ({ ...mutant, name: `${program.name} ${mutant.name}` }))
  );
  return [...ofSolution, ...ofVariants];
}

/** Lists each subtle mistake once, in the first program that can make it. */
function listSubtleMutants(programs: readonly CorrectProgram[]): AutomaticMutant[] {
  const byName = new Map<string, AutomaticMutant>();
  for (const program of programs) {
    const prefix = program.name === "solution" ? "" : `${program.name} `;
    for (const mutant of createMutants(program.text, SUBTLE_MISTAKES)) {
      if (!byName.has(mutant.name)) {
        byName.set(mutant.name, { ...mutant, name: prefix + mutant.name });
      }
    }
  }
  return [...byName.values()];
}

function formatFinding({ check, message, scenarioInWords, script, isReproduced }: Finding): string {
  const warning = "This script does not fail with the site's seed: adapt it.";
  return [
    `# ${check}: ${message}`,
    `# Scenario: ${scenarioInWords}`,
    ...isReproduced ? [] : [`# ${warning}`],
    script,
  ].join("\n").replace(/^/gm, "    ");
}
