import { expressionBuilder } from "kysely";
import { listPeople, type Person } from "../roster/list_people.ts";
import { listMembers } from "../roster/members.ts";
import { readSchedule, type Schedule } from "../due_times/schedule.ts";
import { listPendingWork } from "./pending_work.ts";
import { selectKeptAttempts } from "./kept_attempts.ts";
import { listRosterGrades } from "./roster_grades.ts";
import { listEntryStandings } from "./standings.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import type { Database, Schema, StandingState } from "@/server/db/schema.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { selectBrokenRule } from "./uncounted_submissions.ts";

/** A member's result in an exercise. */
export interface Grade {
  /** Id of the member, or of the roster entry if no member has it. */
  readonly learnerId: string;
  readonly learnerName: string;
  readonly slug: string;
  /** "not begun" if nothing was submitted. */
  readonly state: StandingState | "not begun" | "excused";
  /** From 0 to 100, after deductions for late work, or the manual grade; null if excused or pending. */
  readonly score: number | null;
  readonly isLate: boolean;
  readonly attempts: number;
  readonly firstAt: string | null;
  readonly lastAt: string | null;
  readonly passedAt: string | null;
  /** Time of the submission that counts, or would without the manual grade; null if none does. */
  readonly countedAt: string | null;
  /** Language of that submission. */
  readonly language: LanguageName | null;
  /** Time at which the exercise is due for this member, including extensions. */
  readonly dueAt: string | null;
  readonly isByHand: boolean;
  /** The reason for a manual grade. */
  readonly reason: string | null;
  /** Name on the roster; null if the member is not on it. */
  readonly rosterName: string | null;
  /** Address on the roster, or otherwise the one that the member gave when joining. */
  readonly email: string | null;
  readonly studentNumber: string | null;
  readonly section: string | null;
}

/** The part of a grade that depends on neither the roster nor the schedule. */
type Result = Omit<Grade, "dueAt" | "rosterName" | "email" | "studentNumber" | "section">;

/** The fields that an excuse replaces. Attempts and their times stay. */
const EXCUSED = {
  state: "excused",
  score: null,
  isLate: false,
  isByHand: false,
  reason: null,
  countedAt: null,
  language: null,
} as const;
const NO_ATTEMPTS = { attempts: 0, firstAt: null, lastAt: null, passedAt: null };

/** Number of members per query. Limits memory, and the time that other requests wait. */
const MEMBERS_PER_PAGE = 25;

/**
 * Returns a grade for every member and every exercise of a cohort, or for one exercise. The kept
 * scores, manual grades and excuses of unclaimed roster entries follow.
 */
export async function listGrades(db: Database, cohortId: string, slug?: string): Promise<Grade[]> {
  return (await Array.fromAsync(listGradePages(db, cohortId, { slug }))).flat();
}

/** Like `listGrades`, but yields pages of a few members each. */
export async function* listGradePages(
  db: Database,
  cohortId: string,
  { slug, section }: { readonly slug?: string; readonly section?: string },
): AsyncGenerator<Grade[]> {
  const schedule = await readSchedule(db, cohortId);
  const people = (await listPeople(db, cohortId))
    .filter((person) => section === undefined || person.section === section);
  const peopleById = new Map(people.map((person) => [person.member?.id ?? person.entryId, person]));
  const complete = (result: Result) => toGrade(result, peopleById.get(result.learnerId)!, schedule);
  const members = (await listMembers(db, cohortId)).filter(({ id }) => peopleById.has(id));
  for (const learnerIds of splitIntoBatches(members.map(({ id }) => id), MEMBERS_PER_PAGE)) {
    yield (await readResults(db, { cohortId, slug, learnerIds })).map(complete);
  }
  const rosterResults = await readRosterResults(db, cohortId, people, schedule);
  yield rosterResults.filter((each) => slug === undefined || each.slug === slug).map(complete);
}

function toGrade(result: Result, person: Person, schedule: Schedule): Grade {
  return {
    ...result,
    ...schedule.isExcused(result.learnerId, result.slug) && EXCUSED,
    dueAt: schedule.dueTimeOf(result.learnerId, result.slug),
    rosterName: person.entryId === null ? null : person.name,
    email: person.email ?? person.member?.email ?? null,
    studentNumber: person.studentNumber,
    section: person.section ?? null,
  };
}

async function readRosterResults(
  db: Database,
  cohortId: string,
  people: readonly Person[],
  schedule: Schedule,
): Promise<Result[]> {
  const standings = Map.groupBy(await listEntryStandings(db, cohortId), (each) => each.learner_id);
  const reasons = new Map((await listRosterGrades(db, cohortId)).map((each) => [each.id, each]));
  const attempts = await selectKeptAttempts(db, cohortId).select("entry_id").execute();
  const attemptsByEntry = Map.groupBy(attempts, ({ entry_id }) => entry_id);
  return people.filter(({ member }) => member === null).flatMap(({ entryId, name }) =>
    schedule.exercises.flatMap(({ slug }): Result[] => {
      const key = { learnerId: entryId!, learnerName: name, slug };
      const standing = standings.get(entryId!)?.find((each) => each.slug === slug);
      if (standing === undefined) {
        return schedule.isExcused(entryId!, slug) ? [{ ...key, ...NO_ATTEMPTS, ...EXCUSED }] : [];
      }
      const { state, score, attempts, override_id, counted_at: countedAt } = standing;
      const counted = attemptsByEntry.get(entryId!)
        ?.findLast((each) => each.slug === slug && each.createdAt === countedAt);
      return [{
        ...key,
        attempts,
        firstAt: standing.first_at,
        lastAt: standing.last_at,
        passedAt: standing.passed_at,
        state,
        score,
        countedAt,
        language: counted?.language ?? null,
        isLate: standing.is_late === 1,
        isByHand: override_id !== null,
        reason: reasons.get(override_id ?? "")?.reason ?? null,
      }];
    })
  );
}

