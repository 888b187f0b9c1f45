import type { Edit } from "@/engine/exercise_files.ts";
import { applyEdits, ProgramError } from "@/server/exercises/apply_edits.ts";
import { removeTopComments } from "@/server/exercises/hidden_program.ts";
import type { CorrectProgram } from "./correct_programs.ts";

/** A file with programs that are stored as edits: `mutants.ts` or `variants.ts`. */
export interface Catalog {
  readonly path: string;
  readonly entries: Readonly<
    Record<string, { readonly of?: string; readonly edits: readonly Edit[] }>
  >;
  /** Folder for the same kind of programs in files of their own. */
  readonly folder: string;
}

export interface BuiltPrograms {
  /** Source code of each program, by name. */
  readonly sources: ReadonlyMap<string, string>;
  /** Error messages for invalid entries, by name. Each has a location and a fix. */
  readonly complaints: ReadonlyMap<string, string>;
}

/**
 * Applies the edits of all programs in a catalog.
 *
 * @param bases programs that the edits can refer to
 * @param files texts by path. No entry may be the same program as one of them or of the bases.
 */
export function buildCatalog(
  { path, entries, folder }: Catalog,
  bases: readonly CorrectProgram[],
  files: readonly (readonly [path: string, text: string])[] = [],
): BuiltPrograms {
  const otherPrograms = [...bases.map(({ place, text }) => [place, text] as const), ...files];
  const placeByText = new Map(
    otherPrograms.map(([place, text]) => [removeTopComments(text), place]),
  );
  const sources = new Map<string, string>();
  const complaints = new Map<string, string>();
  for (const [name, { of = "solution", edits }] of Object.entries(entries)) {
    try {
      const base = bases.find((each) => each.name === of);
      if (base === undefined) {
        const missingPath = path.replace(/[^/]+$/, `${of}.ts`);
        throw new ProgramError(`starts from ${missingPath}, which does not exist`);
      }
      const source = applyToBase(base, edits);
      assertIsUnique(source, `${folder}/${name}.ts`, placeByText);
      placeByText.set(source, name);
      sources.set(name, source);
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      complaints.set(name, `${path}: ${name} ${error.message}`);
    }
  }
  return { sources, complaints };
}

function applyToBase({ place, text }: CorrectProgram, edits: readonly Edit[]): string {
  try {
    return applyEdits(removeTopComments(text), edits);
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    throw new ProgramError(`does not apply to ${place}: ${error.message}`);
  }
}

function assertIsUnique(
  source: string,
  draft: string,
  placeByText: ReadonlyMap<string, string>,
): void {
  if ([...placeByText.values()].includes(draft)) {
    throw new ProgramError(`is also in ${draft}: add --save to its command, or delete the file`);
  }
  const duplicatePlace = placeByText.get(source);
  if (duplicatePlace !== undefined) {
    throw new ProgramError(
      `is the same program as ${duplicatePlace}: change or delete one of them`,
    );
  }
}
