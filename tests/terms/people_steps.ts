/** Steps that change who is who. */
import assert from "node:assert/strict";
import { readFormFields } from "@/tests/support/read_forms.ts";
import { forgetCells } from "./cells.ts";
import { compareOwnExport } from "./compare_pages.ts";
import {
  type Account,
  type Cohort,
  earnedStandingOf,
  extensionsOf,
  findPerson,
  type Identity,
  listPeople,
  type Person,
  SECTIONS,
  SLUGS,
} from "./model.ts";
import * as roster from "./model_roster.ts";
import {
  describePerson,
  pathOf,
  postAndDecide,
  send,
  type Step,
  type Student,
  type Term,
  toText,
} from "./term.ts";

const importRoster: Step = async (term, choose) => {
  const cohort = choose(term.cohorts);
  const [ada, wei, li] = term.students;
  const students = choose([[ada, wei, li], [ada], [wei], [ada, li]]);
  const toRow = choose<(student: Student) => Identity>([
    ({ name, email, number }) => ({ name, email, number }),
    ({ name, email }) => ({ name, email, number: null }),
    ({ name, number }) => ({ name, email: null, number }),
    ({ nickname }) => ({ name: nickname, email: null, number: null }),
  ]);
  const sections = choose([SECTIONS, SECTIONS, SECTIONS.map((name) => `CS 451 ${name}`)]);
  const list = students.map((each) => ({
    ...toRow(each),
    section: choose([...sections, undefined]),
  }));
  const agrees = choose([true, true, false]);
  const lines = list.map(({ name, email, number, section }) =>
    [name, email, number, section].join()
  );
  term.story.push(`The instructor imports into ${cohort.name}: ${lines.join(" / ")}`);
  const form = new FormData();
  const header = "name,email,student number,section";
  form.set("file", new Blob([[header, ...lines].join("\n")]), "list.csv");
  const path = `${pathOf(cohort)}/people/import`;
  const preview = await send(term.instructor, path, form);
  const fields = { ...readFormFields(preview.text, "packed"), deed: "import" };
  const consent = await postAndDecide(term, path, fields, agrees);
  if (consent !== undefined) roster.importList(cohort, list);
  return consent;
};

/** Returns whether the account in a student's browser is on the staff of a cohort. */
export function isStaffOf({ courses }: Term, cohort: Cohort, student: Student): boolean {
  return student.account?.kind === "platform" &&
    courses.some((each) => each.cohort === cohort && each.staff.has(student));
}

/** Returns the account of a student's browser. Adds it to the model if the site has just made it. */
export async function findAccount({ site }: Term, student: Student): Promise<Account> {
  if (student.account !== undefined) return student.account;
  await send(student.browser, "/api/owner");
  const siteId = (await site.services.sessions.learner(site.lastRequest()))!.id;
  return {
    siteId,
    name: student.nickname,
    kind: "anonymous",
    submissions: [],
    drafts: [],
    openings: [],
  };
}

const loseCookie: Step = (term, choose) => {
  const student = choose(term.students.filter(({ account }) => account !== undefined));
  term.story.push(`${student.nickname} loses the cookie.`);
  signOut(student);
  return Promise.resolve();
};

const deleteOwnData: Step = async (term, choose) => {
  await deleteData(term, choose(term.students.filter((each) => isLearnerWithAccount(term, each))));
};

export async function deleteData(term: Term, student: Student): Promise<void> {
  term.story.push(`${student.nickname} deletes their data.`);
  await compareOwnExport(term, student);
  const notice = toText((await send(student.browser, "/progress/delete")).text);
  const people = term.cohorts.map((cohort) => findPerson(cohort, student.account!));
  for (const [index, cohort] of term.cohorts.entries()) {
    if (!cohort.members.has(student.account!)) continue;
    for (const slug of SLUGS) {
      const { score } = earnedStandingOf(cohort, people[index], slug);
      const isNamed = score === undefined || notice.includes(` ${score} of 100 in `);
      assert(isNamed, `The page did not say that the score ${score} stays`);
    }
  }
  const { status } = await send(student.browser, "/progress/delete", {
    words: "delete everything",
  });
  assert.equal(status, 200);
  for (const cohort of term.cohorts) roster.deleteAccount(cohort, student.account!);
  for (const [index, { entry }] of people.entries()) {
    assert(notice.includes(entry?.section ?? ""), "The page did not say that the section stays");
    const hasKept = extensionsOf(term.cohorts[index], { entry }).length > 0;
    assert(!hasKept || notice.includes("and excuses stay"), "The page did not say what stays");
  }
  if (student.platformAccount === student.account) {
    student.platformAccount = undefined;
    forgetCells(term, student);
  }
  if (student.passwordAccount === student.account) student.passwordAccount = undefined;
  term.submissions = term.submissions.filter((each) =>
    !student.account!.submissions.includes(each)
  );
  signOut(student);
}

function isLearnerWithAccount(term: Term, student: Student): boolean {
  const { kind } = student.account ?? {};
  return kind === "code" || (kind === "platform" && !isStaff(term, student));
}

/** Returns whether a student's account from the platform is on the staff of any cohort. */
export function isStaff({ courses }: Term, student: Student): boolean {
  return courses.some(({ staff }) => staff.has(student));
}

export function signOut(student: Student): void {
  student.browser.clearCookies();
  student.account = student.sessionEndMs = undefined;
}

const merge: Step = async (term, choose) => {
  const cohort = choose(term.cohorts);
  const person = choose(listPeople(cohort));
  const other = choose(
    listPeople(cohort)
      .filter((each) => keyOf(each) !== keyOf(person) && !(each.account && person.account)),
  );
  const agrees = choose([true, false]);
  term.story.push(
    `The instructor merges ${describePerson(person)} and ${
      describePerson(other)
    } in ${cohort.name}.`,
  );
  const fields = { action: "merge", other: keyOf(other) };
  const consent = await postAndDecide(term, pageOf(cohort, person), fields, agrees);
  if (consent === undefined) return;
  roster.mergePeople(cohort, [person, other]);
  return consent;
};

const separate: Step = async (term, choose) => {
  const cohort = choose(term.cohorts);
  const person = choose(listPeople(cohort).filter(({ entry, account }) => entry && account));
  const agrees = choose([true, false]);
  term.story.push(`The instructor separates ${describePerson(person)} in ${cohort.name}.`);
  const consent = await postAndDecide(term, pageOf(cohort, person), { action: "separate" }, agrees);
  if (consent === undefined) return;
  roster.separate(cohort, person as Required<Person>);
  return { ...consent, time: true };
};

const remove: Step = async (term, choose) => {
  const cohort = choose(term.cohorts);
  const person = choose(listPeople(cohort));
  term.story.push(`The instructor removes ${describePerson(person)} from ${cohort.name}.`);
  await postAndDecide(term, pageOf(cohort, person), { action: "remove" }, true);
  const { account, entry } = person;
  if (account !== undefined) {
    const { email } = cohort.members.get(account)!;
    (account.removals ??= new Map()).set(cohort, {
      email,
      entry: entry && { ...entry },
      atMs: Date.now(),
    });
    (cohort.removed ??= []).push(account);
  }
  roster.removePerson(cohort, person);
};

function keyOf({ entry, account }: Person): string {
  return (entry ?? account)!.siteId!;
}

export function pageOf(cohort: Cohort, person: Person): string {
  return `${pathOf(cohort)}/people/${keyOf(person)}`;
}

export const PEOPLE_STEPS = {
  importRoster,
  loseCookie,
  deleteOwnData,
  merge,
  separate,
  remove,
} as const;
