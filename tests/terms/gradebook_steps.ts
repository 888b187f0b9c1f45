/** Steps after which a gradebook no longer holds what the site sent, or must no longer hold it. */
import assert from "node:assert/strict";
import { addDays, timeOn } from "./calendar.ts";
import { type Cell, isAmong, listCells, listStudents, readPage, touch } from "./cells.ts";
import { readmitAccount } from "./claim_steps.ts";
import { isUntouched, listWritableCells } from "./compare_gradebooks.ts";
import { decide, restoreEntries } from "./decision_steps.ts";
import { setGradeByHand, STEP_MS, submitAs, takeExtension } from "./grade_steps.ts";
import { excusesOf, findPerson, isAfter, type Slug, SLUGS } from "./model.ts";
import {
  describeLink,
  openLink,
  planFailures,
  saveGradebookSettings,
  setPermissions,
} from "./platform_steps.ts";
import { giveExcuse } from "./schedule_steps.ts";
import {
  type Choose,
  fillTimesForm,
  isSending,
  type LinkedCourse,
  postAndDecide,
  type Step,
  type Student,
  type Term,
} from "./term.ts";

/** Chooses a cell of a member, and adds a link if there is none. Default kind of platform: any. */
async function chooseCell(term: Term, choose: Choose, kind = term.platform?.kind): Promise<Cell> {
  const isLive = !term.isPlatformDown && term.platform?.kind === kind;
  const linked = choose(term.courses.filter(({ cohort }) => isLive && !cohort.isArchived));
  const { course } = linked;
  const [student, slug] = [choose(listStudents(linked)), choose(SLUGS)];
  const listOwn = () => listWritableCells(term, linked).filter((each) => each.student === student);
  if (listOwn().length === 0) await giveScore(term, linked, choose(listStudents(linked)), slug);
  if (listOwn().length === 0) {
    term.story.push(`Course ${course.title} gets a link to ${slug}.`);
    course.publish(course.addLink(describeLink(slug)));
    await term.settle();
  }
  await visit(term, linked, student);
  return choose(listOwn());
}

/** Makes sure that a student is a member, and signed in from the platform. */
async function visit(term: Term, linked: LinkedCourse, student: Student): Promise<void> {
  if (student.account?.kind === "platform" && linked.cohort.members.has(student.account)) return;
  if (student.platformAccount?.removals?.has(linked.cohort)) {
    await readmitAccount(term, linked.cohort, student.platformAccount);
  }
  await openLink(term, linked, student, linked.course.listLinks()[0]);
  await term.settle();
}

/** Gives a student a new score. In most terms, there would be none to lose. */
async function giveScore(term: Term, linked: LinkedCourse, student: Student, slug: Slug) {
  await visit(term, linked, student);
  const person = findPerson(linked.cohort, student.platformAccount!);
  await setGradeByHand(term, linked.cohort, person, { slug, score: 41 + term.story.length % 19 });
  await term.settle(STEP_MS);
}

/** Returns a step that changes something on the platform after a cell has got a score. */
function afterScore(
  change: (term: Term, choose: Choose, cell: Cell) => void | Promise<void>,
  kind?: "moodle",
): Step {
  return async (term, choose) => {
    const cell = await chooseCell(term, choose, kind);
    await giveScore(term, cell.linked, cell.student, cell.slug);
    await change(term, choose, cell);
    return { points: true, time: true };
  };
}

/** A teacher enters something, and a score follows. The site may have had no time to compare. */
const enterGrade: Step = async (term, choose) => {
  const cell = await chooseCell(term, choose);
  const { key, linked, column, student, slug } = cell;
  if (choose([false, false, false, true])) {
    await planFailures(term, choose, "/scores");
    await giveScore(term, linked, student, slug);
  }
  const { grade, wanted } = listCells(linked).find((each) => each.key === key)!;
  const [points, comment] = [grade.points, `Note ${term.story.length}`];
  const other = column.maximum * (term.story.length % 30 + 1.5) / 100;
  const entry = choose(
    [{ points: other }, { points: other, comment }, { points, comment }, {}, "excuse"] as const,
  );
  enter(term, cell, entry);
  const deed = choose([undefined, undefined, "keep", "replace"] as const);
  if (deed !== undefined) {
    await term.settle();
    const { waiting } = (await readPage(term, linked)).report;
    await decide(term, linked, deed, waiting.filter((each) => isAmong(cell, [each])));
  }
  if (deed === "replace" && choose([true, false])) {
    await term.settle(STEP_MS);
    await restoreEntries(term, linked);
  }
  if (choose([false, true])) {
    await planFailures(term, choose, choose(["/", "/results", "/results", "/scores"]));
  }
  if (deed === "replace") return { points: true };
  if (wanted?.score === undefined && choose([true, true, false])) {
    await askForZeros(term, cell);
  } else if (choose([true, false])) await submitAs(term, choose, student, slug);
  else await giveScore(term, linked, student, slug);
  return { points: true, time: true };
};

