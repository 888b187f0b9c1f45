/** The programs that learners carry from one exercise into the one that continues it. */
import { type LanguageName, LANGUAGES } from "@/languages/languages.ts";
import type { EarlierPart, EarlierProgram } from "@/lib/workspace/earlier_part.ts";
import { listCohortRules } from "@/server/classes/cohort_rules.ts";
import { isTooLateForPoints } from "@/server/classes/due_times/late_score.ts";
import { readSolutionOpenings } from "@/server/classes/grades/solution_openings.ts";
import type { Database } from "@/server/db/schema.ts";
import type { ExerciseEntry } from "@/server/exercises/exercises.ts";
import { isSameProgram } from "./mistakes/is_starter.ts";
import { listPassedExercises } from "./submissions.ts";

/**
 * Returns the first of `parts` with a learner's work on it, or undefined if there are none.
 *
 * @param parts the result of `listEarlierParts`.
 */
export async function loadEarlierPart(
  db: Database,
  learnerId: string | undefined,
  parts: readonly ExerciseEntry[],
): Promise<EarlierPart | undefined> {
  if (parts.length === 0) return undefined;
  const [{ slug, title }] = parts;
  if (learnerId === undefined) return { slug, title, programs: [] };
  const found = await Promise.all(
    LANGUAGES.map(({ name: language }) => findEarlierProgram(db, { learnerId, slug, language })),
  );
  const newestFirst = found.filter((program) => program !== undefined)
    .sort((one, other) => one.id < other.id ? 1 : -1);
  const graded = await findGradedPart(db, learnerId, parts);
  return {
    slug,
    title,
    programs: newestFirst.map(({ id: _, ...program }) => program),
    gradedPart: graded && { slug: graded.slug, title: graded.title },
  };
}

/** Returns whether a submission is the program that its learner carried over from `earlierSlug`. */
export async function isUntouchedCarry(
  db: Database,
  id: string,
  earlierSlug: string | undefined,
): Promise<boolean> {
  if (earlierSlug === undefined) return false;
  const submission = await db.selectFrom("submissions").where("id", "=", id)
    .select(["learner_id as learnerId", "language", "source"]).executeTakeFirst();
  if (submission === undefined) return false;
  const carried = await findEarlierProgram(db, { ...submission, slug: earlierSlug, beforeId: id });
  return carried !== undefined && isSameProgram(carried.source, submission.source);
}

interface ProgramQuery {
  readonly learnerId: string;
  readonly slug: string;
  readonly language: LanguageName;
  /** Only submissions before this one. Default: all. */
  readonly beforeId?: string;
}

async function findEarlierProgram(
  db: Database,
  { learnerId, slug, language, beforeId }: ProgramQuery,
): Promise<EarlierProgram & { readonly id: string } | undefined> {
  const latest = db.selectFrom("submissions")
    .leftJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .where("submissions.learner_id", "=", learnerId)
    .where("submissions.slug", "=", slug)
    .where("submissions.language", "=", language)
    .$if(beforeId !== undefined, (query) => query.where("submissions.id", "<", beforeId!))
    .orderBy("submissions.id", "desc")
    .select(["submissions.id", "submissions.source", "verdicts.verdict"])
    .limit(1);
  const pass = await latest.where("verdicts.verdict", "=", "passed").executeTakeFirst();
  const newest = await latest.executeTakeFirst();
  if (newest === undefined) return undefined;
  const { id, source } = pass ?? newest;
  const waiting = newest.verdict === null && { waitingSource: newest.source };
  return { id, language, source, hasPassed: pass !== undefined, ...waiting };
}

async function findGradedPart(
  db: Database,
  learnerId: string,
  parts: readonly ExerciseEntry[],
): Promise<ExerciseEntry | undefined> {
  const slugs = parts.map(({ slug }) => slug);
  const rules = await listCohortRules(db, learnerId, slugs);
  if (rules.length === 0) return undefined;
  const passedSlugs = await listPassedExercises(db, learnerId, slugs);
  const findOpening = await readSolutionOpenings(db, learnerId);
  const earning = rules.filter((rule) =>
    rule.excuse === null && findOpening(rule) === undefined && !isTooLateForPoints(rule, Date.now())
  );
  return parts.find(({ slug }) =>
    !passedSlugs.has(slug) && earning.some((rule) => rule.slug === slug)
  );
}
