import type { CheckoffTable, Database } from "@/server/db/schema.ts";
import { listCheckoffs } from "./checkoffs/checkoffs.ts";
import { type CohortRule, listCohortRules } from "./cohort_rules.ts";
import { describeExcuse, nameWithSection } from "./cohort_notes.ts";
import { isLate } from "./due_times/due_time.ts";
import { formatInTimeZone } from "./due_times/zoned_time.ts";
import { listClassScores } from "./grades/class_scores.ts";
import { listActiveManualGrades } from "./grades/manual_grades.ts";
import { readSolutionOpenings } from "./grades/solution_openings.ts";
import { listUncountedPasses } from "./grades/uncounted_submissions.ts";

/** States of an assigned exercise, the most urgent first. */
const URGENCIES = [
  "come back",
  "due",
  "overdue",
  "open",
  "not open",
  "closed",
  "passed",
  "excused",
] as const;

/** An exercise in one of a learner's cohorts, as their list shows it. */
export interface Assignment {
  readonly slug: string;
  readonly cohortName: string;
  /** "overdue": late work is still accepted. "closed": it is refused, or does not count. */
  readonly urgency: typeof URGENCIES[number];
  readonly dueAt: string | null;
  /** Says what is expected and when. Empty if there is nothing to say. */
  readonly text: string;
}

/** Lists a learner's assignments, the most urgent first, and otherwise in the exercises' order. */
export async function listAssignments(
  db: Database,
  learnerId: string,
  exercises: readonly { readonly slug: string; readonly isPassed: boolean }[],
): Promise<Assignment[]> {
  const rules = await listCohortRules(db, learnerId, exercises.map(({ slug }) => slug));
  if (rules.length === 0) return [];
  const grades = await listActiveManualGrades(db, learnerId);
  const checkoffs = await listCheckoffs(db, { learner_id: learnerId });
  const uncountedPasses = await listUncountedPasses(db, learnerId, rules.map(({ slug }) => slug));
  const keptPasses = (await listClassScores(db, learnerId))
    .filter(({ isKept, state }) => isKept && state === "passed");
  const findOpening = await readSolutionOpenings(db, learnerId);
  return exercises.flatMap(({ slug, isPassed }) =>
    rules.filter((rule) => rule.slug === slug).map((rule) => {
      const isOfRule = (each: { cohort_id: string; slug: string }): boolean =>
        each.cohort_id === rule.cohortId && each.slug === slug;
      const progress = {
        isPassed: isPassed || keptPasses.some(isOfRule),
        mark: checkoffs.find(isOfRule)?.mark,
        hasOpenedSolution: findOpening(rule) !== undefined,
        nowMs: Date.now(),
      };
      const isSettled = rule.excuse !== null || [...grades, ...keptPasses].some(isOfRule);
      return uncountedPasses.some(isOfRule) && !isSettled
        ? describeUncountedPass(rule, progress)
        : describeAssignment(rule, progress);
    })
  ).toSorted(compareAssignments);
}

/** @param mark the learner's newest checkoff mark. */
export function describeAssignment(rule: CohortRule, { isPassed, mark, hasOpenedSolution, nowMs }: {
  readonly isPassed: boolean;
  readonly mark: CheckoffTable["mark"] | undefined;
  readonly hasOpenedSolution?: boolean;
  readonly nowMs: number;
}): Assignment {
  const { slug, cohortName, opensAt, dueAt, closesAt, timeZone, excuse } = rule;
  const create = (urgency: Assignment["urgency"], text = "") => (
    { slug, cohortName, urgency, dueAt, text }
  );
  const format = (iso: string) => formatInTimeZone(iso, timeZone);
  if (excuse !== null) return create("excused", describeExcuse(excuse));
  if (mark === "come back") return create("come back", "Come back for another checkoff");
  if (isPassed) return create("passed");
  if (hasOpenedSolution) return create("closed", "You opened the solution");
  if (opensAt !== null && nowMs < Date.parse(opensAt)) {
    const ending = dueAt === null ? "" : `. Due ${format(dueAt)}`;
    return create("not open", `Opens ${format(opensAt)}${ending}`);
  }
  if (dueAt === null) return create("open");
  const dueText = `Due ${format(dueAt)}`;
  if (!isLate(nowMs, dueAt)) return create("due", dueText);
  if (closesAt === null) return create("overdue", `${dueText}, overdue`);
  return isLate(nowMs, closesAt)
    ? create("closed", `${dueText}, closed`)
    : create("overdue", `${dueText}, overdue. Closes ${format(closesAt)}`);
}

/** Like `describeAssignment`, for a learner whose passes do not count in the cohort. */
function describeUncountedPass(
  rule: CohortRule,
  progress: Parameters<typeof describeAssignment>[1],
): Assignment {
  const assignment = describeAssignment(rule, { ...progress, isPassed: false });
  const sentences = [assignment.text, "Your pass does not count in this class: see why"];
  return { ...assignment, text: sentences.filter(Boolean).join(". ") };
}

/** Sorts assignments by urgency, and then by due time. */
export function compareAssignments(one: Assignment, other: Assignment): number {
  return URGENCIES.indexOf(one.urgency) - URGENCIES.indexOf(other.urgency) ||
    (one.dueAt ?? "never").localeCompare(other.dueAt ?? "never");
}

/**
 * Returns the names of a learner's cohorts that are not archived, with their section in each.
 *
 * @param assignments the learner's own. A test student has them without being a member.
 */
export async function listCohortNames(
  db: Database,
  learnerId: string,
  assignments: readonly Assignment[],
): Promise<string[]> {
  const cohorts = await db.selectFrom("memberships")
    .innerJoin("cohorts", "cohorts.id", "memberships.cohort_id")
    .where("memberships.learner_id", "=", learnerId)
    .where("cohorts.archived_at", "is", null)
    .select(["cohorts.name as cohortName", "memberships.section"])
    .execute();
  return [...new Set((cohorts.length > 0 ? cohorts : assignments).map(nameWithSection))].toSorted();
}
