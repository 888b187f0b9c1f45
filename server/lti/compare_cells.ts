/**
 * Compares the cells of a gradebook with the scores that it has accepted, and stores the findings.
 * It writes nothing to the platform.
 */
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Finding, SentScoreTable } from "@/server/db/platform_tables.ts";
import type { Database } from "@/server/db/schema.ts";
import { type Course, selectCoursePeople, touchCourse } from "./courses.ts";
import type { LineItem } from "./line_items.ts";
import type { PlatformConnection } from "./read_pages.ts";
import { holdsOnly, readResults, type Result, toScore } from "./results.ts";

type Connection = PlatformConnection & { readonly db: Database };

export interface Comparison {
  /** Findings of the compared cells, by learner. Null: the cell holds what the site sent. */
  readonly findings: ReadonlyMap<string, Finding | null>;
  /** True if the results are complete, and the site sent everything in them. */
  readonly holdsOnlySentScores: boolean;
  /** True if the column has more results than the site reads. */
  readonly isCut: boolean;
}

type KnownCell = Awaited<ReturnType<typeof listKnownCells>>[number];
type CellFinding = Pick<SentScoreTable, "finding" | "found_score">;

/**
 * Compares a column, or one person's cell in it.
 *
 * @throws PlatformError if the results cannot be read.
 */
export async function compareCells(
  connection: Connection,
  course: Course,
  { column, subject }: {
    readonly column: Pick<LineItem, "id" | "url">;
    readonly subject?: string;
  },
): Promise<Comparison> {
  const { db } = connection;
  // Read the site's side first. A score that is sent meanwhile changes its row's timestamp.
  const cells = await listKnownCells(db, course, { lineItemId: column.id, subject });
  const query = { url: column.url, product: course.product, subject };
  const { results, isCut } = await readResults(connection, query);
  // A cell in doubt may hold anything that the site has tried, and is written again anyway.
  const found = cells
    .filter((cell) => cell.is_in_doubt !== 1 && (!isCut || results.has(cell.subject)))
    .map((cell) => ({ cell, next: judgeCell(cell, results.get(cell.subject)) }));
  const changed = found.filter(({ cell, next }) =>
    next.finding !== cell.finding || next.found_score !== cell.found_score
  );
  if (changed.length > 0) {
    await inTransaction(db, async (transaction) => {
      const item = await transaction.selectFrom("line_items").where("id", "=", column.id)
        .select(["id", "slug"]).executeTakeFirst();
      if (item === undefined) return;
      for (const { cell, next } of changed) {
        await storeFinding(transaction, { ...cell, item, cohortId: course.cohort_id }, next);
      }
      await touchCourse(transaction, course.id);
    });
  }
  const cellsBySubject = new Map(cells.map((cell) => [cell.subject, cell]));
  return {
    findings: new Map(found.map(({ cell, next }) => [cell.learnerId, next.finding])),
    holdsOnlySentScores: !isCut &&
      results.entries().every(([subject, result]) => wasSent(cellsBySubject.get(subject), result)),
    isCut,
  };
}

function listKnownCells(
  db: Database,
  course: Course,
  { lineItemId, subject }: { readonly lineItemId: string; readonly subject: string | undefined },
) {
  return selectCoursePeople(db, course)
    .leftJoin("sent_scores", (join) =>
      join.on("sent_scores.line_item_id", "=", lineItemId)
        .onRef("sent_scores.learner_id", "=", "course_people.learner_id"))
    .$if(subject !== undefined, (query) => query.where("identities.subject", "=", subject!))
    .select(["score", "tried_score", "is_in_doubt", "timestamp_ms", "finding", "found_score"])
    .execute();
}

/**
 * Moodle drops a result when it deletes the grade, as it does on unenrollment and in a reset. A
 * cell that a person has emptied stays in the list.
 */
function judgeCell(cell: KnownCell, result: Result | undefined): CellFinding {
  if (result === undefined) {
    return { finding: cell.score === null ? null : "missing", found_score: null };
  }
  if (holdsOnly(result, cell.score)) return { finding: null, found_score: null };
  const found_score = toScore(result);
  const isKept = cell.finding === "kept" && cell.found_score === found_score;
  return { finding: isKept ? "kept" : "changed", found_score };
}

/** An empty cell does not count as sent: Moodle leaves out the feedback of a cell without a grade. */
function wasSent(cell: KnownCell | undefined, result: Result): boolean {
  if (cell === undefined || result.points === null) return false;
  return holdsOnly(result, cell.score) ||
    (cell.is_in_doubt === 1 && holdsOnly(result, cell.tried_score));
}

/** Stores a finding, unless a score was sent to the cell since the site read it. */
async function storeFinding(
  db: Database,
  cell: KnownCell & { readonly item: Pick<LineItem, "id" | "slug">; readonly cohortId: string },
  finding: CellFinding,
): Promise<void> {
  await db.insertInto("sent_scores")
    .values({
      ...{ line_item_id: cell.item.id, learner_id: cell.learnerId },
      ...{ cohort_id: cell.cohortId, slug: cell.item.slug, ...finding },
      ...{ is_in_doubt: 0, timestamp_ms: 0, failures: 0, next_try_at_ms: 0 },
    })
    .onConflict((conflict) =>
      conflict.columns(["line_item_id", "learner_id"]).doUpdateSet(finding)
        .where("sent_scores.timestamp_ms", "=", cell.timestamp_ms ?? -1)
        .where("sent_scores.is_in_doubt", "=", 0)
    )
    .execute();
}
