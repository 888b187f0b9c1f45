import { type CheckHints, selectCheckHints } from "@/engine/check_hints.ts";
import type { ExerciseEntry } from "./exercises.ts";
import { loadPublicSuite } from "./load_suites.ts";

/** Returns only the hints of public checks, for learners who may not see the hidden ones. */
export async function readPublicCheckHints(
  { slug, checkHints = {} }: Pick<ExerciseEntry, "slug" | "checkHints">,
): Promise<CheckHints> {
  return selectCheckHints(checkHints, await listPublicChecks(slug));
}

/** Returns the names of an exercise's public checks. */
export async function listPublicChecks(slug: string): Promise<string[]> {
  return (await loadPublicSuite(slug)).checks.map(({ name }) => name);
}
