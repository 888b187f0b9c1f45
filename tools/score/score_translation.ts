/** The parts of a score that only programs in another language than TypeScript have. */
import type { PartOfTotal } from "@/server/submissions/grader_score/score.ts";
import type { GradedProgram, TestProgram } from "../check/grade_programs.ts";
import { listFailedChecks } from "./score_exercise.ts";

/** Returns the programs that have a port: a wrong program of the same name in another language. */
export function listOriginals(
  originals: readonly TestProgram[],
  ports: readonly TestProgram[],
): TestProgram[] {
  return originals.filter((original) => ports.some((port) => isPortOf(port, original)));
}

/** Returns a complaint if a program is a port, and differs in its points or its failed checks. */
export function checkPort(port: GradedProgram, originals: readonly GradedProgram[]): string[] {
  const original = originals.find(({ program }) => isPortOf(port.program, program));
  if (original === undefined || describeOutcome(port) === describeOutcome(original)) return [];
  return [
    `${port.program.path} gets ${describeOutcome(port)}, but its original gets ` +
    `${describeOutcome(original)}: mend the port, or give it a name of its own`,
  ];
}

/** Counts the ports that equal their originals. */
export function countEqualPorts(
  graded: readonly GradedProgram[],
  originals: readonly GradedProgram[],
): PartOfTotal {
  const ports = graded.filter((port) =>
    originals.some(({ program }) => isPortOf(port.program, program))
  );
  const equalPorts = ports.filter((port) => checkPort(port, originals).length === 0);
  return { count: equalPorts.length, of: ports.length };
}

function isPortOf(port: TestProgram, original: TestProgram): boolean {
  const nameOf = ({ path }: TestProgram) => path.split(": ").at(-1);
  return port.kind === "wrong" && port.slug === original.slug && nameOf(port) === nameOf(original);
}

function describeOutcome(graded: GradedProgram): string {
  return `${graded.verdict.score} points and fails ${listFailedChecks(graded).join(", ")}`;
}