/** Removes the scores that may still change. Their state says why: see `listPendingWork`. */
export async function* withholdPendingScores(
  db: Database,
  cohortId: string,
  pages: AsyncIterable<readonly Grade[]>,
): AsyncGenerator<Grade[]> {
  for await (const grades of pages) {
    const learnerIds = [...new Set(grades.map((grade) => grade.learnerId))];
    const pending = await listPendingWork(db, { cohortId, learnerIds });
    const pendingByLearner = Map.groupBy(pending, (work) => work.learnerId);
    yield grades.map((grade) => {
      const work = pendingByLearner.get(grade.learnerId)?.find(({ slug }) => slug === grade.slug);
      if (work === undefined) return grade;
      return {
        ...grade,
        state: work.kind === "grader error" ? "our fault" : "queued",
        score: null,
      };
    });
  }
}

/** Writes a JSON object with a cohort and its grades, one grade per line. */
export async function* writeGradesJson(
  cohort: { readonly id: string; readonly name: string; readonly timeZone: string },
  pages: AsyncIterable<readonly Grade[]>,
): AsyncGenerator<string> {
  yield `{\n"version": 1,\n"cohort": ${JSON.stringify(cohort)},\n"grades": [`;
  let isFirst = true;
  for await (const grades of pages) {
    const lines = grades.map((grade) => `\n${JSON.stringify(grade)}`).join();
    if (lines === "") continue;
    yield isFirst ? lines : `,${lines}`;
    isFirst = false;
  }
  yield "\n]\n}\n";
}

async function readResults(
  db: Database,
  { cohortId, slug, learnerIds }: {
    readonly cohortId: string;
    readonly slug?: string;
    readonly learnerIds: readonly string[];
  },
): Promise<Result[]> {
  const rows = await db.selectFrom("memberships")
    .innerJoin("learners", "learners.id", "memberships.learner_id")
    .innerJoin("cohort_exercises", "cohort_exercises.cohort_id", "memberships.cohort_id")
    .leftJoin("standings", (join) =>
      join.onRef("standings.cohort_id", "=", "memberships.cohort_id")
        .onRef("standings.learner_id", "=", "memberships.learner_id")
        .onRef("standings.slug", "=", "cohort_exercises.slug"))
    .leftJoin("overrides", "overrides.id", "standings.override_id")
    .where("memberships.cohort_id", "=", cohortId)
    .where("memberships.learner_id", "in", learnerIds)
    .$if(slug !== undefined, (query) => query.where("cohort_exercises.slug", "=", slug!))
    .orderBy("learners.name")
    .orderBy("learners.id")
    .orderBy("cohort_exercises.slug")
    .select([
      "learners.id as learnerId",
      "learners.name as learnerName",
      "cohort_exercises.slug",
      "standings.state",
      "standings.score",
      "standings.is_late as late",
      "standings.attempts",
      "standings.first_at as firstAt",
      "standings.last_at as lastAt",
      "standings.passed_at as passedAt",
      "standings.counted_at as countedAt",
      "overrides.id as overrideId",
      "overrides.reason",
    ])
    .select(({ fn, selectFrom }) =>
      fn.coalesce(
        selectCountedSubmission(cohortId).select("submissions.language"),
        selectFrom("kept_attempts as kept").whereRef("kept.learner_id", "=", "standings.learner_id")
          .whereRef("kept.slug", "=", "standings.slug")
          .whereRef("kept.created_at", "=", "standings.counted_at")
          .limit(1).select("kept.language"),
      ).as("language")
    )
    .execute();
  return rows.map(({ state, score, late, attempts, overrideId, reason, ...row }) => ({
    ...row,
    state: state ?? "not begun",
    score: score ?? 0,
    isLate: late === 1,
    attempts: attempts ?? 0,
    isByHand: overrideId !== null,
    reason,
  }));
}

/** Selects the submission that gave a row of `standings` its score. */
export function selectCountedSubmission(cohortId: string) {
  return expressionBuilder<Schema, "standings">().selectFrom("submissions")
    .whereRef("submissions.learner_id", "=", "standings.learner_id")
    .whereRef("submissions.slug", "=", "standings.slug")
    .whereRef("submissions.created_at", "=", "standings.counted_at")
    .where(selectBrokenRule(cohortId), "is", null)
    .orderBy("submissions.id", "desc")
    .limit(1);
}
