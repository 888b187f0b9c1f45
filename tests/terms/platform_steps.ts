/** Steps on the learning platform. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import type { Link, Outage } from "@/tests/platform/create_platform.ts";
import { HOUR_MS } from "./calendar.ts";
import { listCells, touch } from "./cells.ts";
import { type Cohort, type Slug, SLUGS } from "./model.ts";
import {
  fillIn,
  findEntryOf,
  importList,
  joinByLaunch,
  mergeAccounts,
  removePerson,
} from "./model_roster.ts";
import { findAccount, signOut } from "./people_steps.ts";
import {
  type Choose,
  type LinkedCourse,
  pathOf,
  post,
  send,
  type Step,
  type Student,
  type Term,
} from "./term.ts";
import { SITE_URL } from "./term_site.ts";

/** Shorter than the session of staff. */
const STAFF_VISIT_MS = 11 * HOUR_MS;

const launch: Step = async (term, choose) => {
  const linked = choose(term.isPlatformDown ? [] : term.courses);
  const student = choose([...linked.roles.keys()]);
  const link = choose(linked.course.listLinks().filter(({ isPublished }) => isPublished));
  await openLink(term, linked, student, link);
};

export async function openLink(term: Term, linked: LinkedCourse, student: Student, link: Link) {
  const { course, cohort, roles, staff } = linked;
  term.story.push(`${student.nickname} opens "${link.title}" in course ${course.title}.`);
  const page = await student.browser.visit(course.launchUrl(student.platformUser!, link));
  const isRefused = roles.get(student) === "student" && !cohort.isArchived &&
    student.platformAccount?.removals?.has(cohort);
  assert.equal(page.status, isRefused ? 403 : 200);
  if (isRefused) return;
  const earlier = student.account;
  student.account = student.platformAccount;
  const account = await findAccount(term, student);
  student.account = student.platformAccount = account;
  Object.assign(account, { name: student.name, kind: "platform" });
  if (earlier?.kind === "anonymous") {
    await post(student.browser, "/account/guest-work", { whose: "mine" });
    mergeAccounts(term.cohorts, earlier, account);
  }
  const isAssistant = roles.get(student) === "assistant";
  if (isAssistant) staff.add(student);
  else staff.delete(student);
  if (isAssistant) takeOffRoster(cohort, student);
  else if (!cohort.isArchived) joinByLaunch(cohort, account, student);
  // An assistant sees the class, and manages nothing.
  const matrix = await send(student.browser, `${pathOf(cohort)}/matrix`);
  assert.equal(matrix.status === 200, isAssistant, "Only staff may see the matrix");
  const change = await send(student.browser, `${pathOf(cohort)}/settings`, { deed: "archive" });
  assert([403, 404].includes(change.status), "Only instructors may change the class");
  const isStaff = term.courses.some(({ staff }) => staff.has(student));
  student.sessionEndMs = isStaff ? Date.now() + STAFF_VISIT_MS : undefined;
}

function takeOffRoster(cohort: Cohort, student: Student): void {
  if (cohort.isArchived) return;
  removePerson(cohort, {
    entry: findEntryOf(cohort, student, student.platformAccount),
    account: student.platformAccount,
  });
}

/** The assistant of the first course becomes its student, or the other way round. */
const changeRole: Step = async (term, choose) => {
  const linked = choose(term.courses.slice(0, 1).filter(({ cohort }) => !cohort.isArchived));
  const student = choose(term.isPlatformDown ? [] : term.students.slice(-1));
  choose(student.platformAccount?.removals?.has(linked.cohort) ? [] : [student]);
  const role = linked.roles.get(student) === "student" ? "assistant" : "student";
  term.story.push(`${student.nickname} is now ${role} of course ${linked.course.title}.`);
  linked.roles.set(student, role);
  linked.course.enroll(student.platformUser!, role);
  await openLink(term, linked, student, linked.course.listLinks()[0]);
};

const updateRoster: Step = async (term, choose) => {
  const { cohort } = choose(term.isPlatformDown ? [] : term.courses);
  term.story.push(`The instructor updates the roster of ${cohort.name} from the platform.`);
  await post(term.instructor, `${pathOf(cohort)}/people`, { deed: "course" });
  const students = new Set<Student>();
  for (const { roles, staff } of term.courses.filter((each) => each.cohort === cohort)) {
    for (const [student, role] of roles) {
      // Until assistants have opened the site, Moodle's list cannot tell them from students.
      const looksLikeStudent = term.platform!.kind === "moodle" && !staff.has(student);
      if (role === "student" || looksLikeStudent) students.add(student);
      else {
        // A new role starts with the next sign-in.
        if (!staff.has(student) && student.account?.kind === "platform") signOut(student);
        if (student.platformAccount !== undefined) staff.add(student);
        takeOffRoster(cohort, student);
      }
    }
  }
  const unlinked = [...students].filter((student) => {
    const entry = findEntryOf(cohort, student, student.platformAccount);
    return (entry && fillIn(entry, student))?.account === undefined;
  });
  importList(cohort, unlinked);
};

