import type { CheckoffTable, Database } from "@/server/db/schema.ts";
import type { CohortRule } from "./cohort_rules.ts";
import { isLate } from "./due_times/due_time.ts";
import { formatInTimeZone } from "./due_times/zoned_time.ts";

/** States of an assigned exercise, the most urgent first. */
const URGENCIES = ["come back", "due", "overdue", "open", "not open", "closed", "passed"] as const;

/** An exercise in one of a learner's cohorts, as their list shows it. */
export interface Assignment {
  readonly cohortId: string;
  readonly cohortName: string;
  /** "overdue": late work is still accepted. "closed": it is refused. */
  readonly urgency: typeof URGENCIES[number];
  readonly dueAt: string | null;
  /** Says what is expected and when. Empty if there is nothing to say. */
  readonly text: string;
}

/** @param mark the learner's newest checkoff mark. */
export function describeAssignment(rule: CohortRule, { isPassed, mark, nowMs }: {
  readonly isPassed: boolean;
  readonly mark: CheckoffTable["mark"] | undefined;
  readonly nowMs: number;
}): Assignment {
  const { cohortId, cohortName, opensAt, dueAt, timeZone, lateRule } = rule;
  const create = (urgency: Assignment["urgency"], text = "") => (
    { cohortId, cohortName, urgency, dueAt, text }
  );
  const format = (iso: string) => formatInTimeZone(iso, timeZone);
  if (mark === "come back") return create("come back", "Come back for another checkoff");
  if (isPassed) return create("passed");
  if (opensAt !== null && nowMs < Date.parse(opensAt)) {
    const ending = dueAt === null ? "" : `. Due ${format(dueAt)}`;
    return create("not open", `Opens ${format(opensAt)}${ending}`);
  }
  if (dueAt === null) return create("open");
  const dueText = `Due ${format(dueAt)}`;
  if (!isLate(nowMs, dueAt)) return create("due", dueText);
  const urgency = lateRule === "refuse" ? "closed" : "overdue";
  return create(urgency, `${dueText}, ${urgency}`);
}

/** Like `describeAssignment`, for a learner whose passes do not count in the cohort. */
export function describeUncountedPass(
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
 * Returns the names of a learner's cohorts that are not archived.
 *
 * @param rules the learner's rules. A test student has them without being a member.
 */
export async function listCohortNames(
  db: Database,
  learnerId: string,
  rules: readonly CohortRule[],
): Promise<string[]> {
  const cohorts = await db.selectFrom("memberships")
    .innerJoin("cohorts", "cohorts.id", "memberships.cohort_id")
    .where("memberships.learner_id", "=", learnerId)
    .where("cohorts.archived_at", "is", null)
    .select("cohorts.name as cohortName")
    .execute();
  return [...new Set([...cohorts, ...rules].map(({ cohortName }) => cohortName))].toSorted();
}
