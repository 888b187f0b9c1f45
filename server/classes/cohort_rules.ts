import { isOwnExercise } from "@/content/places.ts";
import { DEFAULT_LANGUAGE, getLanguage, type LanguageName } from "@/languages/languages.ts";
import { listExtensions } from "./due_times/learner_due_time.ts";
import type {
  Database,
  HiddenNamesRule,
  LanguageRule,
  SolutionAccessRule,
} from "@/server/db/schema.ts";
import type { ClosingTerms } from "./due_times/late_score.ts";
import { isLate } from "./due_times/due_time.ts";
import { formatInTimeZone } from "./due_times/zoned_time.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { readSchedule } from "./due_times/schedule.ts";

/**
 * Describes when an exercise opens and is due in one of the learner's cohorts, and how late work
 * counts.
 */
export interface CohortRule {
  readonly cohortId: string;
  readonly cohortName: string;
  readonly section: string | null;
  readonly slug: string;
  readonly timeZone: string;
  readonly opensAt: string | null;
  /** When the exercise is due for the learner, including extensions. */
  readonly dueAt: string | null;
  /** The latest due time of the cohort and its sections, without extensions. */
  readonly lastSectionDueAt: string | null;
  /** The last minute in which the learner may submit; null if there is none. */
  readonly closesAt: string | null;
  /** The reason why the learner is excused, as they may see it; null if they are not. */
  readonly excuse: string | null;
  /** Reasons of the extensions, if it is due later for the learner than for their section. */
  readonly extensionReasons: readonly string[];
  readonly lateRule: "mark" | "percent" | "refuse";
  readonly latePercent: number;
  readonly hiddenNames: HiddenNamesRule;
  readonly solutionsOpen: SolutionAccessRule;
  readonly languages: LanguageRule;
}

/**
 * Returns the rules for one or several exercises in each of the learner's cohorts, except for
 * archived ones. A staff member's test student gets the rules of a member.
 */
export async function listCohortRules(
  db: Database,
  learnerId: string,
  slugs: string | readonly string[],
): Promise<CohortRule[]> {
  const rows = await db.selectFrom("cohorts")
    .innerJoin("cohort_exercises", "cohort_exercises.cohort_id", "cohorts.id")
    .where(
      "cohorts.id",
      "in",
      db.selectFrom("memberships").where("learner_id", "=", learnerId).select("cohort_id")
        .unionAll(
          db.selectFrom("student_views").where("learner_id", "=", learnerId).select("cohort_id"),
        ),
    )
    .where("cohort_exercises.slug", "in", [slugs].flat())
    .where("cohorts.archived_at", "is", null)
    .orderBy("cohorts.id")
    .select([
      "cohorts.id as cohortId",
      "cohorts.name as cohortName",
      "cohort_exercises.slug",
      "time_zone as timeZone",
      "opens_at as opensAt",
      "late_rule as lateRule",
      "late_percent as latePercent",
      "hidden_names as hiddenNames",
      "solutions_open as solutionsOpen",
      "languages",
    ])
    .execute();
  const rules: CohortRule[] = [];
  for (const [cohortId, exercises] of Map.groupBy(rows, (row) => row.cohortId)) {
    const schedule = await readSchedule(db, cohortId, [learnerId]);
    const section = schedule.sectionOf(learnerId);
    const extensions = await listExtensions(db, { cohortId, learnerId });
    for (const rule of exercises) {
      const own = extensions.filter(({ slug }) => slug === "" || slug === rule.slug);
      const dueAt = schedule.dueTimeOf(learnerId, rule.slug);
      const isExtended = dueAt !== schedule.sectionDueTime(section, rule.slug);
      rules.push({
        ...rule,
        section,
        dueAt,
        lastSectionDueAt: schedule.lastSectionDueTime(rule.slug),
        closesAt: schedule.closingTimeOf(learnerId, rule.slug),
        excuse: own.findLast(({ is_excuse }) => is_excuse)?.reason ?? null,
        extensionReasons: own.filter(({ is_excuse }) => isExtended && !is_excuse).map((
          { reason },
        ) => reason),
      });
    }
  }
  return rules;
}

/**
 * Returns when the solutions of one or several exercises open, for each real cohort that includes them
 * and is not archived. For a site's own exercises, "never" outlasts archiving. An exercise counts as
 * due when it is due for everybody on the roster.
 */
