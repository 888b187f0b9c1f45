import { ProgramError } from "@/server/exercises/apply_edits.ts";
import { removeTopComments } from "@/server/exercises/hidden_program.ts";
import type { ExerciseFolders } from "../check/exercise_folders.ts";
import { buildMutants } from "./build_mutants.ts";
import { formatWrongProgram, parseWrongProgram } from "./program_text.ts";
import { putCatalogEntries } from "./put_catalog_entries.ts";
import type { Mutant } from "@/engine/exercise_files.ts";
import { listCorrectPrograms } from "./correct_programs.ts";
import { findEdits } from "./find_edits.ts";

/** Writes a mutant as a complete program. A new mutant starts as a copy of the solution. */
export function createMutantDraft(folders: ExerciseFolders, name: string): string {
  const { slug, files, mutants } = folders;
  const { sources, complaints } = buildMutants(folders);
  if (complaints.has(name)) throw new ProgramError(complaints.get(name));
  const { fails, why } = mutants[name] ??
    { fails: "name-of-the-check", why: "Explain what the program does wrong." };
  const source = sources.get(name) ??
    removeTopComments(files.get(`solutions/${slug}/solution.ts`)!);
  return formatWrongProgram({ fails, why, source });
}

/**
 * Converts files of `wrong/` to mutants. Returns the new text of `mutants.ts`.
 *
 * @throws ProgramError if one of them is invalid
 */
export function saveMutants(folders: ExerciseFolders, paths: readonly string[]): string {
  const { slug } = folders;
  const files = new Map([...folders.files].filter(([path]) => !paths.includes(path)));
  const savedMutants = Object.fromEntries(
    paths.map((path) => [readProgramName(path), createMutant(folders, path)]),
  );
  const { complaints } = buildMutants({
    ...folders,
    files,
    mutants: { ...folders.mutants, ...savedMutants },
  });
  const savedComplaints = Object.keys(savedMutants).flatMap((name) => complaints.get(name) ?? []);
  if (savedComplaints.length > 0) throw new ProgramError(savedComplaints.join("\n"));
  return putCatalogEntries("mutant", files.get(`solutions/${slug}/mutants.ts`), savedMutants);
}

/** Returns the name of a program from the path of its file. */
export function readProgramName(path: string): string {
  return path.replace(/^.*\/|\.ts$/g, "");
}

/**
 * Converts a wrong program to edits of the solution, or of a variant if that takes less than half
 * as many lines.
 */
function createMutant(folders: ExerciseFolders, path: string): Mutant {
  const { fails, why, source } = parseWrongProgram(folders.files.get(path)!);
  if (fails === "") throw new ProgramError(`${path}: in line 1, name the check: // FAILS: <check>`);
  if (why === "") throw new ProgramError(`${path}: in line 3, explain what is wrong: // <reason>`);
  const candidates = listCorrectPrograms(folders)
    .map(({ name, text }) => {
      const edits = findEdits(removeTopComments(text), source);
      const lineCount = edits.flat().join("\n").split("\n").length;
      return { of: name, edits, lines: lineCount };
    })
    .sort((one, other) => one.lines - other.lines);
  const solution = candidates.find(({ of }) => of === "solution")!;
  const [shortest] = candidates;
  return shortest.lines * 2 < solution.lines
    ? { fails, why, of: shortest.of, edits: shortest.edits }
    : { fails, why, edits: solution.edits };
}