const changeEnrollment: Step = (term, choose) => {
  const linked = choose(term.courses);
  const { course, roles } = linked;
  const student = choose(term.students.slice(0, 3));
  const isLeaving = roles.delete(student);
  term.story.push(
    `${student.nickname} ${isLeaving ? "leaves" : "enrolls in"} course ${course.title}.`,
  );
  if (isLeaving && term.platform!.kind === "moodle") touch(listCells(linked, [student]));
  if (isLeaving) course.unenroll(student.platformUser!);
  else {
    course.enroll(student.platformUser!, "student");
    roles.set(student, "student");
  }
  return Promise.resolve();
};

const addLink: Step = (term, choose) => {
  const { course } = choose(term.courses);
  const slug = choose([SLUGS[0], ...SLUGS]);
  const [scoreMaximum, isPublished] = [choose([100, 20]), choose([true, true, false])];
  const original = course.listLinks().find(({ url }) => url.endsWith(slug));
  term.story.push(
    `Course ${course.title} gets a ${isPublished ? "published" : "hidden"} ` +
      `${original ? "copy of its link" : `link worth ${scoreMaximum}`} to ${slug}.`,
  );
  const link = original
    ? course.duplicateLink(original)
    : course.addLink(describeLink(slug, scoreMaximum));
  course.publish(link, isPublished);
  return Promise.resolve();
};

export function describeLink(slug: Slug, scoreMaximum = 100) {
  const lineItem = { scoreMaximum, resourceId: slug };
  return { url: `${SITE_URL}/exercises/${slug}`, title: slug, lineItem };
}

const deleteColumn: Step = (term, choose) => {
  const { course } = choose(term.courses);
  const column = choose(course.readGradebook());
  term.story.push(`Column ${column.id} of course ${course.title} is deleted.`);
  course.deleteColumn(column);
  return Promise.resolve();
};

/** Locks a column in Moodle or hides it in Canvas, or undoes that. */
const blockColumn: Step = (term, choose) => {
  const { course } = choose(term.courses);
  const isMoodle = term.platform!.kind === "moodle";
  const column = choose(course.readGradebook().filter(({ link }) => isMoodle || link));
  const wasBlocked = isMoodle ? column.isLocked === true : !column.link!.isPublished;
  term.story.push(`Column ${column.id} is ${wasBlocked ? "opened again" : "locked or hidden"}.`);
  if (!isMoodle) course.publish(column.link!, wasBlocked);
  else if (wasBlocked) course.unlock(column);
  else course.lock(column);
  return Promise.resolve();
};

const OUTAGES = ["unreachable", "lost answers", "maintenance", "database", "rate limit"] as const;

const outage: Step = (term, choose) => {
  choose(term.courses);
  setOutage(term, term.isPlatformDown ? undefined : choose(OUTAGES));
  return Promise.resolve();
};

export function setOutage(term: Term, kind: Outage | undefined): void {
  term.isPlatformDown = kind !== undefined;
  term.story.push(kind === undefined ? "The outage ends." : `An outage begins: ${kind}.`);
  term.platform!.setOutage(kind);
}

const failRequests: Step = async (term, choose) => {
  choose(term.courses);
  await planFailures(term, choose);
};

/** Lets about half of the sender's next requests fail, or of its reads, or of its scores. */
export async function planFailures(term: Term, choose: Choose, path = "/"): Promise<void> {
  const [seed, numRuns] = [choose([...Array(60).keys()]), choose([1, 3, 6, 20])];
  const fate = fc.constantFrom(...OUTAGES, "lost answers", "lost answers", ...Array(6));
  const fates = await fc.sample(fate, { seed, numRuns, plugins: [fc.unbiased()] });
  term.failures = { path, fates };
  term.story.push(`The next requests to ${path}: ${fates.map((each) => each ?? "ok").join(", ")}.`);
}

export function setPermissions(
  term: Term,
  change: Partial<Pick<Term, "mayRead" | "isSyncOnly">>,
) {
  const { platform, mayRead, isSyncOnly } = Object.assign(term, change);
  term.story.push(`The administrator sets ${JSON.stringify(change)}.`);
  platform!.permitResults(mayRead);
  if (platform!.kind === "moodle") platform!.setGradeService(isSyncOnly ? "sync only" : "full");
}

const changeGradebookSettings: Step = async (term, choose) => {
  const linked = choose(term.courses);
  const key = choose(["sendsZeros", "sendsZeros", "makesColumns"] as const);
  linked[key] = !linked[key];
  term.story.push(`In course ${linked.course.title}, ${key} is now ${linked[key]}.`);
  await saveGradebookSettings(term, linked);
};

export async function saveGradebookSettings(term: Term, linked: LinkedCourse): Promise<void> {
  await post(term.instructor, `${pathOf(linked.cohort)}/settings`, {
    deed: "gradebook",
    course: linked.siteId,
    columns: linked.makesColumns ? "on" : "",
    zeros: linked.sendsZeros ? "on" : "",
  });
}

export const PLATFORM_STEPS = {
  launch,
  changeRole,
  updateRoster,
  changeEnrollment,
  addLink,
  deleteColumn,
  blockColumn,
  outage,
  failRequests,
  changeGradebookSettings,
} as const;
