export * from "../../lib/submission_progress.ts";
/** @deprecated Use `SubmissionProgress`. */
export type { SubmissionProgress as Standing } from "../../lib/submission_progress.ts";
