import { ROOT } from "@/lib/root.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { readVariants } from "./read_variants.ts";

/** A program that passes all checks. */
export interface AcceptedProgram {
  /** A readable name, such as "Array by index". */
  readonly name: string;
  readonly source: string;
}

/** Solutions of an exercise, only for learners who may see them: see `readSolutionAccess`. */
export interface ExerciseSolutions {
  readonly solution: AcceptedProgram;
  /** Correct programs that differ from the usual solution. */
  readonly variants: readonly AcceptedProgram[];
}

/** Returns an exercise's accepted programs, or undefined if there is no such exercise. */
export async function readSolutions(
  slug: string,
  root: string = ROOT,
): Promise<ExerciseSolutions | undefined> {
  // Check the slug against the list before using it in a path.
  if (!(await listExerciseSlugs(root)).includes(slug)) return undefined;
  const path = `solutions/${slug}/solution.ts`;
  const variants = await readVariants(root, slug);
  return {
    solution: createProgram(path, await Deno.readTextFile(`${root}/${path}`)),
    variants: Array.from(variants, ([path, text]) => createProgram(path, text)),
  };
}

function createProgram(path: string, text: string): AcceptedProgram {
  const lowercaseName = path.replace(/^.*\//, "").replace(/\.ts$/, "").replaceAll("_", " ");
  // Strip the marker line that guards against bundling, and point the import to the file that
  // learners have.
  const source = text.replace(/^\/\/ hidden: .*\n/, "")
    .replace(/"@\/exercises\/[a-z0-9-]+\/api\.ts"/, '"./api.ts"');
  return { name: lowercaseName[0].toUpperCase() + lowercaseName.slice(1), source };
}
