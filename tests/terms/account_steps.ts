/** Steps with passwords, and those that follow a deletion or lead to connected accounts. */
import assert from "node:assert/strict";
import { listRosterGrades } from "@/server/classes/grades/roster_grades.ts";
import { archiveOnceGraded } from "./archive_step.ts";
import { enterJoinCode } from "./claim_steps.ts";
import { submitAs } from "./grade_steps.ts";
import { type Account, SLUGS } from "./model.ts";
import { areTwoPeople, connectAccounts } from "./model_roster.ts";
import { deleteData, isStaff, signOut } from "./people_steps.ts";
import { openLink } from "./platform_steps.ts";
import {
  type Choose,
  pathOf,
  post,
  send,
  type Step,
  type Student,
  type Term,
  toText,
} from "./term.ts";

const signInWithPassword: Step = async (term, choose) => {
  const student = choose(
    term.students.filter((each) => each.passwordAccount && !isStaff(term, each)),
  );
  term.story.push(`${student.nickname} signs in with the password, in a new browser.`);
  signOut(student);
  student.account = student.passwordAccount!;
  const fields = { email: student.account.signInEmail!, password: student.account.password! };
  await post(student.browser, "/account/sign-in", fields);
};

/** Chooses a student who meets a condition, and returns a function that opens their course's link. */
function chooseVisit(term: Term, choose: Choose, isFit: (student: Student) => boolean) {
  const visits = (term.isPlatformDown ? [] : term.courses).flatMap((linked) => {
    const link = linked.course.listLinks().find(({ isPublished }) => isPublished);
    return term.students
      .filter((each) => linked.roles.get(each) === "student" && !isStaff(term, each) && isFit(each))
      .filter((each) => !each.platformAccount?.removals?.has(linked.cohort))
      .flatMap((student) => link ? [{ linked, student, link }] : []);
  });
  const { linked, student, link } = choose(visits);
  return { student, visit: () => openLink(term, linked, student, link) };
}

const connect: Step = async (term, choose) => {
  const { student, visit } = chooseVisit(
    term,
    choose,
    (each) => each.passwordAccount?.kind === "code",
  );
  await visit();
  const pair: [Account, Account] = [student.platformAccount!, student.passwordAccount!];
  term.story.push(`${student.nickname} connects the account of ${pair[1].signInEmail}.`);
  const fields = { email: pair[1].signInEmail!, password: pair[1].password! };
  const { status, text } = await send(student.browser, "/account/connect", fields);
  const isRefused = term.cohorts.some((cohort) =>
    areTwoPeople(cohort, pair) || (pair[0].removals?.has(cohort) && cohort.members.has(pair[1]))
  );
  assert.equal(status, isRefused ? 422 : 200, toText(text));
  if (isRefused) return;
  const [, ticket] = text.match(/name="ticket" value="([^"]+)"/)!;
  await post(student.browser, "/account/connect", { ticket });
  connectAccounts(term.cohorts, pair);
  student.passwordAccount = student.platformAccount;
  // A solution that one account has opened now counts against the work of both.
  if (pair[0].openings.length > 0) return { points: true };
};

/** Tries to get rid of a grade, or of the penalty for an opened solution. */
const deleteAndReturn: Step = async (term, choose) => {
  const { student, visit } = chooseVisit(
    term,
    choose,
    ({ account }) =>
      account !== undefined && (account.submissions.length + account.openings.length > 0 ||
        term.cohorts.some(({ grades }) => grades.some((each) => each.account === account))),
  );
  await deleteData(term, student);
  await term.settle();
  await visit();
};

/** A student with work in one class joins another. The first may be archived, or just be over. */
const repeatCourse: Step = async (term, choose) => {
  const { student, earlier, later } = choose(term.students.flatMap((student) => {
    const account = student.account!;
    const [earlier] = term.cohorts.filter(({ members }) => members.has(account));
    const [later] = term.cohorts.filter((each) => !each.members.has(account) && !each.isArchived);
    const isFit = earlier && later && !isStaff(term, student);
    return isFit ? [{ student, earlier, later }] : [];
  }));
  const hasStaff = term.courses.some(({ cohort, staff }) => cohort === earlier && staff.size > 0);
  const isArchived = choose([true, false]) && !hasStaff;
  await submitAs(term, choose, student, choose(SLUGS));
  await term.settle();
  if (isArchived && !earlier.isArchived) {
    term.story.push(`The instructor archives ${earlier.name}.`);
    await archiveOnceGraded(term, earlier);
  }
  await enterJoinCode(term, later, student);
};

const withdrawKeptGrade: Step = async (term, choose) => {
  const { cohort, grade } = choose(
    term.cohorts.flatMap((cohort) =>
      cohort.grades.filter(({ account }) => !account).map((grade) => ({ cohort, grade }))
    ),
  );
  const { entry, slug } = grade;
  term.story.push(`In ${cohort.name}, the kept grade of ${entry!.name} in ${slug} is withdrawn.`);
  const stored = (await listRosterGrades(term.site.services.db, cohort.siteId))
    .find((each) => each.entryId === entry!.siteId && each.slug === slug);
  assert(stored, "The roster has not kept the grade");
  await post(term.instructor, `${pathOf(cohort)}/people`, { deed: "withdraw", grade: stored.id });
  cohort.grades = cohort.grades.filter((each) => each !== grade);
  return { points: true };
};

export const ACCOUNT_STEPS = {
  signInWithPassword,
  connect,
  deleteAndReturn,
  repeatCourse,
  withdrawKeptGrade,
} as const;
