/** Groups the cells that staff decide about by their cause, so that the page explains each once. */
import { roundScore } from "@/server/classes/grades/round_score.ts";
import { isAmong } from "@/server/db/is_among.ts";
import type { ChangeReason } from "@/server/db/platform_tables.ts";
import type { Database } from "@/server/db/schema.ts";
import { type CohortCourse, QUIET_DAYS } from "./courses.ts";
import type { GradebookReport } from "./gradebook_report.ts";
import type { LineItem } from "./line_items.ts";
import type { Hold, PlannedCell } from "./plan_cells.ts";
import { toPlainText } from "./platform_client.ts";
import { describeFailedScores, PROBLEM_TEXTS } from "./refusals.ts";

type GroupCause = Hold | "whole column" | "changed" | "edited" | "missing" | "new score" | "kept";

export interface CellGroup {
  readonly cause: GroupCause | "failed" | "archived";
  readonly title: string;
  readonly explanation: string;
  /** The platform's answer, if it has refused the cells. */
  readonly error?: string;
  readonly cells: readonly PlannedCell[];
}

/** Title and explanation of each group, in the order of the page. */
const GROUP_TEXTS: Readonly<Record<GroupCause, readonly [string, string]>> = {
  "reset": [
    "Has a new term begun?",
    "Most of the course’s grades vanished at once, as they do when a course is reset. Truthlab " +
    "has stopped sending. For a new term, create a new class, and choose it for the course in " +
    "this class’s settings.",
  ],
  "quiet": [
    "Has this course ended?",
    `It went without a score for over ${QUIET_DAYS} days, so Truthlab has stopped sending. ` +
    "Sending all waiting scores resumes it. If the course has ended, archive this class. For a " +
    "new term, create a new class, and choose it for the course in this class’s settings.",
  ],
  "upgrade": [
    "Changes without new work",
    "Truthlab was upgraded, so it asks about such changes until you have decided all of these.",
  ],
  "other class": [
    "Is this work for another class?",
    "These students have since joined another class with the same exercise, perhaps to repeat " +
    "the course.",
  ],
  "earlier class": [
    "Grades from the course’s earlier class",
    "The course opens another class now, which would change or remove these grades.",
  ],
  "old score": [
    "Older scores for empty cells",
    "These scores are older than their column, or come from work that is over " +
    `${QUIET_DAYS} days old. If you hid or excluded a grade in another column, do so here too. ` +
    "If the course was reset for a new term, give it a new class instead.",
  ],
  "hidden entries": [
    "Zeros need your confirmation",
    "Truthlab cannot see everything that teachers enter in this gradebook. Sending or removing a " +
    "zero can overwrite “Excused”, or a grade that the platform does not report. Check these " +
    "students there first.",
  ],
  "unread excuse": [
    "Scores of excused students",
    "Truthlab would empty these cells, but cannot read them. Check first whether a teacher has " +
    "entered something there.",
  ],
  "ended excuse": [
    "Students who are no longer excused",
    "If you excused or excluded them in the gradebook too, undo that before you send their scores.",
  ],
  "whole column": [
    "Most of a column is different",
    "A new maximum, a scale or a multiplier can cause this, and the numbers here may then " +
    "differ from those in the gradebook. Keep the grades that a teacher entered, and send the others.",
  ],
  "changed": [
    "Grades that are different in the gradebook",
    "Sending replaces the grade there, and can erase its feedback. To make a grade count in " +
    "Truthlab too, open the student and set it by hand.",
  ],
  "edited": [
    "Empty cells that somebody has edited",
    "They may hold feedback that Truthlab cannot see, and a score can erase it. Check them first.",
  ],
  "missing": [
    "Grades that are missing from the gradebook",
    "Perhaps the student was unenrolled, somebody removed the grade, or the exercise got a new " +
    "column. You can put a teacher’s grade back from the list of changes.",
  ],
  "new score": [
    "New since you decided",
    "You kept or put back these grades, and their scores in Truthlab have changed since.",
  ],
  "kept": [
    "Grades that you have kept",
    "Truthlab leaves these cells alone, even after new work, until you send its score.",
  ],
};

