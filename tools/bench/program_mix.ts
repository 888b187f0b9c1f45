import type { Random } from "@/engine/world/random.ts";
import type { ExerciseFolders } from "../check/exercise_folders.ts";
import { listTestPrograms } from "../check/grade_programs.ts";

/** Groups of programs to submit. `part` is a group's share, relative to the others. */
export type ProgramMix = readonly { readonly part: number; readonly sources: readonly string[] }[];

/**
 * Percentage of each kind of program among the submissions. Most programs of learners do not work
 * yet, and some (`unreadable`) do not even parse.
 */
const PERCENTAGES = { starter: 25, unreadable: 15, wrong: 45, right: 15 };
export const PROGRAM_MIX_TEXT =
  `${PERCENTAGES.starter}% the starter, ${PERCENTAGES.unreadable}% that do not parse, ` +
  `${PERCENTAGES.wrong}% wrong programs, ${PERCENTAGES.right}% right ones`;

export function createProgramMix(folders: ExerciseFolders): ProgramMix {
  const programs = listTestPrograms(folders);
  const sourcesOf = (...kinds: string[]) =>
    programs.filter(({ kind }) => kinds.includes(kind)).map(({ source }) => source);
  const [starter] = sourcesOf("starter");
  return [
    { part: PERCENTAGES.starter, sources: [starter] },
    { part: PERCENTAGES.unreadable, sources: [`${starter}\nexport function (\n`] },
    { part: PERCENTAGES.wrong, sources: sourcesOf("wrong") },
    { part: PERCENTAGES.right, sources: sourcesOf("solution", "variant") },
  ];
}

export function drawProgram(mix: ProgramMix, random: Random): string {
  let remainingShare = random.unit() * mix.reduce((sum, { part }) => sum + part, 0);
  const chosen = mix.find(({ part }) => (remainingShare -= part) < 0) ?? mix[mix.length - 1];
  return random.pick(chosen.sources);
}
