/** The rules for what the site may do to a gradebook, checked from the platform's side. */
import assert from "node:assert/strict";
import { selectChanges } from "@/server/lti/cell_changes.ts";
import { selectLineItemIds } from "@/server/lti/line_items.ts";
import type { Overwrite } from "@/tests/platform/create_platform.ts";
import { type Cell, isScore, listCells } from "./cells.ts";
import type { LinkedCourse, Term } from "./term.ts";

/** Runs a round of the sender, and checks its requests. */
export async function watchWrites(term: Term, runRound: () => Promise<void>): Promise<void> {
  const { requests = [], overwrites = [], mistakes = [] } = term.platform ?? {};
  const [requestCount, overwriteCount] = [requests.length, overwrites.length];
  await runRound();
  for (const linked of term.courses) await followFirstLink(term, linked);
  assert.deepEqual(mistakes, []);
  assert(requests.every(({ method }) => method !== "DELETE"), "The site has deleted a column");
  const cells = term.courses.flatMap((linked) => listCells(linked, term.students));
  const cellsOf = (id: string) => cells.filter(({ student }) => student.platformUser!.id === id);
  for (const overwrite of overwrites.slice(overwriteCount)) {
    const cell = cellsOf(overwrite.personId).find(({ column }) => column.id === overwrite.columnId);
    // An omitted result shows an emptied cell only to a site that knows of the score before.
    const isOmitted = term.omitsEmptyResults && overwrite.before.points === undefined;
    const isHidden = overwrite.wasVisible && isOmitted && cell!.history.isUnknown;
    if (isHidden) term.count("limit: an emptied cell looks as if it was never written");
    const wasVisible = overwrite.wasVisible && !isHidden && !cell!.history.hasOutlastedApproval;
    checkOverwrite(term, cell!, { ...overwrite, wasVisible });
    if (wasVisible && term.mayRead) await checkRecord(term, cell!, overwrite);
  }
  for (const { url, body, status, outage } of requests.slice(requestCount)) {
    if (!url.includes("/scores") || status !== 200) continue;
    const { userId, scoreGiven } = JSON.parse(body);
    const cell = cellsOf(userId).find(({ column }) => column.url === url.replace("/scores", ""));
    checkScore(cell!, scoreGiven, outage === "lost answers");
  }
}

/** The first link to an exercise that the site hears of turns off adding columns. */
async function followFirstLink({ site }: Term, linked: LinkedCourse): Promise<void> {
  const links = await selectLineItemIds(site.services.db, linked.siteId).where("has_link", "=", 1)
    .execute();
  if (links.length > 0 && !linked.hadLink) {
    Object.assign(linked, { hadLink: true, makesColumns: false });
  }
}

/** Only a decision of staff replaces a person's entry, unless the platform hides that entry. */
function checkOverwrite(term: Term, { key, wanted, history }: Cell, overwrite: Overwrite): void {
  const { before, after, wasVisible } = overwrite;
  const { approved } = history;
  const isApproved = approved !== undefined && approved.points === before.points &&
    [approved.comment, after.comment].includes(before.comment);
  if (isApproved) return term.count("overwrite: approved");
  const what = `${JSON.stringify(before)} in ${key}`;
  const { kind } = term.platform!;
  assert(!wasVisible || !term.mayRead, `The site has overwritten ${what} unasked`);
  const needsConfirmation = wanted?.isExcused
    ? !term.mayRead
    : wanted?.isAutomatic && (kind === "canvas" || !term.mayRead);
  assert(!needsConfirmation || approved, `An unconfirmed zero or excuse has overwritten ${what}`);
  const isErased = before.comment !== after.comment;
  const part = before.isExcused !== after.isExcused ? "excuse" : isErased ? "feedback" : "grade";
  const entry = term.mayRead ? `hidden ${part} in ${kind}` : "unreadable entry";
  term.count(`overwrite: ${entry}, by a ${wanted?.isAutomatic ? "zero" : "score"}`);
}

async function checkRecord(term: Term, cell: Cell, { before, after }: Overwrite): Promise<void> {
  const { key, linked, column, student, history } = cell;
  const change = await selectChanges(term.site.services.db, linked.siteId)
    .where("line_items.url", "=", column.url)
    .where("cell_changes.learner_id", "=", student.platformAccount!.siteId)
    .where("cell_changes.created_at", "=", new Date().toISOString()).executeTakeFirst();
  assert(change, `The site has no record of replacing the entry in ${key}`);
  // Platforms report other points after a column is edited, and no feedback without points.
  const hasPoints = linked.editedColumnIds.has(column.id) ||
    isScore(column, before.points, change.old_score ?? undefined);
  const hasFeedback = before.points === undefined ||
    [after.comment, change.old_feedback].includes(before.comment);
  assert(hasPoints && hasFeedback, `The record of ${key} lacks ${JSON.stringify(before)}`);
  history.changeId = change.id;
}

function checkScore(cell: Cell, score: number | undefined, isAnswerLost: boolean): void {
  const { key, column, wanted, history } = cell;
  assert(!history.isKept, `The site has sent ${score} to ${key}, which staff have kept`);
  const hasPoints = score !== undefined;
  assert(
    !hasPoints || !wanted?.isExcused || history.restored,
    `${key} is excused, but got ${score}`,
  );
  assert(score !== 0 || !wanted?.isPending || history.restored, `${key} got an interim 0`);
  if (hasPoints && !isAnswerLost) history.wasExcused = false;
  const isWithdrawal = score === undefined && (isVoid(cell) || history.sent?.score === undefined);
  const mayChange = wanted || isWithdrawal || history.approved || score === history.sent?.score;
  assert(mayChange, `The grade in ${key} has changed, although it is no longer part of the class`);
  const isAutomatic = wanted?.isAutomatic && !history.restored;
  history.isUnknown = isAnswerLost && (history.isUnknown || history.sent?.score === undefined);
  history.sent = { score, slug: column.resourceId, isAutomatic };
  // A scale can show the score as the same item, and an empty score ends no excuse in Canvas.
  if (history.approved) history.hasOutlastedApproval = cell.grade.isByHand;
  history.approved = undefined;
}

/** Returns whether a cell's last score must go if its person or exercise leaves the class. */
export function isVoid({ column, history: { sent } }: Cell): boolean {
  return sent?.score !== undefined && (sent.isAutomatic || sent.slug !== column.resourceId);
}