export const REASON_TEXTS: Readonly<Record<ChangeReason, string>> = {
  "submission": "Submitted work",
  "manual grade": "Grade set by hand in Truthlab",
  "recalculated": "Recalculated without new work",
  "sent again": "Same score as before",
  "no score": "No score in Truthlab",
  "excused": "Excused in Truthlab",
  "excuse removed": "No longer excused in Truthlab",
  "zero": "Zero for missing work",
  "zero withdrawn": "The zero no longer applies",
  "changed link": "The link opens another exercise now",
  "restored": "Putting an earlier value back",
  "lost": "Went missing, or is not in the exercise’s new column",
};

export async function groupCells(
  db: Database,
  course: CohortCourse,
  report: GradebookReport,
): Promise<CellGroup[]> {
  if (course.archivedAt !== null) {
    const cells = report.cells.filter(({ plan }) => plan !== "nothing" && plan !== "kept");
    const title = describeFailedScores(cells.length);
    const explanation = "To send or keep any of them, first restore the class in its settings.";
    return cells.length === 0 ? [] : [{ cause: "archived", title, explanation, cells }];
  }
  const columnIds = await findDifferentColumns(db, report.waiting);
  const groups = Map.groupBy(report.cells, (cell) => {
    const { plan, sent } = cell;
    if (plan !== "differs") return plan;
    if (isBareNumber(cell) && columnIds.has(sent.line_item_id)) return "whole column";
    if (sent.finding === "missing") return "missing";
    return (sent.score ?? sent.found_score ?? sent.found_feedback) === null ? "edited" : "changed";
  });
  const failed = [...Map.groupBy(report.failed, ({ problem }) => problem)]
    .map(([problem, cells]): CellGroup => ({
      ...{ cause: "failed", title: describeFailedScores(cells.length), cells },
      explanation: `${PROBLEM_TEXTS[problem].what}. ${PROBLEM_TEXTS[problem].advice}`,
      error: cells[0].error,
    }));
  const others = (Object.keys(GROUP_TEXTS) as GroupCause[]).map((cause) => {
    const [title, explanation] = GROUP_TEXTS[cause];
    return { cause, title, explanation, cells: groups.get(cause) ?? [] };
  });
  return [...failed, ...others].filter(({ cause, cells }) =>
    cells.length > 0 || cause === report.stop
  );
}

/** Returns whether a score has turned into another number, with no sign of a person. */
function isBareNumber({ sent }: PlannedCell): boolean {
  return sent.finding === "changed" && sent.found_feedback === null && sent.score !== null &&
    sent.found_score !== null;
}

/** Finds the columns in which most scores differ. Scaling leaves a zero as it is. */
async function findDifferentColumns(db: Database, waiting: readonly PlannedCell[]) {
  const cells = Map.groupBy(waiting.filter(isBareNumber), ({ sent }) => sent.line_item_id);
  const rows = await db.selectFrom("sent_scores").where("score", ">", 0)
    .where(isAmong(db, "line_item_id", [...cells.keys()])).groupBy("line_item_id")
    .select(({ fn }) => ["line_item_id as id", fn.countAll().as("count")]).execute();
  const different = rows.filter(({ id, count }) =>
    cells.get(id)!.length > Math.max(1, Number(count) / 2)
  );
  return new Set(different.map(({ id }) => id));
}

/** Names a column so that staff can tell it from its exercise's other ones. */
export function nameColumn(column: Pick<LineItem, "label" | "has_link">, title: string): string {
  return `“${column.label ?? title}”${column.has_link === 1 ? "" : " (no link)"}`;
}

/** Formats a cell's value for staff, such as `87.5, “See me”`. */
export function formatValue(score: number | null, feedback: string | null = null): string {
  const number = score === null ? "empty" : String(roundScore(score, 2));
  return feedback === null ? number : `${number}, “${toPlainText(feedback)}”`;
}
