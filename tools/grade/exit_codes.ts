import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";

/** Exit codes of commands that grade, by verdict. */
export const VERDICT_EXIT_CODES: Readonly<Record<SubmissionVerdict["verdict"], number>> = {
  passed: 0,
  failed: 1,
  "ran out": 2,
  "not gradable": 3,
  "our fault": 4,
};