/** A teacher excuses or grades missing work just before it falls due. The next read may fail. */
const gradeMissingWork: Step = async (term, choose) => {
  const { linked } = await chooseCell(term, choose);
  for (const student of listStudents(linked)) await visit(term, linked, student);
  const cells = listWritableCells(term, linked).filter(({ wanted }) => wanted?.score === undefined);
  if (cells.length === 0) return { points: true };
  const cell = choose(cells);
  enter(term, cell, choose(["excuse", { points: cell.column.maximum * 0.8 }] as const));
  await planFailures(term, choose, "/results");
  await askForZeros(term, cell);
  return { points: true, time: true };
};

function enter(term: Term, cell: Cell, entry: Cell["grade"] | "excuse"): void {
  const { key, linked: { course }, column, student } = cell;
  term.story.push(`A teacher enters ${JSON.stringify(entry)} in ${key}.`);
  if (entry === "excuse") course.excuse(column, student.platformUser!);
  else course.gradeByHand(column, student.platformUser!, entry);
  touch([cell]);
  term.isBehind = true;
  // Moodle would refuse a score in the second of the entry.
  term.clock.nowMs += STEP_MS;
}

async function askForZeros(term: Term, { linked, slug }: Cell): Promise<void> {
  term.story.push(`Course ${linked.course.title} gets zeros, and ${slug} is due.`);
  const times = linked.cohort.times[slug];
  if (!isAfter(Date.now(), times.dueMs)) times.dueMs = timeOn(0, "08:30");
  const { path, fields } = await fillTimesForm(term, linked.cohort, slug);
  await postAndDecide(term, path, fields, true);
  linked.sendsZeros = true;
  await saveGradebookSettings(term, linked);
}

const enrollAgain = afterScore((term, _choose, { linked, student }) => {
  term.story.push(`${student.nickname} leaves course ${linked.course.title}, and enrolls again.`);
  linked.course.unenroll(student.platformUser!);
  linked.course.enroll(student.platformUser!, "student");
  touch(listCells(linked, [student]));
}, "moodle");

/** The grades are deleted, and all students but a repeater leave. */
const resetCourse = afterScore(async (term, _choose, { linked, student, slug }) => {
  const others = listStudents(linked).filter((each) => each !== student);
  for (const other of others) await giveScore(term, linked, other, slug);
  const lost = listCells(linked, [student]).filter(({ grade }) => grade.points !== undefined);
  const canNotice = term.mayRead && isSending(term, linked);
  term.story.push(`Course ${linked.course.title} is reset. Only ${student.nickname} repeats it.`);
  touch(listCells(linked, term.students));
  linked.course.resetGrades();
  term.isBehind = true;
  for (const other of others) {
    linked.course.unenroll(other.platformUser!);
    linked.roles.delete(other);
  }
  await assertNoScore(term, canNotice ? lost : [], () => giveScore(term, linked, student, slug));
}, "moodle");

const stayQuiet = afterScore(async (term, _choose, { linked, student, slug, history }) => {
  const dueTimes = Object.values(linked.cohort.times)
    .flatMap(({ dueMs, sections }) => [dueMs, ...Object.values(sections)]);
  // A due time keeps a course running for 30 of the 40 days.
  const hasEnded = dueTimes.every((ms) => (ms ?? 0) < addDays(Date.now(), 9));
  const cells = hasEnded && history.sent && isSending(term, linked) ? listCells(linked) : [];
  term.story.push("Nothing happens for 40 days.");
  for (const each of term.courses) each.wasQuiet = true;
  term.clock.nowMs = addDays(Date.now(), 40);
  await assertNoScore(term, cells, async () => {
    await term.settle();
    await giveScore(term, linked, student, slug);
  });
});