export async function listSolutionRules(
  db: Database,
  slugs: string | readonly string[],
): Promise<(Pick<CohortRule, "cohortId" | "slug" | "solutionsOpen"> & ClosingTerms)[]> {
  const ownSlugs = [slugs].flat().filter(isOwnExercise);
  const rows = await db.selectFrom("cohort_exercises")
    .innerJoin("cohorts", "cohorts.id", "cohort_exercises.cohort_id")
    .where("cohort_exercises.slug", "in", [slugs].flat())
    .where((each) =>
      ownSlugs.length === 0
        ? each("cohorts.archived_at", "is", null)
        : each("cohorts.archived_at", "is", null)
          .or(each("solutions_open", "=", "never").and("slug", "in", ownSlugs))
    )
    .where("cohorts.is_sample", "=", 0)
    .orderBy("cohorts.id")
    .select(["cohorts.id as cohortId", "slug", "solutions_open as solutionsOpen"])
    .select(["time_zone as timeZone", "late_rule as lateRule", "late_percent as latePercent"])
    .execute();
  const rules = [];
  for (const [cohortId, exercises] of Map.groupBy(rows, (row) => row.cohortId)) {
    const { personIds, dueTimeOf, closingTimeOf } = await readSchedule(db, cohortId);
    for (const rule of exercises) {
      // The unknown person "" has the cohort's own times.
      const people = new Map(["", ...personIds].map((id) => [dueTimeOf(id, rule.slug), id]));
      const dueAt = people.has(null) ? null : [...people.keys()].toSorted().at(-1)!;
      rules.push({ ...rule, dueAt, closesAt: closingTimeOf(people.get(dueAt)!, rule.slug) });
    }
  }
  return rules;
}

const RULES_STRICTEST_FIRST: readonly HiddenNamesRule[] = ["none", "failed", "all"];

/**
 * Returns which names of hidden checks a learner may see. If their cohorts differ, the strictest
 * setting applies.
 */
export async function findHiddenNamesRule(
  db: Database,
  learnerId: string,
  slug: string,
): Promise<HiddenNamesRule> {
  const rules = await listCohortRules(db, learnerId, slug);
  return RULES_STRICTEST_FIRST.find((names) =>
    rules.some(({ hiddenNames }) => hiddenNames === names)
  ) ??
    "all";
}

/** A learner's exercise, with the languages that the exercise has. */
interface OfferedExercise {
  /** Undefined for a visitor who has stored nothing. */
  readonly learnerId: string | undefined;
  readonly slug: string;
  readonly offered: readonly LanguageName[];
}

/**
 * Returns the languages in which a learner may submit to an exercise. If their cohorts require
 * different ones, they may use each of these. If the exercise has none of them, they may use the
 * default language.
 */
export async function listAllowedLanguages(
  db: Database,
  { learnerId, slug, offered }: OfferedExercise,
): Promise<readonly LanguageName[]> {
  const limits = learnerId === undefined ? [] : await listLanguageLimits(db, learnerId, slug);
  return applyLanguageLimits(limits, offered);
}

/**
 * Rejects a submission in a language that `listAllowedLanguages` does not list.
 *
 * @throws RequestError 403 with the languages to use.
 */
export async function assertLanguageAllowed(
  db: Database,
  { learnerId, slug, offered }: OfferedExercise & { readonly learnerId: string },
  language: LanguageName,
): Promise<void> {
  const limits = await listLanguageLimits(db, learnerId, slug);
  const allowed = applyLanguageLimits(limits, offered);
  if (allowed.includes(language)) return;
  const titles = allowed.map((name) => getLanguage(name).title).join(" or ");
  throw new RequestError(
    403,
    "language-not-allowed",
    `${limits[0].cohortName} does not accept ${getLanguage(language).title}. ` +
      `Write your program in ${titles}, and submit it again.`,
  );
}

async function listLanguageLimits(db: Database, learnerId: string, slug: string) {
  return (await listCohortRules(db, learnerId, slug)).filter(({ languages }) =>
    languages !== "all"
  );
}

function applyLanguageLimits(
  limits: readonly CohortRule[],
  offered: readonly LanguageName[],
): readonly LanguageName[] {
  if (limits.length === 0) return offered;
  const allowed = offered.filter((name) => limits.some(({ languages }) => languages === name));
  return allowed.length > 0 ? allowed : [DEFAULT_LANGUAGE.name];
}

/**
 * Rejects a submission if the exercise is closed in every cohort in which the learner does it:
 * before it opens, or after the learner's closing time.
 *
 * @throws RequestError 403 with the opening or closing time.
 */
export async function assertSubmissionsOpen(
  db: Database,
  { learnerId, slug }: { readonly learnerId: string; readonly slug: string },
  nowMs: number = Date.now(),
): Promise<void> {
  const rules = await listCohortRules(db, learnerId, slug);
  const reasons = rules.map((rule) => describeClosedExercise(rule, nowMs));
  // A learner who repeats the course needs to know when it opens, not when it was due last year.
  const reason = reasons.find((each) => each?.code === "not-open") ?? reasons.at(-1);
  if (reason === undefined || reasons.includes(undefined)) return;
  throw new RequestError(403, reason.code, reason.message);
}

function describeClosedExercise(rule: CohortRule, nowMs: number) {
  const { opensAt, closesAt, lateRule, timeZone, cohortName } = rule;
  if (opensAt !== null && nowMs < Date.parse(opensAt)) {
    const when = formatInTimeZone(opensAt, timeZone);
    return { code: "not-open", message: `In ${cohortName} this exercise opens ${when}.` };
  }
  if (closesAt === null || !isLate(nowMs, closesAt)) return undefined;
  const when = formatInTimeZone(closesAt, timeZone);
  const message = lateRule === "refuse"
    ? `In ${cohortName} this exercise was due ${when}. Late submissions are not accepted.`
    : `In ${cohortName} the last day for late work ended ${when}. Ask your instructor if you need more time.`;
  return { code: "too-late", message };
}
