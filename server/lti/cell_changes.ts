/** The record of changes to a gradebook's cells. */
import type { Insertable } from "kysely";
import type { CellChangeTable } from "@/server/db/platform_tables.ts";
import type { Database } from "@/server/db/schema.ts";
import { newId } from "../new_id.ts";
import type { SentScore } from "./sent_scores.ts";

type NewChange =
  & Pick<CellChangeTable, "slug" | "new_score" | "reason">
  & Partial<Insertable<CellChangeTable>>;

/** Records what a cell holds before a change. */
export async function recordChange(
  db: Database,
  sent: SentScore,
  change: NewChange,
): Promise<void> {
  const { line_item_id, learner_id, finding } = sent;
  await db.insertInto("cell_changes").values({
    ...{ id: newId(), line_item_id, learner_id, was_read: 1, created_at: new Date().toISOString() },
    ...finding === null && { old_score: sent.score, old_feedback: sent.found_feedback },
    ...finding === "changed" && { old_score: sent.found_score, old_feedback: sent.found_feedback },
    ...change,
  }).execute();
}

/** Deletes the record of a cell's last attempt, which has not changed the gradebook. */
export async function forgetAttempt(
  db: Database,
  { line_item_id, learner_id, timestamp_ms }: SentScore,
): Promise<void> {
  await db.deleteFrom("cell_changes")
    .where((each) => each.and({ line_item_id, learner_id, timestamp_ms })).execute();
}

export type CellChange = Awaited<ReturnType<ReturnType<typeof selectChanges>["execute"]>>[number];

/** Selects the changes in a course's gradebook, newest first, with the state of their cells. */
export function selectChanges(db: Database, courseId: string) {
  return db.selectFrom("cell_changes")
    .innerJoin("line_items", "line_items.id", "cell_changes.line_item_id")
    .innerJoin(
      "sent_scores",
      (join) =>
        join.onRef("sent_scores.line_item_id", "=", "cell_changes.line_item_id")
          .onRef("sent_scores.learner_id", "=", "cell_changes.learner_id"),
    )
    .innerJoin("course_people", (join) =>
      join.on("course_people.course_id", "=", courseId)
        .onRef("course_people.learner_id", "=", "cell_changes.learner_id"))
    .where("line_items.course_id", "=", courseId)
    .orderBy("cell_changes.id", "desc")
    .selectAll("cell_changes")
    .select(["label", "has_link", "is_deleted", "finding", "course_people.role"])
    .select(["is_in_doubt", "tried_score"]);
}

/** Returns why the old value of a change cannot be put back; undefined if it can. */
export function findRestoreObstacle({ is_deleted, role, finding }: CellChange): string | undefined {
  if (is_deleted === 1) return "Its column has been deleted.";
  if (role !== "student") return "No longer a student of the course.";
  return finding === "changed" ? "The cell differs now: see “Grades”." : undefined;
}
