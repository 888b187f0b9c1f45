import type { Selectable } from "kysely";
import type { MistakeHintState } from "@/lib/mistake_hint.ts";
import { describeMistake } from "@/server/classes/mistakes/describe_mistake.ts";
import type { Database, MistakeTable } from "@/server/db/schema.ts";
import { RequestError } from "@/server/http/request_error.ts";
import type { Submission } from "../grading_service.ts";
import { findCheckNamesRule, type SubmissionContext } from "../load_submission.ts";
import { readFamilies } from "./families.ts";

type MistakeName = Pick<
  Selectable<MistakeTable>,
  "family" | "does" | "check_name" | "is_starter" | "state" | "shown_at"
>;

/** Returns what is known about the name of a submission's mistake. */
export async function findMistakeName(
  db: Database,
  submissionId: string,
): Promise<MistakeName | undefined> {
  return await db.selectFrom("mistakes").where("submission_id", "=", submissionId)
    .select(["family", "does", "check_name", "is_starter", "state", "shown_at"]).executeTakeFirst();
}

/** Returns a submission's hint. It has its text only after the learner has opened it. */
export async function readMistakeHint(
  ctx: SubmissionContext,
  submission: Submission,
): Promise<MistakeHintState> {
  const name = await findVisibleName(ctx, submission);
  if (name === undefined) return { state: "none" };
  if (name.does !== null) return name.shown_at === null ? { state: "closed" } : toHint(name.does);
  const isWaiting = name.state !== "done" && await readFamilies(submission.slug) !== undefined;
  return { state: isWaiting ? "waiting" : "none" };
}

/**
 * Returns a submission's hint with its text. Records the time if its own learner asks.
 *
 * @throws RequestError if it has none that the visitor may see.
 */
export async function openMistakeHint(
  ctx: SubmissionContext,
  submission: Submission,
): Promise<MistakeHintState> {
  const { does = null } = await findVisibleName(ctx, submission) ?? {};
  if (does === null) throw new RequestError(404, "unknown-hint", "This submission has no hint.");
  if (submission.learnerId === ctx.state.learner?.id) {
    await ctx.state.services.db.updateTable("mistakes")
      .set({ shown_at: new Date().toISOString() })
      .where("submission_id", "=", submission.id)
      .where("shown_at", "is", null)
      .execute();
  }
  return toHint(does);
}

/** Lists a learner's submissions to an exercise whose hint they have opened, oldest first. */
export async function listOpenedMistakeHints(
  db: Database,
  learnerId: string,
  slug: string,
): Promise<{ submission_id: string; shown_at: string }[]> {
  return await db.selectFrom("mistakes")
    .where("learner_id", "=", learnerId)
    .where("slug", "=", slug)
    .where("shown_at", "is not", null)
    .orderBy("shown_at")
    .select((each) => ["submission_id", each.ref("shown_at").$notNull().as("shown_at")])
    .execute();
}

/** A name comes from the hidden checks, so a class that hides any of their names hides it too. */
async function findVisibleName(
  ctx: SubmissionContext,
  submission: Submission,
): Promise<MistakeName | undefined> {
  if (submission.verdict?.verdict !== "failed") return undefined;
  if (await findCheckNamesRule(ctx, submission) !== "all") return undefined;
  return await findMistakeName(ctx.state.services.db, submission.id);
}

function toHint(does: string): MistakeHintState {
  return {
    state: "open",
    text: `Your program ${describeMistake({ does, verdict: "failed" }, 1)}.`,
  };
}
