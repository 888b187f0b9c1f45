/** The decisions of staff about a gradebook, made with the forms of the Grades page. */
import assert from "node:assert/strict";
import { selectChanges } from "@/server/lti/cell_changes.ts";
import { nameCells } from "@/server/lti/decisions.ts";
import { readForms } from "@/tests/support/read_forms.ts";
import { type Cell, isAmong, listCells, listHistories, type Page, readPage } from "./cells.ts";
import { describeDifference, isRight, listWritableCells } from "./compare_gradebooks.ts";
import { STEP_MS } from "./grade_steps.ts";
import { isSending, type LinkedCourse, pathOf, post, send, type Step, type Term } from "./term.ts";

/** Presses a button, after ticking a box if one is named. Returns false if the page has neither. */
async function press(term: Term, linked: LinkedCourse, deed: string, box?: string) {
  const path = `${pathOf(linked.cohort)}/exports`;
  const pagePath = deed === "restore" ? `${path}/changes?course=${linked.siteId}` : path;
  const form = readForms((await send(term.instructor, pagePath)).text).find(({ html, fields }) =>
    fields.course === linked.siteId && html.includes(`value="${deed}"`) &&
    (!box || new RegExp(`name="${box}"(?![^>]* disabled)`).test(html))
  );
  if (form === undefined) return false;
  term.story.push(`In course ${linked.course.title}, the instructor chooses "${deed}".`);
  term.count(`decision: ${deed}`);
  await post(term.instructor, path, { ...form.fields, deed, ...box && { [box]: "on" } });
  return true;
}

export async function decide(
  term: Term,
  linked: LinkedCourse,
  deed: "keep" | "replace",
  listed: Page["report"]["cells"],
): Promise<void> {
  if (!await press(term, linked, deed, nameCells(listed))) return;
  const isKept = deed === "keep";
  // The page may still show a deleted column, whose successor inherits the decision.
  for (const { subject, slug } of isKept ? listed : []) {
    for (const history of listHistories(linked, `${subject} ${slug}`)) history.isTouched = true;
  }
  for (const cell of listCells(linked, term.students).filter((each) => isAmong(each, listed))) {
    term.story.push(`  That is for ${cell.key}.`);
    const approved = isKept ? undefined : cell.grade;
    Object.assign(cell.history, { isKept, approved, restored: undefined });
  }
}

/** All staff read the page, and with it their notifications. One of them decides something. */
export const review: Step = async (term, choose) => {
  const linked = choose(term.courses.filter(({ cohort }) => !cohort.isArchived));
  const { cells } = choose((await readPage(term, linked)).groups);
  term.story.push(`Staff read the Grades page of ${linked.cohort.name}.`);
  for (const each of term.courses.filter(({ cohort }) => cohort === linked.cohort)) {
    const { waiting } = (await readPage(term, each)).report;
    for (const history of each.histories.values()) {
      history.isSeen = waiting.some(({ subject, slug }) => history.work === `${subject} ${slug}`);
    }
  }
  await term.site.services.db.updateTable("notifications")
    .where("path", "=", `${pathOf(linked.cohort)}/exports`)
    .set({ read_at: new Date().toISOString() }).execute();
  await decide(term, linked, choose(["keep", "replace"]), choose([cells, cells.slice(-1)]));
  if (choose([true, true, false])) await resume(term, linked);
};

async function resume(term: Term, linked: LinkedCourse): Promise<void> {
  if (await press(term, linked, "resume")) linked.wasQuiet = false;
}

/** Puts back the entries that the site has replaced. */
export async function restoreEntries(term: Term, linked: LinkedCourse): Promise<void> {
  for (const cell of isSending(term, linked) ? listCells(linked) : []) {
    if (cell.history.changeId !== undefined && !cell.grade.isByHand) await restore(term, cell);
  }
}

async function restore(term: Term, { key, linked, grade, history }: Cell): Promise<void> {
  const change = await selectChanges(term.site.services.db, linked.siteId)
    .where("cell_changes.id", "=", history.changeId!).executeTakeFirst();
  assert(change, `The record of the entry in ${key} is gone`);
  if (!await press(term, linked, "restore", `change-${change.id}`)) return;
  term.story.push(`  That is for ${key}.`);
  const [score, comment] = [change.old_score ?? undefined, change.old_feedback ?? undefined];
  Object.assign(history, { restored: { score, comment }, approved: grade, isKept: false });
}

/** The instructor sends everything that waits, and then puts the teachers' entries back. */
export async function closeGradebooks(term: Term): Promise<void> {
  for (const linked of term.courses.filter((each) => isSending(term, each))) {
    await resume(term, linked);
    await term.settle(STEP_MS);
    let wrong = await sendEverything(term, linked);
    // The site asks again about an entry that the page did not show, or a score it has forgotten.
    if (wrong?.grade.isByHand || wrong?.history.isUnknown) {
      await term.settle();
      wrong = await sendEverything(term, linked);
    }
    if (wrong) assert.fail(`${describeDifference(wrong)}, at the end`);
    await restoreEntries(term, linked);
    await term.settle(STEP_MS);
  }
}

/** Returns a cell that still lacks its score, if there is one. */
async function sendEverything(term: Term, linked: LinkedCourse): Promise<Cell | undefined> {
  const { groups, report } = await readPage(term, linked);
  for (const { cells } of groups) await decide(term, linked, "replace", cells);
  for (const _ of report.rescaled) await press(term, linked, "send all");
  await term.settle(STEP_MS);
  return listWritableCells(term, linked).find((cell) => !isRight(cell) && !cell.grade.isOverridden);
}
