import type { Scoring } from "@/engine/suite.ts";
import type { GraderScore, PartOfTotal } from "@/server/submissions/grader_score/score.ts";
import {
  checkCounterexample,
  type GradedProgram,
  type TestProgram,
} from "../check/grade_programs.ts";
import { checkPoints } from "./check_points.ts";

interface ScoreContext extends Pick<GraderScore, "version" | "date" | "hashes"> {
  readonly scoring: Pick<Scoring, "safetyRules"> | undefined;
}

/** Computes the score of an exercise's grader from the verdicts on its programs. */
export function scoreExercise(
  slug: string,
  graded: readonly GradedProgram[],
  { version, date, hashes, scoring }: ScoreContext,
): GraderScore {
  const programs = graded.filter(({ program }) => program.slug === slug);
  const countPrograms = (
    kinds: readonly TestProgram["kind"][],
    isGood: (graded: GradedProgram) => boolean,
  ): PartOfTotal => {
    const ofKind = programs.filter(({ program }) => kinds.includes(program.kind));
    return { count: ofKind.filter(isGood).length, of: ofKind.length };
  };
  const hasFailed = ({ verdict }: GradedProgram) => verdict.verdict === "failed";
  const sum = (read: (graded: GradedProgram) => number) =>
    programs.reduce((total, each) => total + read(each), 0);
  const checks = listCheckNames(programs).length;
  return {
    slug,
    version,
    date,
    hashes,
    checks,
    starters: countPrograms(["starter"], hasFailed),
    right: countPrograms(["solution", "variant"], ({ verdict }) => verdict.verdict === "passed"),
    wrongByName: countPrograms(["wrong"], isCaughtByName),
    wrong: countPrograms(["wrong"], hasFailed),
    explained: countPrograms(["starter", "wrong"], (each) => hasFailed(each) && isExplained(each)),
    points: countPrograms(
      ["starter", "solution", "variant", "wrong"],
      ({ program, verdict }) => checkPoints(program, verdict, scoring).length === 0,
    ),
    failedChecks: { count: checks - listUntestedChecks(programs).length, of: checks },
    passedMs: listCpuMs(programs, ["solution", "variant"]),
    failedMs: listCpuMs(programs, ["starter", "wrong"]),
    schedules: sum(({ verdict }) => verdict.stats.schedules),
    events: sum(({ verdict }) => verdict.stats.events),
    states: sum(({ verdict }) => verdict.stats.states),
  };
}

/** Returns whether every program got the expected verdict and fitting points, and every failure is explained. */
export function isPerfectScore(score: Pick<GraderScore, (typeof COUNTED_PARTS)[number]>): boolean {
  return COUNTED_PARTS.every((name) => score[name].count === score[name].of);
}

const COUNTED_PARTS = ["starters", "right", "wrongByName", "wrong", "explained", "points"] as const;

/** Lists the checks of an exercise that none of its wrong programs fails. */
export function listUntestedChecks(graded: readonly GradedProgram[]): string[] {
  const wrong = graded.filter(({ program }) => program.kind === "wrong");
  const failed = new Set(wrong.flatMap(listFailedChecks));
  return listCheckNames(graded).filter((name) => !failed.has(name));
}

export function listFailedChecks({ verdict }: GradedProgram): string[] {
  return verdict.checks.filter((check) => check.verdict === "failed").map(({ name }) => name);
}

function listCheckNames(graded: readonly GradedProgram[]): string[] {
  return [...new Set(graded.flatMap(({ verdict }) => verdict.checks.map(({ name }) => name)))];
}

function isCaughtByName({ program, verdict }: GradedProgram): boolean {
  return verdict.checks.some(({ name, verdict }) => verdict === "failed" && name === program.fails);
}

function isExplained({ program, verdict }: GradedProgram): boolean {
  return verdict.checks.filter((check) => check.verdict === "failed").every((check) =>
    checkCounterexample(program.path, check).length === 0
  );
}

function listCpuMs(
  graded: readonly GradedProgram[],
  kinds: readonly TestProgram["kind"][],
): number[] {
  return graded
    .flatMap(({ program, cpuMs }) =>
      kinds.includes(program.kind) && cpuMs !== undefined ? [cpuMs] : []
    )
    .sort((one, other) => one - other);
}
