import {
  type CohortRule,
  listCohortRules,
  listSolutionRules,
} from "@/server/classes/cohort_rules.ts";
import { findPersonId, listStudiedSlugs } from "@/server/classes/cohort_staff.ts";
import { listPassedExercises } from "../submissions.ts";
import type { Database } from "@/server/db/schema.ts";
import { isLate } from "@/server/classes/due_times/due_time.ts";
import { type ClosingTerms, isTooLateForPoints } from "@/server/classes/due_times/late_score.ts";
import { readSolutionOpenings } from "@/server/classes/grades/solution_openings.ts";
import type { RequestContext } from "@/server/learners/request_context.ts";
import { listUncountedPasses } from "@/server/classes/grades/uncounted_submissions.ts";

/** Says whether a learner may see an exercise's solution, and if not, why. */
export type SolutionAccess =
  | { readonly isOpen: true; readonly cost?: OpeningCost }
  | { readonly isOpen: false; readonly reason: string };

/** The cost for a member who has not passed. Show no code before `storeSolutionOpening`. */
interface OpeningCost {
  /** The cohorts in which their later work would stop counting. */
  readonly cohortNames: readonly string[];
}

/**
 * Rule for exercises that no cohort uses. `DEFAULT_COHORT_DRAFT` in `server/classes/CohortForm.tsx`
 * has the rule of a new cohort.
 */
const RULE_WITHOUT_COHORT: SolutionRule = { solutionsOpen: "passed", dueAt: null };

interface SolutionRule extends Pick<CohortRule, "solutionsOpen" | "dueAt"> {
  readonly cohortId?: string;
  /** Set only if the reader is a member. */
  readonly cohortName?: string;
}

interface Reader {
  readonly learnerId: string;
  /** Default: false. */
  readonly isStaff?: boolean;
}

/**
 * Returns whether a learner may see the solution. All of their cohorts with this exercise must
 * allow it. For learners without such a cohort, the rules of all cohorts apply: otherwise, members
 * could sign out to see the solution. If no cohort uses the exercise, the learner must have passed
 * it.
 */
export async function readSolutionAccess(
  db: Database,
  { slug, ...reader }: Reader & { readonly slug: string },
  nowMs: number = Date.now(),
): Promise<SolutionAccess> {
  return (await readSolutionAccessBySlug(db, { ...reader, slugs: [slug] }, nowMs)).get(slug)!;
}

/**
 * Like `readSolutionAccess`, for several exercises. The number of database queries does not grow with
 * the number of exercises.
 */
export async function readSolutionAccessBySlug(
  db: Database,
  { learnerId, isStaff, slugs }: Reader & { readonly slugs: readonly string[] },
  nowMs: number = Date.now(),
): Promise<ReadonlyMap<string, SolutionAccess>> {
  if (slugs.length === 0) return new Map();
  const cohortRules = await listCohortRules(db, learnerId, slugs);
  const slugsWithoutCohort = slugs.filter((each) => !cohortRules.some(({ slug }) => slug === each));
  const otherRules = slugsWithoutCohort.length === 0
    ? []
    : await listSolutionRules(db, slugsWithoutCohort);
  const rules = [
    ...cohortRules.map(toMemberRule),
    ...isStaff ? otherRules : otherRules.map((rule) => toOutsiderRule(rule, nowMs)),
  ];
  const passedSlugs = await listPassedExercises(db, learnerId, slugs);
  const uncounted = cohortRules.length === 0 || passedSlugs.size === 0
    ? []
    : await listUncountedPasses(db, learnerId, [...passedSlugs]);
  const didPass = (slug: string, { cohortId }: SolutionRule): boolean =>
    passedSlugs.has(slug) &&
    !uncounted.some((each) => each.cohort_id === cohortId && each.slug === slug);
  const findOpening = await readSolutionOpenings(db, learnerId);
  return new Map(slugs.map((slug): [string, SolutionAccess] => {
    const exerciseRules: readonly SolutionRule[] = rules.filter((rule) => rule.slug === slug);
    const reason = describeClosedSolution(
      exerciseRules.length > 0 ? exerciseRules : [RULE_WITHOUT_COHORT],
      { hasPassed: passedSlugs.has(slug), countsIn: (rule) => didPass(slug, rule) },
      nowMs,
    );
    if (reason !== undefined) return [slug, { isOpen: false, reason }];
    const atStake = cohortRules.filter((rule) =>
      rule.slug === slug && !didPass(slug, rule) && findOpening(rule) === undefined
    );
    if (atStake.length === 0) return [slug, { isOpen: true }];
    const cohortNames = atStake.map(({ cohortName }) => cohortName);
    return [slug, { isOpen: true, cost: { cohortNames } }];
  }));
}

/** An early section must not see the solution while a later one is still at work. */
function toMemberRule(rule: CohortRule): CohortRule {
  const { dueAt, lastSectionDueAt } = rule;
  return { ...rule, dueAt: (dueAt ?? "") > (lastSectionDueAt ?? "") ? dueAt : lastSectionDueAt };
}

