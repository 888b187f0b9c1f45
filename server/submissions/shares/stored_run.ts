import { HttpError } from "fresh";
import { decodeSharedRun } from "@/lib/decode_shared_run.ts";
import { removeProgram, type SharedRun } from "@/lib/share_link.ts";
import type { RequestContext } from "@/server/learners/request_context.ts";
import type { GradingService, Submission } from "../grading_service.ts";
import type { StoredShare } from "./shares.ts";
import { mayReadSharedProgram } from "./why_not_shareable.ts";

/** A run under a short link. */
export interface StoredRun extends SharedRun {
  /** For a link with its program: the submission whose hidden check found the run. */
  readonly submission?: string;
}

/** Returns a link's run, if it has one. Leaves out a program that the visitor may not read. */
export async function readStoredRun(
  ctx: RequestContext,
  share: StoredShare,
): Promise<StoredRun | undefined> {
  const run = share.kind === "run" ? await decodeSharedRun(share.content) : undefined;
  if (!run?.counterexample.program) return run;
  return await mayReadSharedProgram(ctx, share) ? run : removeProgram(run);
}

/**
 * Finds the submission of a shared run, so that a link replays only what its owner can replay.
 *
 * @throws HttpError 404 unless it belongs to the link's owner.
 */
export async function findSharedSubmission(
  grading: GradingService,
  id: string,
  ownerId: string,
): Promise<Submission> {
  const submission = await grading.submission(id);
  if (submission?.learnerId === ownerId) return submission;
  throw new HttpError(404, "This run's submission is gone, or belongs to someone else.");
}
