import type { Suite } from "@/engine/suite.ts";
import { withPublicPlans } from "@/engine/with_public_plans.ts";

/** Loads an exercise's suite as Submit runs it, with the public runs. */
export async function loadHiddenSuite(slug: string): Promise<Suite> {
  const [grader, examples] = await Promise.all([
    import(`@/graders/${slug}/grader.ts`),
    import(`@/exercises/${slug}/examples.ts`),
  ]);
  return withPublicPlans(grader.suite, examples.suite);
}
