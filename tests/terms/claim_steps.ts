/** Steps by which students join without a platform, and get their roster entries. */
import assert from "node:assert/strict";
import { findCohort } from "@/server/classes/cohorts.ts";
import { type Account, type Cohort, type Entry, findPerson } from "./model.ts";
import * as roster from "./model_roster.ts";
import { findAccount, isStaff, isStaffOf, signOut } from "./people_steps.ts";
import {
  type Consent,
  describePerson,
  pathOf,
  post,
  postAndDecide,
  send,
  type Step,
  type Student,
  type Term,
} from "./term.ts";

/** A student's code, and its roster entry if it is a personal one. */
interface Invitation {
  readonly cohort: Cohort;
  readonly code: string;
  readonly entry?: Entry;
}

function listOpenCohorts({ cohorts }: Term): Cohort[] {
  return cohorts.filter(({ isArchived }) => !isArchived);
}

async function readJoinCode({ site }: Term, cohort: Cohort): Promise<string> {
  return (await findCohort(site.services.db, cohort.siteId))!.join_code;
}

const joinWithCode: Step = async (term, choose) => {
  const cohort = choose(listOpenCohorts(term));
  const student = choose(term.students.filter(({ account }) => !cohort.members.has(account!)));
  const name = choose([student.name, student.name, student.nickname]);
  const privateEmail = `home${term.story.length}@mail.example`;
  const email = choose([student.email!, privateEmail, student.email!, term.students[0].email!]);
  const invitation = { cohort, code: await readJoinCode(term, cohort) };
  if (student.account !== undefined && student.account.kind !== "anonymous") {
    return await enterCode(term, student, invitation);
  }
  await signUp(term, student, invitation, { name, email });
};

/** Any student may get hold of any link. */
const useLink: Step = async (term, choose) => {
  const cohort = choose(listOpenCohorts(term));
  const entry = choose(cohort.entries.filter(({ account }) => account === undefined));
  const student = choose(term.students);
  term.story.push(`${student.nickname} gets the link of ${describePerson({ entry })}.`);
  await send(term.instructor, `${pathOf(cohort)}/people/links`);
  const { personal_code } = await term.site.services.db.selectFrom("roster")
    .where("id", "=", entry.siteId!).select("personal_code").executeTakeFirstOrThrow();
  const invitation = { cohort, code: personal_code!, entry };
  if (student.account !== undefined && student.account.kind !== "anonymous") {
    return await enterCode(term, student, invitation);
  }
  const email = `home${term.story.length}@mail.example`;
  await signUp(term, student, invitation, { name: student.nickname, email });
};

async function signUp(
  term: Term,
  student: Student,
  { cohort, code, entry }: Invitation,
  { name, email }: { name: string; email: string },
): Promise<void> {
  term.story.push(`${student.nickname} joins ${cohort.name} as ${name}, with address ${email}.`);
  const password = `password number ${term.story.length}`;
  await post(student.browser, "/account/sign-up", { code, name, email, password });
  const account = Object.assign(await findAccount(term, student), { name, kind: "code", password });
  account.signInEmail = email;
  student.account = student.passwordAccount = account;
  roster.joinByCode(cohort, account, email, entry);
}

export async function enterJoinCode(term: Term, cohort: Cohort, student: Student): Promise<void> {
  await enterCode(term, student, { cohort, code: await readJoinCode(term, cohort) });
}

async function enterCode(term: Term, student: Student, { cohort, code, entry }: Invitation) {
  const account = student.account!;
  term.story.push(`${student.nickname}, signed in, enters a code of ${cohort.name}.`);
  const { status } = await send(student.browser, "/account", { code });
  const isRefused = isStaffOf(term, cohort, student) || account.removals?.has(cohort) ||
    (entry && findPerson(cohort, account).entry);
  assert.equal(status, isRefused ? 422 : 303);
  if (!isRefused) roster.joinByCode(cohort, account, account.signInEmail ?? null, entry);
}

