import { isLessonDraft } from "@/lib/draft_name.ts";
import { formatCount } from "@/lib/format_count.ts";
import type { Database, ManualGradeTable } from "@/server/db/schema.ts";
import { hasExcuse } from "@/server/classes/due_times/excuses.ts";
import {
  type GradedAttempt,
  summarizeAttempts,
} from "@/server/classes/grades/summarize_attempts.ts";
import type { SubmissionVerdict } from "./grader/verdict.ts";

/** A learner's progress in an exercise. */
export interface ExerciseProgress {
  readonly state: "not begun" | "draft" | "waiting" | "failed" | "passed";
  readonly attempts: number;
  /** Best score, of 100; null if nothing has been graded. */
  readonly best: number | null;
  /** Time from the first draft or attempt to the first that passed; null before that. */
  readonly toPassMs: number | null;
  /** Time of the first pass. */
  readonly passedAt?: string;
  /** Names of the languages in which a submission has passed. Missing if there are none. */
  readonly passedIn?: readonly string[];
}

type Attempt = GradedAttempt & { readonly slug: string; readonly language: string };
type Draft = { readonly slug: string; readonly begun_at: string | null };
type Grade = Pick<ManualGradeTable, "id" | "slug" | "state" | "score">;

/**
 * Returns a learner's progress by exercise. Exercises without a draft, submission or grade are left
 * out.
 */
export async function listExerciseProgress(
  db: Database,
  learnerId: string,
): Promise<Map<string, ExerciseProgress>> {
  const attempts = await db.selectFrom("submissions")
    .leftJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .where("submissions.learner_id", "=", learnerId)
    .orderBy("submissions.id")
    .select(["submissions.slug", "submissions.language", "submissions.created_at as createdAt"])
    .select(["verdicts.verdict", "verdicts.score"])
    .execute();
  const allDrafts = await db.selectFrom("drafts").where("learner_id", "=", learnerId)
    .select(["slug", "begun_at"]).execute();
  const drafts = allDrafts.filter(({ slug }) => !isLessonDraft(slug));
  const grades = await db.selectFrom("overrides").where("learner_id", "=", learnerId)
    .where("withdrawn_at", "is", null)
    .where(({ not }) => not(hasExcuse("overrides")))
    .orderBy("id")
    .select(["id", "slug", "state", "score"]).execute();
  const learnerRows = { attempts: attempts as unknown as Attempt[], drafts, grades };
  const slugs = new Set([...attempts, ...drafts, ...grades].map(({ slug }) => slug));
  return new Map([...slugs].map((slug) => [slug, computeExerciseProgress(slug, learnerRows)]));
}

/**
 * Computes the progress in one exercise. Attempts and manual grades must be sorted, oldest first.
 */
export function computeExerciseProgress(slug: string, rows: {
  readonly attempts: readonly Attempt[];
  readonly drafts: readonly Draft[];
  readonly grades: readonly Grade[];
}): ExerciseProgress {
  const attempts = rows.attempts.filter((each) => each.slug === slug);
  const drafts = rows.drafts.filter((each) => each.slug === slug);
  const grade = rows.grades.findLast((each) => each.slug === slug);
  if (attempts.length === 0 && grade === undefined) {
    return { state: "draft", attempts: 0, best: null, toPassMs: null };
  }
  const summary = summarizeAttempts(attempts, TERMS_WITHOUT_COHORT, grade);
  const { state, score, first_at, passed_at } = summary;
  const begunAt = [...drafts.flatMap(({ begun_at }) => begun_at ?? []), first_at].sort()[0];
  const passes = attempts.filter(({ verdict }) => verdict === "passed");
  return {
    state: state === "passed" ? "passed" : state === "queued" ? "waiting" : "failed",
    attempts: attempts.length,
    best: state === "queued" ? null : score,
    toPassMs: passed_at === null ? null : Date.parse(passed_at) - Date.parse(begunAt!),
    ...passed_at !== null && { passedAt: passed_at },
    ...passes.length > 0 && { passedIn: [...new Set(passes.map(({ language }) => language))] },
  };
}

/** Returns the time and language of a learner's latest draft or submission, by exercise. */
export async function readLatestWork(
  db: Database,
  learnerId: string,
): Promise<Map<string, { workedAt: string; workedIn: string }>> {
  const submissions = db.selectFrom("submissions").where("learner_id", "=", learnerId)
    .groupBy(["slug", "language"])
    .select(({ fn }) => ["slug", fn.max("created_at").as("workedAt"), "language as workedIn"]);
  const rows = await db.selectFrom("drafts").where("learner_id", "=", learnerId)
    .select(["slug", "updated_at as workedAt", "language as workedIn"])
    .unionAll(submissions).orderBy("workedAt").execute();
  const exerciseRows = rows.filter(({ slug }) => !isLessonDraft(slug));
  return new Map(exerciseRows.map(({ slug, ...work }) => [slug, work]));
}

/** Returns how many runs the learner's latest passing program went through; 0 if there is none. */
export async function countPassedRuns(
  db: Database,
  learnerId: string,
  slug: string,
): Promise<number> {
  const row = await db.selectFrom("submissions")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .where("submissions.learner_id", "=", learnerId)
    .where("submissions.slug", "=", slug)
    .where("verdicts.verdict", "=", "passed")
    .orderBy("submissions.id", "desc")
    .limit(1)
    .select("verdicts.json")
    .executeTakeFirst();
  return row === undefined ? 0 : (JSON.parse(row.json) as SubmissionVerdict).stats.schedules;
}

/** Rules for late work of learners without a cohort: nothing is ever due. */
const TERMS_WITHOUT_COHORT = { dueAt: null, timeZone: "UTC", rule: "mark", percent: 0 } as const;

const MINUTE_MS = 60_000;
const DURATION_UNITS = [
  { name: "day", minutes: 24 * 60 },
  { name: "hour", minutes: 60 },
  { name: "minute", minutes: 1 },
];

/** Formats a duration in its two largest units: "2 days 3 hours". */
export function formatDuration(ms: number): string {
  let minutes = Math.round(ms / MINUTE_MS);
  if (minutes < 1) return "under a minute";
  const first = DURATION_UNITS.findIndex((unit) => minutes >= unit.minutes);
  return DURATION_UNITS.slice(first, first + 2).flatMap((unit) => {
    const count = Math.floor(minutes / unit.minutes);
    minutes -= count * unit.minutes;
    return count === 0 ? [] : [formatCount(count, unit.name)];
  }).join(" ");
}
