import type { InheritedMutants, Mutants } from "@/engine/exercise_files.ts";
import { importFile } from "@/files/import_file.ts";
import { applyEdits, ProgramError } from "../../exercises/apply_edits.ts";
import { removeTopComments } from "../../exercises/hidden_program.ts";
import { readVariants } from "../solutions/read_variants.ts";

/**
 * Returns the programs of an exercise's mutants by name. Inherited ones are called `SLUG/NAME`.
 * Leaves out edits that do not fit.
 */
export async function readMutants(
  root: string,
  slug: string,
  inherits: InheritedMutants,
): Promise<ReadonlyMap<string, string>> {
  const solution = await Deno.readTextFile(`${root}/solutions/${slug}/solution.ts`);
  const variants = await readVariants(root, slug);
  const sources = new Map<string, string>();
  for (const owner of [slug, ...Object.keys(inherits)]) {
    const { default: mutants } = await importFile(`${root}/solutions/${owner}/mutants.ts`) as {
      default: Mutants;
    };
    for (const [name, { of = "solution", edits }] of Object.entries(mutants)) {
      if (owner !== slug && !inherits[owner].includes(name)) continue;
      const base = of === "solution" ? solution : variants.get(`solutions/${owner}/${of}.ts`);
      if (base === undefined) continue;
      try {
        const source = applyEdits(removeTopComments(base), edits);
        sources.set(owner === slug ? name : `${owner}/${name}`, source);
      } catch (error) {
        if (!(error instanceof ProgramError)) throw error;
      }
    }
  }
  return sources;
}