/** The teacher may repeat an excuse in the gradebook, where it must outlast the site's. */
const excuseAfterScore = afterScore(async (term, choose, cell) => {
  const { linked, linked: { cohort }, student, slug } = cell;
  const person = findPerson(cohort, student.platformAccount!);
  if (choose([false, false, true])) enter(term, cell, { points: 1 });
  await giveExcuse(term, cohort, [person], slug);
  await term.settle();
  if (!isSending(term, linked) || choose([true, false])) return await askForZeros(term, cell);
  enter(term, cell, "excuse");
  const [extension] = excusesOf(cohort, person, slug);
  await assertNoScore(term, [cell], () => takeExtension(term, { cohort, person, extension }, true));
});

async function assertNoScore(term: Term, cells: readonly Cell[], act: () => Promise<unknown>) {
  const before = cells.map(({ history }) => history.sent);
  await act();
  await term.settle();
  const written = cells.find(({ history }, index) => history.sent !== before[index]);
  assert(!written, `After this surprise, the site has written ${written?.key} unasked`);
}

function listColumn({ students }: Term, { linked, column }: Cell): Cell[] {
  return listCells(linked, students).filter((each) => each.column.id === column.id);
}

/** Changes a link to the other exercise, or deletes a column and adds a link in its place. */
const replaceLink = afterScore((term, choose, cell) => {
  const { linked, linked: { course }, column, slug, student, history } = cell;
  if (column.link && term.platform!.kind === "moodle" && choose([true, true, false])) {
    term.story.push(`The link of column ${column.id} is changed to the other exercise.`);
    // The column keeps the questions that it inherited from others of its old exercise.
    for (const each of listColumn(term, cell)) each.history.isTouched ||= !isUntouched(each);
    course.changeLink(column.link, describeLink(SLUGS.find((each) => each !== slug)!));
    return;
  }
  term.story.push(`Column ${column.id} is deleted, and ${slug} gets a new link.`);
  course.deleteColumn(column);
  course.publish(course.addLink(describeLink(slug)));
  const heirs = listCells(linked, [student]).filter((each) => each.slug === slug);
  if (heirs.length === 1) heirs[0].history.isKept = history.isKept;
});

const editColumn = afterScore((term, choose, cell) => {
  const { linked, column } = cell;
  const settings = choose([
    { maximum: column.maximum === 20 ? 25 : 20 },
    { scale: 2 },
    term.platform!.kind === "moodle" ? { multiplicator: 0.5 } : { maximum: 50 },
  ]);
  term.story.push(`Column ${column.id} gets ${JSON.stringify(settings)}.`);
  linked.course.editColumn(column, settings);
  linked.editedColumnIds.add(column.id);
  touch(listColumn(term, cell));
});

const changePlatform = afterScore(async (term, choose, { student }) => {
  const platform = term.platform!;
  const topic = term.mayRead ? choose(["reading", "results", "own"]) : "reading";
  if (topic === "reading") setPermissions(term, { mayRead: !term.mayRead });
  else if (topic === "results") {
    term.story.push("The platform now omits empty results.");
    term.omitsEmptyResults = true;
    platform.omitEmptyResults(true);
  } else if (platform.kind === "canvas") {
    term.story.push(`Canvas merges ${student.nickname} with another user.`);
    platform.mergeUser(student.platformUser!);
  } else setPermissions(term, { isSyncOnly: !term.isSyncOnly });
  await term.settle();
  await enterGrade(term, choose);
});

/** With zeros on, an exercise that is due leaves the class for an hour. */
const dropForAnHour: Step = async (term, choose) => {
  const cell = await chooseCell(term, choose);
  const { linked: { cohort }, slug } = cell;
  await askForZeros(term, cell);
  await term.settle();
  term.story.push(`In ${cohort.name}, ${slug} is dropped for an hour.`);
  const { path, fields } = await fillTimesForm(term, cohort, slug);
  const courses = term.courses.filter((each) => each.cohort === cohort);
  await postAndDecide(term, path, { ...fields, [`use-${slug}`]: "" }, true);
  cohort.times[slug].sections = {};
  for (const each of courses) each.droppedSlug = slug;
  await term.settle();
  const ticked = await fillTimesForm(term, cohort, slug);
  await postAndDecide(term, path, ticked.fields, true);
  for (const each of courses) each.droppedSlug = undefined;
  return { points: true, time: true };
};

export const GRADEBOOK_STEPS = {
  enrollAgain,
  resetCourse,
  stayQuiet,
  replaceLink,
  editColumn,
  changePlatform,
  enterGrade,
  gradeMissingWork,
  dropForAnHour,
  excuseAfterScore,
} as const;
