/** The decisions of staff about a course's gradebook. The sender carries them out. */
import { createHash } from "node:crypto";
import { HttpError } from "fresh";
import { type AuditDetail, recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { isAmong } from "@/server/db/is_among.ts";
import type { Database } from "@/server/db/schema.ts";
import type { FieldReader } from "@/server/forms/posted_form.ts";
import { findRestoreObstacle, selectChanges } from "./cell_changes.ts";
import { groupCells } from "./cell_groups.ts";
import type { Cell } from "./cells.ts";
import { type CohortCourse, reloadCourse, touchCourse } from "./courses.ts";
import { listNotices, readReport } from "./gradebook_report.ts";
import { listLineItems, scheduleComparison, selectLineItemIds } from "./line_items.ts";
import { storeSentScore } from "./sent_scores.ts";

interface GradebookForm {
  readonly course: CohortCourse;
  readonly actorId: string;
  readonly readField: FieldReader;
}

/** Carries out a form, and returns the details for the audit log. */
type Deed = (db: Database, form: GradebookForm) => Promise<AuditDetail>;

const OUTDATED_MESSAGE =
  "Nothing was saved: the list has changed since you opened it. Check it again.";
const TRY_AT_ONCE = { refusal: null, failures: 0, next_try_at_ms: 0 } as const;

const DEEDS: ReadonlyMap<string, Deed> = new Map<string, Deed>([
  ["keep", (db, form) => decideCells(db, form, "keep")],
  ["replace", (db, form) => decideCells(db, form, "send")],
  ["restore", restoreValues],
  ["send all", sendScoresAgain],
  ["keep column", (db, form) => acceptColumn(db, form, "double")],
  ["keep maximum", (db, form) => acceptColumn(db, form, "maximum")],
  ["resume", resumeCourse],
  ["compare", compareNow],
]);

/** @throws HttpError 409 if the form's page showed something that is no longer true. */
export async function submitGradebookForm(db: Database, form: GradebookForm): Promise<void> {
  const { course, actorId, readField } = form;
  const deed = DEEDS.get(readField("deed"));
  if (!deed) throw new HttpError(400, "The form is incomplete: reload the page and try again.");
  await inTransaction(db, async (transaction) => {
    const detail = { course: course.title, ...await deed(transaction, form) };
    const report = await readReport(transaction, (await reloadCourse(transaction, course.id))!);
    // Staff now see what is left, so they need to hear only of what comes after that.
    const notices = listNotices(course, report);
    const waiting_count = report.waiting.length + report.failureCount;
    await touchCourse(transaction, course.id, { paused_until_ms: 0, notices, waiting_count });
    const subject = course.cohort_id;
    await recordAudit(transaction, { actorId, action: "cohort.change", subject, detail });
  });
}

/** Returns the name of a field that selects cells, for as long as they are what its page showed. */
export function nameCells(cells: readonly Cell[]): string {
  const seen = cells.map(({ score, sent }) => [
    [sent.line_item_id, sent.learner_id, score, sent.decision],
    [sent.finding, sent.found_score, sent.found_feedback],
  ]);
  return `cells-${createHash("sha256").update(JSON.stringify(seen)).digest("hex").slice(0, 24)}`;
}

async function decideCells(db: Database, form: GradebookForm, decision: "keep" | "send") {
  const report = await readReport(db, form.course);
  const groups = (await groupCells(db, form.course, report))
    .filter(({ cause }) => cause !== "archived").map(({ cells }) => cells);
  const choices = new Map([...groups, ...groups.flat().map((cell) => [cell])]
    .map((cells) => [nameCells(cells), cells]));
  const chosen = listTicked(form.readField, "cells-").map((name) => choices.get(name) ?? []);
  if (chosen.some((cells) => cells.length === 0)) throw new HttpError(409, OUTDATED_MESSAGE);
  const chosenCells = new Set(chosen.flat());
  const cells = [...chosenCells].filter(({ column }) => column !== undefined);
  for (const { sent, score } of cells) {
    const decided = { decided_score: score, decided_feedback: null, decided_by: form.actorId };
    await storeSentScore(db, sent, { decision, ...decided, ...TRY_AT_ONCE });
  }
  const sendsAll = decision === "send" &&
    report.waiting.every((cell) => cell.plan !== "quiet" || chosenCells.has(cell));
  if (sendsAll && form.readField("hold") === "quiet") await resumeCourse(db, form);
  return { [decision === "keep" ? "keptGrades" : "replacedGrades"]: cells.length };
}

function listTicked({ names }: FieldReader, prefix: string): string[] {
  const ticked = names.filter((name) => name.startsWith(prefix));
  if (ticked.length > 0) return ticked;
  throw new HttpError(400, "Nothing was saved: select at least one grade first.");
}

/** If several of the changes are to one cell, the oldest value comes back. */
async function restoreValues(db: Database, { course, actorId, readField }: GradebookForm) {
  const ids = listTicked(readField, "change-").map((name) => name.replace("change-", ""));
  const changes = await selectChanges(db, course.id).where(isAmong(db, "cell_changes.id", ids))
    .execute();
  if (changes.length < ids.length || changes.some(findRestoreObstacle)) {
    throw new HttpError(409, OUTDATED_MESSAGE);
  }
  for (const { line_item_id, learner_id, old_score, old_feedback } of changes) {
    await db.updateTable("sent_scores")
      .set({ decision: "restore", decided_by: actorId, ...TRY_AT_ONCE })
      .set({ decided_score: old_score, decided_feedback: old_feedback })
      .where((each) => each.and({ line_item_id, learner_id })).execute();
  }
  return { restoredGrades: changes.length };
}

/** Sends the scores of a course or a column again, except where a person's value is known. */
async function sendScoresAgain(db: Database, form: GradebookForm) {
  const columnId = form.readField("column");
  await db.updateTable("sent_scores")
    .set({ decision: "send", decided_by: form.actorId, ...TRY_AT_ONCE })
    .set(({ ref }) => ({ decided_score: ref("score") }))
    .where("line_item_id", "in", selectLineItemIds(db, form.course.id))
    .$if(columnId !== "", (query) => query.where("line_item_id", "=", columnId))
    .where("score", "is not", null).where("finding", "is", null).where("decision", "is", null)
    .execute();
  // A teacher's grade that equals the site's score is not listed, but a new maximum affects it too.
  await db.updateTable("sent_scores").set({ decision: "ask again" })
    .where("line_item_id", "=", columnId).where("finding", "=", "changed")
    .where("decision", "is", null).execute();
  return { sentAllScoresAgain: true, ...columnId && await acceptColumn(db, form, "maximum") };
}

async function acceptColumn(db: Database, form: GradebookForm, what: "double" | "maximum") {
  const column = (await listLineItems(db, form.course.id))
    .find(({ id }) => id === form.readField("column"));
  if (column === undefined) throw new HttpError(409, OUTDATED_MESSAGE);
  const update = db.updateTable("line_items").where("course_id", "=", form.course.id);
  if (what === "maximum") {
    await update.set({ earlier_maximum: null }).where("id", "=", column.id).execute();
  } else await update.set({ is_double_accepted: 1 }).where("slug", "=", column.slug).execute();
  return { keptColumn: column.slug };
}

async function resumeCourse(db: Database, { course: { id, hold }, readField }: GradebookForm) {
  if (hold === "reset" && readField("hold") !== hold) throw new HttpError(409, OUTDATED_MESSAGE);
  await touchCourse(db, id, {
    active_at: new Date().toISOString(),
    ...hold !== "upgrade" && { hold: null },
  });
  return { resumedGradebook: true };
}

/** Compares the gradebook, and makes its refused scores due. */
async function compareNow(db: Database, { course }: GradebookForm) {
  await db.updateTable("sent_scores").set({ next_try_at_ms: 0 }).where("refusal", "is not", null)
    .where("line_item_id", "in", selectLineItemIds(db, course.id)).execute();
  await scheduleComparison(db, course.id);
  return { comparedGradebook: true };
}