/** An outsider may be a member who has signed out, so they need a pass while late work earns points. */
function toOutsiderRule<Rule extends SolutionRule & ClosingTerms>(rule: Rule, nowMs: number): Rule {
  const needsPass = rule.solutionsOpen === "due" && !isTooLateForPoints(rule, nowMs);
  return needsPass ? { ...rule, solutionsOpen: "passed and due" } : rule;
}

/** Returns whether one of a learner's cohorts would keep the solution closed if they passed now. */
export async function staysClosedAfterPass(
  db: Database,
  learnerId: string,
  slug: string,
): Promise<boolean> {
  const rules = await listCohortRules(db, learnerId, slug);
  return rules.some((rule) => describeWait(toMemberRule(rule), Date.now()) !== undefined);
}

/** Returns whether the current visitor may see an exercise's solution, and if not, why. */
export async function readVisitorSolutionAccess(
  state: RequestContext["state"],
  slug: string,
): Promise<SolutionAccess> {
  return (await readVisitorSolutionAccessBySlug(state, [slug])).get(slug)!;
}

/**
 * Like `readVisitorSolutionAccess`, for several exercises. Staff who are students of another cohort
 * follow its rules for its exercises, also as a test student.
 */
export async function readVisitorSolutionAccessBySlug(
  state: RequestContext["state"],
  slugs: readonly string[],
): Promise<ReadonlyMap<string, SolutionAccess>> {
  const { isInstructor, isStaff, learner, studentView, services: { db } } = state;
  const giveAll = (access: SolutionAccess) => new Map(slugs.map((slug) => [slug, access]));
  if (learner === undefined) {
    const access = await readSolutionAccessBySlug(db, { learnerId: "", slugs });
    const closed = { isOpen: false, reason: NOT_PASSED_MESSAGE } as const;
    return new Map([...access].map(([slug, each]) => [slug, each.isOpen ? closed : each]));
  }
  const access = isInstructor
    ? giveAll({ isOpen: true })
    : await readSolutionAccessBySlug(db, { learnerId: learner.id, isStaff, slugs });
  if (!isInstructor && studentView === undefined) return access;
  const learnerId = await findPersonId(state) ?? learner.id;
  const openSlugs = slugs.filter((slug) => access.get(slug)!.isOpen);
  const studied = { learnerId, slugs: await listStudiedSlugs(db, learnerId, openSlugs) };
  const ownAccess = [...await readSolutionAccessBySlug(db, studied)].map(([slug, own]) =>
    [slug, studentView ? closeIfCostly(own, "Leave the student view to open it.") : own] as const
  );
  return new Map([...access, ...ownAccess]);
}

/** Returns the access for a page that cannot store the learner's opening. */
export function closeIfCostly(access: SolutionAccess, reason: string): SolutionAccess {
  return access.isOpen && access.cost !== undefined ? { isOpen: false, reason } : access;
}

const NOT_PASSED_MESSAGE = "It opens when you have passed the exercise.";

/** Returns why some rules keep the solution closed, or undefined. */
function describeClosedSolution(
  rules: readonly SolutionRule[],
  { hasPassed, countsIn }: { hasPassed: boolean; countsIn: (rule: SolutionRule) => boolean },
  nowMs: number,
): string | undefined {
  const never = rules.find(({ solutionsOpen }) => solutionsOpen === "never");
  if (never !== undefined) return describeWait(never, nowMs);
  const wait = rules.map((rule) => describeWait(rule, nowMs)).find((each) => each !== undefined);
  const unmet = rules.find((rule) => rule.solutionsOpen.includes("passed") && !countsIn(rule));
  if (unmet === undefined) return wait;
  if (hasPassed) return wait ?? `It opens after a pass that counts in ${unmet.cohortName}.`;
  if (wait === undefined) return NOT_PASSED_MESSAGE;
  // An outsider may no longer need a pass once the wait is over.
  return unmet.cohortName === undefined ? wait : `${wait} You also need to pass the exercise.`;
}

/** Returns why a cohort's rule keeps the solution closed even after a pass, or undefined. */
function describeWait(
  { solutionsOpen, dueAt, cohortName }: SolutionRule,
  nowMs: number,
): string | undefined {
  if (solutionsOpen === "never") {
    return cohortName === undefined
      ? "A class on this site uses this exercise and keeps the solution closed, even for people outside that class."
      : `The instructors of ${cohortName} do not publish it.`;
  }
  if (solutionsOpen === "passed" || (dueAt !== null && isLate(nowMs, dueAt))) return undefined;
  if (cohortName === undefined) {
    return "A class on this site is still working on this exercise. Until it has finished, the solution stays closed for everybody.";
  }
  return dueAt === null
    ? `In ${cohortName}, it opens only after a due time, and this exercise has none yet.`
    : `In ${cohortName}, it stays closed until the exercise's due time has passed for the whole class.`;
}
