import type { NewFailure } from "../queue/queue.ts";
import type { SubmissionVerdict } from "./verdict.ts";

/** Extracts the failed checks of a verdict for the statistics tables. */
export function listFailedChecks({ checks }: Pick<SubmissionVerdict, "checks">): NewFailure[] {
  return checks.filter(({ verdict }) => verdict === "failed").map(({ name }) => ({ check: name }));
}
