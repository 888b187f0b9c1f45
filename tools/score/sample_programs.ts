import { sha256 } from "@/files/hash_files.ts";
import type { TestProgram } from "../check/grade_programs.ts";

/**
 * Number of variants and wrong programs in an exercise's sample. The sample also has the starter
 * and the solution.
 */
const VARIANTS_SAMPLED = 1;
const MUTANTS_SAMPLED = 4;

/**
 * Selects a few programs of each exercise. The selection changes with the grader, its programs and
 * the engine, so that over time every program is selected.
 *
 * @param getGraderVersion returns a text that changes with any of these, for an exercise's slug.
 */
export async function samplePrograms(
  programs: readonly TestProgram[],
  getGraderVersion: (slug: string) => string,
): Promise<TestProgram[]> {
  const sampledCounts = new Map<string, number>();
  const sample = new Set(
    (await shufflePrograms(programs, getGraderVersion)).filter(({ slug, kind }) => {
      const group = `${slug} ${kind}`;
      const count = (sampledCounts.get(group) ?? 0) + 1;
      sampledCounts.set(group, count);
      return count <=
        (kind === "wrong" ? MUTANTS_SAMPLED : kind === "variant" ? VARIANTS_SAMPLED : 1);
    }),
  );
  return programs.filter((program) => sample.has(program));
}

/** Returns programs in a random order that changes only with the versions of their graders. */
export async function shufflePrograms(
  programs: readonly TestProgram[],
  getGraderVersion: (slug: string) => string,
): Promise<TestProgram[]> {
  const programsWithKeys = await Promise.all(programs.map(async (program) => ({
    program,
    key: await sha256(getGraderVersion(program.slug) + program.path),
  })));
  programsWithKeys.sort((one, other) => one.key < other.key ? -1 : 1);
  return programsWithKeys.map(({ program }) => program);
}
