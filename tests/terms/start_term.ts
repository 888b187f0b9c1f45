/** The first day of a term: cohorts, and perhaps a platform with one or two courses. */
import assert from "node:assert/strict";
import { listCourses } from "@/server/lti/courses.ts";
import { createPlatformIntegration } from "@/server/lti/platform_integration.ts";
import { createBrowser } from "@/tests/platform/create_browser.ts";
import { createPlatform, type Platform } from "@/tests/platform/create_platform.ts";
import type { Clock } from "@/tests/support/stop_clock.ts";
import { connectByHand } from "@/tests/support/storage/connect_by_hand.ts";
import { TIME_ZONE, timeOn, toFieldText } from "./calendar.ts";
import {
  type Cohort,
  LATE_PERCENT,
  type LateRule,
  SECTIONS,
  SLUGS,
  type SolutionRule,
} from "./model.ts";
import { type Fields, pathOf, post, type Term } from "./term.ts";
import { type Network, PLATFORM_URL, SITE_URL, type TermSite } from "./term_site.ts";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";

export interface Setup {
  readonly platform: "none" | "moodle" | "canvas";
  /** Whether there is a second class, and whether its course opens the first one's cohort. */
  readonly second: "none" | "own class" | "same class";
  readonly lateRule: LateRule;
  readonly lateDays?: number;
  readonly solutionRule: SolutionRule;
}

/** Two are namesakes. The last one is an assistant in the first course, and studies in the second. */
const STUDENTS = [
  { name: "Ada Birch", nickname: "Addy", email: "ada@uni.example", number: "0041" },
  { name: "Wei Li", nickname: "dragon", email: "wei@uni.example", number: "0042" },
  { name: "Wei Li", nickname: "Will", email: "li@uni.example", number: "0043" },
  { name: "Tom Okafor", nickname: "Tommy", email: "tom@uni.example", number: "0044" },
] as const;

export async function startTerm(site: TermSite, clock: Clock, setup: Setup) {
  await site.clear();
  clock.nowMs = timeOn(0, "09:00");
  const platform = setup.platform === "none" ? undefined : createPlatform({
    kind: setup.platform,
    origin: PLATFORM_URL,
    fetch: site.handle,
    now: () => clock.nowMs,
  });
  const network: Network = (request) =>
    request.url.startsWith(SITE_URL) ? site.handle(request) : platform!.handle(request);
  site.sendRequestsTo(network);
  const term: Term = {
    site,
    clock,
    platform,
    instructor: createBrowser(network),
    students: STUDENTS.map((student) => ({
      ...student,
      browser: createBrowser(network),
      platformUser: platform?.addPerson({ ...student }),
    })),
    cohorts: [],
    courses: [],
    submissions: [],
    isPlatformDown: false,
    mayRead: true,
    isSyncOnly: false,
    count: (event) => site.counts.set(event, (site.counts.get(event) ?? 0) + 1),
    settle: () => Promise.reject(new Error("The term has not begun")),
    story: [`A term with ${JSON.stringify(setup)}.`],
  };
  await post(term.instructor, "/teach/open", { token: await createInstructorToken(site.dataDir) });
  if (platform !== undefined) await connectPlatform(site, platform);
  for (const name of setup.second === "none" ? ["A"] : ["A", "B"]) {
    if (platform !== undefined) await addCourse(term, name, setup, network);
    else if (name === "A" || setup.second === "own class") {
      const path = await post(term.instructor, "/teach/cohorts/new", toSettingsForm(name, setup));
      await planCohort(term, path, name, setup);
    }
  }
  return term;
}

export function toSettingsForm(
  name: string,
  rules: Pick<Setup, "lateRule" | "lateDays" | "solutionRule">,
): Fields {
  return {
    deed: "change",
    confirmed: "refuse",
    name,
    timeZone: TIME_ZONE,
    lateRule: rules.lateRule,
    latePercent: String(LATE_PERCENT),
    ...rules.lateDays && { lateDaysMax: String(rules.lateDays) },
    hiddenNames: "all",
    languages: "all",
    solutionsOpen: rules.solutionRule,
  };
}

