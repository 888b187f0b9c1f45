/** Plays a term against the site and the model, and compares them after every step. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { listRoster } from "@/server/classes/roster/roster.ts";
import { createScoreSender } from "@/server/lti/send_scores.ts";
import type { Clock } from "@/tests/support/stop_clock.ts";
import { HOUR_MS, MINUTE_MS } from "./calendar.ts";
import { ACCOUNT_STEPS } from "./account_steps.ts";
import { archive, copyByArchive } from "./archive_step.ts";
import { CLAIM_STEPS, closeClaims } from "./claim_steps.ts";
import { compareGradebooks } from "./compare_gradebooks.ts";
import { comparePages } from "./compare_pages.ts";
import { closeGradebooks, review } from "./decision_steps.ts";
import { keepDraft } from "./drafts.ts";
import { GRADE_STEPS, STEP_MS } from "./grade_steps.ts";
import { GRADEBOOK_STEPS } from "./gradebook_steps.ts";
import { watchLosses } from "./losses.ts";
import { SLUGS } from "./model.ts";
import { PEOPLE_STEPS, signOut } from "./people_steps.ts";
import { PLATFORM_STEPS, setOutage, setPermissions } from "./platform_steps.ts";
import { RULE_STEPS } from "./rule_steps.ts";
import { SCHEDULE_STEPS } from "./schedule_steps.ts";
import { type Setup, startTerm } from "./start_term.ts";
import { type Choose, type Consent, post, type Step, type Term } from "./term.ts";
import type { TermSite } from "./term_site.ts";
import { watchWrites } from "./watch_writes.ts";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";

const STEPS = {
  ...PEOPLE_STEPS,
  ...CLAIM_STEPS,
  ...ACCOUNT_STEPS,
  ...GRADE_STEPS,
  ...RULE_STEPS,
  ...SCHEDULE_STEPS,
  ...PLATFORM_STEPS,
  ...GRADEBOOK_STEPS,
  keepDraft,
  review,
  archive,
  copyByArchive,
};
type StepName = keyof typeof STEPS;

/** Steps that are more frequent than the others. */
const WEIGHTS: Partial<Record<StepName, number>> = {
  launch: 6,
  submit: 6,
  keepDraft: 6,
  joinWithCode: 5,
  settleClaim: 8,
  useLink: 2,
  readmit: 3,
  extend: 3,
  wait: 5,
  connect: 5,
  deleteAndReturn: 4,
  repeatCourse: 3,
  importRoster: 2,
  merge: 2,
  separate: 2,
  gradeByHand: 2,
  addLink: 2,
  enterGrade: 8,
  gradeMissingWork: 4,
  review: 5,
  resetCourse: 2,
  enrollAgain: 2,
  failRequests: 2,
  editColumn: 2,
  replaceLink: 2,
  changePlatform: 3,
  changeLanguages: 2,
  submitSignedOut: 3,
  moveToSection: 4,
  renameSection: 3,
  moveSectionTime: 2,
  archive: 2,
  excuse: 2,
  excuseAfterScore: 2,
  openSolution: 5,
};

export interface TermPlan {
  readonly setup: Setup;
  readonly steps: readonly (readonly [name: StepName, ...choices: number[]])[];
}

/** Divisible by the usual numbers of options. */
const choice = fc.nat(59);

export const termPlans: fc.Arbitrary<TermPlan> = fc.record(
  {
    setup: fc.record<Setup>({
      platform: fc.constantFrom("none", "moodle", "canvas"),
      second: fc.constantFrom("none", "none", "own class", "same class"),
      lateRule: fc.constantFrom("percent", "refuse", "mark"),
      lateDays: fc.constantFrom(undefined, 1),
      solutionRule: fc.constantFrom("due", "due", "passed and due", "passed"),
    }),
    steps: fc.array(
      // Shrinking only leaves out steps. Trying other choices takes minutes, and explains nothing.
      fc.noShrink(fc.tuple(
        fc.constantFrom(
          ...(Object.keys(STEPS) as StepName[]).flatMap((name) =>
            Array<StepName>(WEIGHTS[name] ?? 1).fill(name)
          ),
        ),
        ...Array.from({ length: 32 }, () => choice),
      )),
      { maxLength: 60, size: "max" },
    ),
  },
  { noNullPrototype: true },
);

