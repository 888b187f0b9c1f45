import { type CheckHints, selectCheckHints } from "@/engine/check_hints.ts";
import type { Suite } from "@/engine/suite.ts";
import { importFile } from "@/files/import_file.ts";
import { ROOT } from "@/files/root.ts";
import type { ExerciseEntry } from "./exercises.ts";

/** Returns only the hints of public checks, for learners who may not see the hidden ones. */
export async function readPublicCheckHints(
  { slug, checkHints = {} }: Pick<ExerciseEntry, "slug" | "checkHints">,
): Promise<CheckHints> {
  return selectCheckHints(checkHints, await listPublicChecks(slug));
}

/** Returns the names of an exercise's public checks. */
export async function listPublicChecks(slug: string): Promise<string[]> {
  const { suite } = await importFile(`${ROOT}/exercises/${slug}/examples.ts`) as { suite: Suite };
  return suite.checks.map(({ name }) => name);
}
