import { HttpError } from "fresh";
import { notifyLearners } from "@/server/notifications/notifications.ts";
import type { CommentTable, Database } from "@/server/db/schema.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { authorName } from "@/server/people/author_names.ts";
import { isInScopeOrNone, type RosterScope } from "@/server/people/roster_names.ts";
import { newId } from "../new_id.ts";

export type StoredComment = CommentTable & { readonly author: string | null };

const COMMENTS_MAX = 200;

/**
 * Adds a comment to a line of a submission, and notifies the learner.
 *
 * @throws HttpError 422 if the submission has too many.
 */
export async function addComment(
  db: Database,
  comment: Pick<CommentTable, "submission_id" | "line" | "text" | "author_id" | "cohort_id">,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    if ((await listComments(transaction, comment.submission_id)).length >= COMMENTS_MAX) {
      const message = `A submission can have at most ${COMMENTS_MAX} comments. Delete one first.`;
      throw new HttpError(422, message);
    }
    const id = newId();
    await transaction.insertInto("remarks")
      .values({ id, ...comment, created_at: new Date().toISOString() })
      .execute();
    await recordAudit(transaction, {
      actorId: comment.author_id,
      action: "comment.add",
      subject: comment.submission_id,
      detail: { cohort: comment.cohort_id ?? undefined, line: comment.line },
    });
    const { learner_id, slug } = await transaction.selectFrom("submissions")
      .where("id", "=", comment.submission_id)
      .select(["learner_id", "slug"])
      .executeTakeFirstOrThrow();
    // The notification has the comment's id, so that it can be deleted with it.
    await notifyLearners(transaction, [learner_id], {
      id,
      kind: "comment",
      cohortId: null,
      slug,
      path: `/submissions/${comment.submission_id}`,
      text: `Comment on line ${comment.line}`,
    });
  });
}

export async function removeComment(
  db: Database,
  comment: { readonly id: string; readonly submissionId: string; readonly scope?: RosterScope },
  actorId: string,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    const removed = await transaction.deleteFrom("remarks")
      .where("id", "=", comment.id)
      .where("submission_id", "=", comment.submissionId)
      .where(isInScopeOrNone("cohort_id", comment.scope))
      .returning("cohort_id").executeTakeFirst();
    if (removed === undefined) return;
    await transaction.deleteFrom("notifications").where("id", "=", comment.id).execute();
    const subject = comment.submissionId;
    const detail = { cohort: removed.cohort_id ?? undefined };
    await recordAudit(transaction, { actorId, action: "comment.remove", subject, detail });
  });
}

/** Lists the comments on a submission, sorted by line. Default scope: those of all cohorts. */
export async function listComments(
  db: Database,
  submissionId: string,
  scope?: RosterScope,
): Promise<StoredComment[]> {
  return await db.selectFrom("remarks")
    .where("remarks.submission_id", "=", submissionId)
    .where(isInScopeOrNone("remarks.cohort_id", scope))
    .orderBy("remarks.line")
    .orderBy("remarks.id")
    .selectAll("remarks")
    .select(authorName("remarks.author_id").as("author"))
    .execute();
}
