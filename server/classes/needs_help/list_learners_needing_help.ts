import type { Database } from "@/server/db/schema.ts";
import { compareNames } from "@/server/people/compare_names.ts";
import { readRosterNames } from "@/server/people/roster_names.ts";
import { findHelpGroups, type HelpNeeds, type HelpScope } from "./find_help_needs.ts";
import { compareHelpReasons, describeHelpReason, type HelpReason } from "./help_rule.ts";

export interface LearnerNeedingHelp {
  readonly id: string;
  /** Name on the roster; the learner's own name if they are not on it. */
  readonly name: string;
  /** The exercise with the most urgent reason. */
  readonly slug: string;
  readonly title: string;
  /** That reason in words, such as "6 attempts without progress". */
  readonly reason: string;
  /** Number of further exercises with which the learner needs help. */
  readonly otherExercises: number;
}

export interface LearnersNeedingHelp {
  /** The most urgent ones, up to the limit. */
  readonly learners: readonly LearnerNeedingHelp[];
  readonly total: number;
  /** Number of members who are behind. */
  readonly behind: number;
}

export interface HelpQuery extends Pick<HelpScope, "section" | "schedule" | "nowMs"> {
  /** One exercise of the cohort, or all of them. */
  readonly exercises: readonly { readonly slug: string; readonly title: string }[];
  readonly limit: number;
}

/** Lists the members who need help with any of some exercises: each once, most urgent first. */
export async function listLearnersNeedingHelp(
  db: Database,
  cohortId: string,
  { exercises, limit, ...scope }: HelpQuery,
): Promise<LearnersNeedingHelp> {
  const titles = new Map(exercises.map(({ slug, title }) => [slug, title]));
  const groups = await findHelpGroups(db, cohortId, { ...scope, slugs: [...titles.keys()] });
  const ranked = rankHelpNeeds(groups.stuck, await readRosterNames(db, cohortId));
  const learners = ranked.slice(0, limit).map((each) => ({
    ...each,
    title: titles.get(each.slug)!,
    reason: describeHelpReason(each.reason),
  }));
  return { learners, total: ranked.length, behind: groups.behind.size };
}

/** Sorts the members of a group by their most urgent reason. `names` are by id, and break ties. */
export function rankHelpNeeds(
  needs: HelpNeeds,
  names: ReadonlyMap<string, string>,
): (Omit<LearnerNeedingHelp, "title" | "reason"> & { readonly reason: HelpReason })[] {
  return [...needs].map(([id, reasons]) => {
    const [slug, reason] = findMostUrgent(reasons);
    return { id, name: names.get(id) ?? "", slug, reason, otherExercises: reasons.size - 1 };
  }).sort((one, other) =>
    compareHelpReasons(one.reason, other.reason) || other.otherExercises - one.otherExercises ||
    compareNames(one.name, other.name)
  );
}

function findMostUrgent(reasons: ReadonlyMap<string, HelpReason>): [string, HelpReason] {
  return reasons.entries().reduce((most, each) =>
    compareHelpReasons(each[1], most[1]) < 0 ? each : most
  );
}
