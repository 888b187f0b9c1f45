import type { NewFailure } from "../queue/queue.ts";
import { hashCounterexampleShape } from "./counterexample_shape.ts";
import type { SubmissionVerdict } from "./verdict.ts";

/** Extracts the failed checks of a verdict for the statistics tables. */
export async function listFailedChecks(
  { checks }: Pick<SubmissionVerdict, "checks">,
): Promise<NewFailure[]> {
  return await Promise.all(
    checks.filter(({ verdict }) => verdict === "failed").map(async (check) => ({
      check: check.name,
      shape: await hashCounterexampleShape(check.counterexample),
    })),
  );
}