/** A student fills in the form of the join link again, on a second device. */
const joinAgain: Step = async (term, choose) => {
  const cohort = choose(listOpenCohorts(term));
  const student = choose(
    term.students.filter((each) => each.passwordAccount && !isStaff(term, each)),
  );
  term.story.push(
    `${student.nickname} joins ${cohort.name} with the same password, in a new browser.`,
  );
  signOut(student);
  const account = student.account = student.passwordAccount!;
  const { signInEmail: email, password } = account as Required<Account>;
  const code = await readJoinCode(term, cohort);
  await post(student.browser, "/account/sign-up", { code, name: "Again", email, password });
  if (!account.removals?.has(cohort)) roster.joinByCode(cohort, account, email);
};

const giveAddress: Step = async (term, choose) => {
  const listUnlisted = ({ account }: Student) =>
    listOpenCohorts(term)
      .filter((each) => each.members.has(account!) && !findPerson(each, account!).entry);
  const student = choose(term.students.filter((each) => listUnlisted(each).length > 0));
  const { email } = choose([student, student, term.students[0]]);
  term.story.push(`${student.nickname} looks for ${email} on the roster.`);
  await send(student.browser, "/account", { "roster-email": email! });
  for (const { entries, members } of listUnlisted(student)) {
    const membership = members.get(student.account!)!;
    const awaited = entries.filter(({ account, isAbandoned }) => !account && !isAbandoned);
    if (awaited.some((each) => !membership.ruledOut?.includes(each))) membership.email = email;
  }
};

const settleClaim: Step = async (term, choose) => {
  const { cohort, account } = choose(
    term.cohorts.flatMap((cohort) =>
      roster.listWaiting(cohort).map((account) => ({ cohort, account }))
    ),
  );
  const fitting = cohort.entries.filter(({ email }) => email === account.signInEmail);
  const entry = choose([...fitting, ...fitting, ...cohort.entries, undefined]);
  return await decideClaim(term, { cohort, account, entry }, choose([true, true, false]));
};

async function decideClaim(
  term: Term,
  { cohort, account, entry }: { cohort: Cohort; account: Account; entry?: Entry },
  agrees: boolean,
): Promise<Consent | undefined> {
  const person = entry ? describePerson({ entry, account: entry.account }) : "not on the roster";
  term.story.push(`The instructor says that ${account.name} is ${person} in ${cohort.name}.`);
  const value = entry ? [entry.siteId, entry.account?.siteId].join(" ").trim() : "none";
  const fields = { [`claim-${account.siteId}`]: value };
  const consent = await postAndDecide(term, `${pathOf(cohort)}/people/claims`, fields, agrees);
  if (consent === undefined) return undefined;
  const takesTime = entry?.account !== undefined;
  roster.settleClaim(cohort, account, entry);
  return takesTime ? { ...consent, time: true } : consent;
}

/** Rejects the claims that are still open at the end of a term, so that the exports are compared. */
export async function closeClaims(term: Term): Promise<void> {
  for (const cohort of term.cohorts) {
    for (const account of roster.listWaiting(cohort)) {
      await decideClaim(term, { cohort, account }, true);
    }
  }
}

const readmit: Step = async (term, choose) => {
  const { cohort, account } = choose(
    listOpenCohorts(term).flatMap((cohort) =>
      term.students.flatMap((student) =>
        [student.platformAccount, student.passwordAccount]
          .flatMap((account) => account?.removals?.has(cohort) ? { cohort, student, account } : [])
      )
    ).filter(({ student }) => !isStaff(term, student)),
  );
  await readmitAccount(term, cohort, account);
};

export async function readmitAccount(term: Term, cohort: Cohort, account: Account): Promise<void> {
  term.story.push(`The instructor readmits ${account.name} to ${cohort.name}.`);
  const fields = { deed: "readmit", learner: account.siteId };
  await post(term.instructor, `${pathOf(cohort)}/people`, fields);
  roster.readmit(cohort, account);
}

export const CLAIM_STEPS = {
  joinWithCode,
  useLink,
  joinAgain,
  giveAddress,
  settleClaim,
  readmit,
} as const;