/** Keeps two exercises: one is due tomorrow, and one on the day after the clocks go back. */
async function planCohort(term: Term, path: string, name: string, setup: Setup): Promise<Cohort> {
  const { lateDays: days, ...rules } = setup;
  const [early, late] = SECTIONS;
  const sections = { [early]: timeOn(0, "14:00"), [late]: timeOn(2) };
  const cohort: Cohort = {
    ...rules,
    ...days && { lastDay: { days, sinceMs: Date.now() } },
    siteId: path.split(/[/?]/)[3],
    name,
    times: {
      gcounter: { opensMs: timeOn(0, "08:00"), dueMs: timeOn(1), sections },
      pncounter: { opensMs: null, dueMs: timeOn(4, "12:00"), sections: {} },
    },
    isArchived: false,
    allCohorts: term.cohorts,
    earlierWork: new Set(),
    countedUntilRemoval: new Set(),
    records: [],
    entries: [],
    members: new Map(),
    extensions: new Map(),
    grades: [],
  };
  const slugs = term.site.services.grading.currentGraders().map(({ slug }) => slug);
  await post(term.instructor, `${pathOf(cohort)}/exercises`, {
    ...Object.fromEntries(slugs.map((slug) => [`use-${slug}`, ""])),
    ...{ "section-0": early, "section-0-gcounter": toFieldText(sections[early]) },
    ...{ "section-1": late, "section-1-gcounter": toFieldText(sections[late]) },
    ...Object.fromEntries(SLUGS.flatMap((slug) => [
      [`use-${slug}`, "on"],
      [`opens-${slug}`, toFieldText(cohort.times[slug].opensMs)],
      [`due-${slug}`, toFieldText(cohort.times[slug].dueMs)],
    ])),
  });
  term.cohorts.push(cohort);
  return cohort;
}

async function connectPlatform({ services, dataDir }: TermSite, platform: Platform): Promise<void> {
  // A new integration has no access tokens of the last term's platform.
  const hosts = [`${new URL(PLATFORM_URL).host}:443`];
  const platforms = await createPlatformIntegration({ ...services, dataDir, hosts });
  Object.assign(services, { platforms });
  await connectByHand(services.db, SITE_URL, platform);
}

/** Adds a course with a link to the list of exercises. Its teacher opens it, which makes a cohort. */
async function addCourse(term: Term, name: string, setup: Setup, network: Network): Promise<void> {
  const { instructor, students, cohorts, site: { services: { db } } } = term;
  const course = term.platform!.addCourse({ title: name });
  const teacher = term.platform!.addPerson({ name: `Teacher of ${name}` });
  course.enroll(teacher, "teacher");
  const link = course.addLink({ url: `${SITE_URL}/exercises`, title: "Truthlab" });
  course.publish(link);
  const { url, status } = await createBrowser(network).visit(course.launchUrl(teacher, link));
  assert.equal(status, 200);
  const path = new URL(url).pathname;
  const [{ id: siteId }] = await listCourses(db, path.split("/")[3]);
  const sharesCohort = name === "B" && setup.second === "same class";
  const settings = sharesCohort
    ? { deed: "move course", cohort: cohorts[0].siteId }
    : toSettingsForm(name, setup);
  await post(instructor, `${path}/settings`, settings);
  // The instructor archives the cohort that is left over.
  if (sharesCohort) await post(instructor, `${path}/settings`, { deed: "archive" });
  const cohort = sharesCohort ? cohorts[0] : await planCohort(term, path, name, setup);
  if (!sharesCohort && setup.lateRule === "refuse") {
    cohort.accepted = { untilMs: Date.now(), rule: "mark" };
  }
  const [ada, wei, li, tom] = students;
  const roles = new Map(
    name === "A"
      ? [[ada, "student"], [wei, "student"], [tom, "assistant"]] as const
      : [[ada, "student"], [li, "student"], [tom, "student"]] as const,
  );
  if (sharesCohort) roles.delete(tom);
  for (const [student, role] of roles) course.enroll(student.platformUser!, role);
  const state = {
    makesColumns: true,
    sendsZeros: false,
    histories: new Map(),
    comparedAtMs: Date.now(),
    editedColumnIds: new Set<string>(),
  };
  term.courses.push({ ...state, course, siteId, cohort, roles, staff: new Set() });
}