/**
 * Plays a term, and returns the number of steps that were possible.
 *
 * @param readsPages false to read the pages and exports only at the end, which is three times as
 *   fast. Gradebooks, refusals and losses are still checked after every step.
 * @throws Error with the term's story if site and model differ, or somebody loses something.
 */
export async function playTerm(
  site: TermSite,
  clock: Clock,
  plan: TermPlan,
  readsPages = true,
): Promise<number> {
  const term = await startTerm(site, clock, plan.setup);
  const settle = term.settle = createSettler(term);
  const compareLosses = watchLosses(term.cohorts);
  let count = 0;
  try {
    for (const [name, ...choices] of plan.steps) {
      const consent = await tryStep(term, STEPS[name], choices);
      if (consent === undefined) continue;
      count++;
      term.count(`step: ${name}`);
      compareLosses(consent);
      await settle(name in GRADE_STEPS ? STEP_MS : SETTLING_MS);
      // Learners' pages take most of the time, so the exercises take turns.
      if (readsPages) await comparePages(term, [SLUGS[count % SLUGS.length]]);
    }
    if (term.isPlatformDown) setOutage(term, undefined);
    term.failures = undefined;
    if (!term.mayRead || term.isSyncOnly) {
      setPermissions(term, { mayRead: true, isSyncOnly: false });
    }
    await settle();
    await closeGradebooks(term);
    await closeClaims(term);
    await comparePages(term, SLUGS);
  } catch (error) {
    const problem = error instanceof assert.AssertionError ? error.message : (error as Error).stack;
    throw new Error(`${term.story.join("\n")}\n\n${problem}`);
  }
  return count;
}

/** Scores leave at once. Changes of people and on the platform are noticed within this time. */
const SETTLING_MS = HOUR_MS + MINUTE_MS;

const NO_OPTION = new Error("This step is not possible now");

/** Returns undefined if the step is not possible now. */
async function tryStep(term: Term, step: Step, choices: number[]): Promise<Consent | undefined> {
  const choose: Choose = (options) => {
    if (options.length === 0) throw NO_OPTION;
    return options[(choices.shift() ?? 0) % options.length];
  };
  try {
    return await step(term, choose) ?? {};
  } catch (error) {
    if (error === NO_OPTION) return undefined;
    throw error;
  }
}

/** Returns a function that lets time pass, sends scores, and compares the gradebooks. */
function createSettler(term: Term): Term["settle"] {
  const { site, clock, instructor, students } = term;
  const sender = createScoreSender({ ...site.services, platforms: site.services.platforms! });
  let signedInAtMs = clock.nowMs;
  const runRound = async () => {
    term.platform?.failRequests(({ url }) => {
      const fate = url.includes(term.failures?.path ?? "")
        ? term.failures?.fates.shift()
        : undefined;
      if (fate !== undefined) term.count(`failure: ${fate}`);
      term.isBehind ||= fate !== undefined;
      return fate;
    });
    await watchWrites(term, sender.sendDueScores);
    term.platform?.failRequests(undefined);
  };
  return async (ms = SETTLING_MS) => {
    for (const pauseMs of ms === SETTLING_MS ? [0, HOUR_MS, MINUTE_MS] : [ms]) {
      clock.nowMs += pauseMs;
      if (pauseMs === HOUR_MS) term.isBehind = false;
      await runRound();
    }
    if (clock.nowMs > signedInAtMs + 10 * HOUR_MS) {
      instructor.clearCookies();
      await post(instructor, "/teach/open", { token: await createInstructorToken(site.dataDir) });
      signedInAtMs = clock.nowMs;
    }
    for (const student of students) {
      if (clock.nowMs > (student.sessionEndMs ?? Infinity)) signOut(student);
    }
    await compareGradebooks(term, ms);
    await learnEntryIds(term);
  };
}

/** Notes the site's ids of new roster entries, which the instructor's forms need. */
async function learnEntryIds({ site, cohorts }: Term): Promise<void> {
  for (const { siteId, entries } of cohorts) {
    for (const entry of entries.filter((each) => each.siteId === undefined)) {
      entry.siteId = (await listRoster(site.services.db, siteId)).find((row) =>
        !entries.some((each) => each.siteId === row.id) &&
        row.name === entry.name && row.email === entry.email &&
        row.student_number === entry.number && row.learner_id === (entry.account?.siteId ?? null)
      )?.id;
      assert(entry.siteId, `The roster lacks ${entry.name}, or links the entry differently`);
    }
  }
}
