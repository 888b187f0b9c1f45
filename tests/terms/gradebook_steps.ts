/** Steps after which a gradebook no longer holds what the site sent, or must no longer hold it. */
import type { GradebookColumn } from "@/tests/platform/create_platform.ts";
import { toFieldText } from "./calendar.ts";
import { isAfter, type Slug, SLUGS } from "./model.ts";
import { deleteGrades, findCell } from "./model_cells.ts";
import { describeLink, saveGradebookSettings } from "./platform_steps.ts";
import { type Choose, type LinkedCourse, pathOf, post, type Step, type Term } from "./term.ts";

function listMoodleCourses({ platform, courses }: Term): LinkedCourse[] {
  return platform?.kind === "moodle" ? courses : [];
}

function listStudents({ roles }: LinkedCourse) {
  return [...roles.keys()].filter((student) => roles.get(student) === "student");
}

const enrollAgain: Step = (term, choose) => {
  const linked = choose(listMoodleCourses(term));
  const student = choose(listStudents(linked));
  term.story.push(`${student.nickname} leaves course ${linked.course.title}, and enrolls again.`);
  linked.course.unenroll(student.platformUser!);
  linked.course.enroll(student.platformUser!, "student");
  deleteGrades(linked, student);
  return Promise.resolve();
};

const resetGrades: Step = (term, choose) => {
  const linked = choose(listMoodleCourses(term));
  term.story.push(`The grades of course ${linked.course.title} are reset.`);
  linked.course.resetGrades();
  deleteGrades(linked);
  return Promise.resolve();
};

/** The site reads no list of an archived class, so it cannot tell a changed link from an edited address. */
const changeLink: Step = (term, choose) => {
  const { course } = choose(listMoodleCourses(term).filter(({ cohort }) => !cohort.isArchived));
  const { id, link, resourceId } = choose(course.readGradebook().filter(({ link }) => link));
  const slug = SLUGS.find((each) => each !== resourceId)!;
  term.story.push(`The link of column ${id} is changed to ${slug}.`);
  course.changeLink(link!, describeLink(slug));
  return Promise.resolve();
};

const enterGrade: Step = (term, choose) => {
  const linked = chooseLiveCourse(term, choose);
  enterGradeIn(term, choose, linked, choose(linked.course.readGradebook().filter(isOpen)));
  return Promise.resolve();
};

/** A teacher grades in the site's own column, locks it if they can, and adds a link. */
const linkAfterGrading: Step = (term, choose) => {
  const linked = chooseLiveCourse(term, choose);
  const { course } = linked;
  const column = choose(course.readGradebook().filter((each) => !each.link && isOpen(each)));
  enterGradeIn(term, choose, linked, column);
  term.story.push(`  The column is locked, and ${column.resourceId} gets a link.`);
  if (term.platform!.kind === "moodle") course.lock(column);
  course.publish(course.addLink(describeLink(column.resourceId as Slug)));
  return Promise.resolve();
};

function chooseLiveCourse(term: Term, choose: Choose): LinkedCourse {
  return choose(term.courses.filter(({ cohort }) => !term.isPlatformDown && !cohort.isArchived));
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
