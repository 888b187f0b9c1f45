/** Steps after which a gradebook no longer holds what the site sent, or must no longer hold it. */
import type { GradebookColumn } from "@/tests/platform/create_platform.ts";
import { toFieldText } from "./calendar.ts";
import { setGradeByHand } from "./grade_steps.ts";
import { findPerson, isAfter, type Slug, SLUGS } from "./model.ts";
import { deleteGrades, findCell } from "./model_cells.ts";
import { describeLink, openLink, saveGradebookSettings } from "./platform_steps.ts";
import { type Choose, type LinkedCourse, pathOf, post, type Step, type Term } from "./term.ts";

function listStudents({ roles }: LinkedCourse) {
  return [...roles.keys()].filter((student) => roles.get(student) === "student");
}

const enrollAgain: Step = async (term, choose) => {
  const linked = chooseLiveCourse(term, choose, "moodle");
  const student = await giveScore(term, choose, linked, choose(SLUGS));
  term.story.push(`${student.nickname} leaves course ${linked.course.title}, and enrolls again.`);
  linked.course.unenroll(student.platformUser!);
  linked.course.enroll(student.platformUser!, "student");
  deleteGrades(linked, student);
  return { points: true };
};

const resetGrades: Step = (term, choose) => {
  const linked = choose(term.platform?.kind === "moodle" ? term.courses : []);
  term.story.push(`The grades of course ${linked.course.title} are reset.`);
  linked.course.resetGrades();
  deleteGrades(linked);
  return Promise.resolve();
};

const changeLink: Step = async (term, choose) => {
  const linked = chooseLiveCourse(term, choose, "moodle");
  const { course } = linked;
  const [from, to] = choose([SLUGS, SLUGS.toReversed()]);
  await giveScore(term, choose, linked, from);
  const link = course.readGradebook().find((each) => each.link && each.resourceId === from)?.link ??
    course.addLink(describeLink(from));
  await term.settle();
  term.story.push(`A link of course ${course.title} is changed from ${from} to ${to}.`);
  course.changeLink(link, describeLink(to));
  return { points: true };
};

const enterGrade: Step = (term, choose) => {
  const linked = chooseLiveCourse(term, choose);
  enterGradeIn(term, choose, linked, choose(linked.course.readGradebook().filter(isOpen)));
  return Promise.resolve();
};

/** A teacher grades in the site's own column, locks it if they can, and adds a link. */
const linkAfterGrading: Step = async (term, choose) => {
  const linked = chooseLiveCourse(term, choose);
  const { course } = linked;
  const listColumns = (slug: Slug) => course.readGradebook().filter((c) => c.resourceId === slug);
  const slug = choose(
    SLUGS.filter((each) =>
      linked.makesColumns && listColumns(each).every((column) => !column.link && isOpen(column))
    ),
  );
  await giveScore(term, choose, linked, slug);
  const [column] = listColumns(slug);
  enterGradeIn(term, choose, linked, column);
  term.story.push(`  The column is locked, and ${slug} gets a link.`);
  if (term.platform!.kind === "moodle") course.lock(column);
  course.publish(course.addLink(describeLink(slug)));
  return { points: true };
};

/** Chooses a course that gets scores now, on a platform of this kind. Default: any. */
function chooseLiveCourse(term: Term, choose: Choose, kind = term.platform?.kind): LinkedCourse {
  const isLive = !term.isPlatformDown && term.platform?.kind === kind;
  return choose(term.courses.filter(({ cohort }) => isLive && !cohort.isArchived));
}

/** Puts a student's score in the gradebook. In most terms, there would be none to lose. */
async function giveScore(term: Term, choose: Choose, linked: LinkedCourse, slug: Slug) {
  const student = choose(listStudents(linked));
  await openLink(term, linked, student, linked.course.listLinks()[0]);
  const person = findPerson(linked.cohort, student.platformAccount!);
  await setGradeByHand(term, linked.cohort, person, { slug, score: 55 });
  await term.settle();
  return student;
}

function isOpen({ isLocked, link }: GradebookColumn): boolean {
  return !isLocked && link?.isPublished !== false;
}

/** Canvas reports neither feedback nor a grade in a cell that the site has never written. */
function enterGradeIn(term: Term, choose: Choose, linked: LinkedCourse, column: GradebookColumn) {
  const isMoodle = term.platform!.kind === "moodle";
  const pointsOf = ({ platformUser }: { platformUser?: { id: string } }) =>
    column.grades[platformUser!.id]?.points;
  const student = choose(listStudents(linked).filter((s) => isMoodle || pointsOf(s) !== undefined));
  const points = pointsOf(student);
  const grade = choose([
    { points: column.maximum / 8 },
    ...points === undefined ? [] : [{ points: undefined }],
    ...points === undefined || !isMoodle ? [] : [{ points, comment: "See me" }],
  ]);
  term.story.push(
    `A teacher enters ${JSON.stringify(grade)} for ${student.nickname} in column ${column.id}.`,
  );
  linked.course.gradeByHand(column, student.platformUser!, grade);
  const cell = findCell(linked, column, student);
  const isKnown = cell.sent?.score !== undefined;
  // An empty cell is a difference only to a score that the site knows it has sent.
  if (grade.points === undefined && !isKnown && !(isMoodle && column.link)) {
    cell.foreign = undefined;
  } else cell.foreign = { points: grade.points, mustBeListed: isKnown };
  cell.seen = { points: grade.points };
}

/** With zeros on, an exercise that is due leaves the class for an hour. */
const dropForAnHour: Step = async (term, choose) => {
  const linked = chooseLiveCourse(term, choose);
  const { cohort } = linked;
  const slug = choose(SLUGS.filter((each) => isAfter(Date.now(), cohort.times[each].dueMs)));
  await openLink(term, linked, choose(listStudents(linked)), linked.course.listLinks()[0]);
  term.story.push(`Course ${linked.course.title} gets zeros, and ${slug} is dropped for an hour.`);
  linked.sendsZeros = true;
  await saveGradebookSettings(term, linked);
  await term.settle();
  const { opensMs, dueMs } = cohort.times[slug];
  const [opens, due] = [toFieldText(opensMs), toFieldText(dueMs)];
  const path = `${pathOf(cohort)}/exercises`;
  const courses = term.courses.filter((each) => each.cohort === cohort);
  await post(term.instructor, path, { [`shown-${slug}`]: `${opens}/${due}`, lower: "yes" });
  for (const each of courses) each.droppedSlug = slug;
  await term.settle();
  await post(term.instructor, path, { slug, opens, due, lower: "yes" });
  for (const each of courses) each.droppedSlug = undefined;
};

export const GRADEBOOK_STEPS = {
  enrollAgain,
  resetGrades,
  changeLink,
  enterGrade,
  linkAfterGrading,
  dropForAnHour,
} as const;
