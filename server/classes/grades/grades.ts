import { listMembers } from "../roster/members.ts";
import { listRoster } from "../roster/roster.ts";
import { readSchedule } from "../due_times/schedule.ts";
import { listRosterGrades } from "./roster_grades.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import type { Database, StandingState } from "@/server/db/schema.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { selectBrokenRule } from "./uncounted_submissions.ts";

/** A member's result in an exercise. */
export interface Grade {
  /** Id of the member, or of the roster entry for a manual grade that no member has. */
  readonly learnerId: string;
  readonly learnerName: string;
  readonly slug: string;
  /** "not begun" if nothing was submitted. */
  readonly state: StandingState | "not begun";
  /** From 0 to 100, after deductions for late work, or the manual grade. */
  readonly score: number;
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
}

type RosterFields = "rosterName" | "email" | "studentNumber";

/** Number of members per query. Limits memory, and the time that other requests wait. */
const MEMBERS_PER_PAGE = 100;

/**
 * Returns a grade for every member and every exercise of a cohort, or for one exercise. The manual
 * grades of unclaimed roster entries follow.
 */
export async function listGrades(db: Database, cohortId: string, slug?: string): Promise<Grade[]> {
  const pages: Grade[][] = [];
  for await (const page of listGradePages(db, cohortId, slug)) pages.push(page);
  return pages.flat();
}

/** Like `listGrades`, but yields pages of a few members each. */
export async function* listGradePages(
  db: Database,
  cohortId: string,
  slug?: string,
): AsyncGenerator<Grade[]> {
  const members = new Map((await listMembers(db, cohortId)).map((each) => [each.id, each]));
  const entries = new Map((await listRoster(db, cohortId)).map((each) => [each.learner_id, each]));
  for (const learnerIds of splitIntoBatches([...members.keys()], MEMBERS_PER_PAGE)) {
    yield (await readGrades(db, { cohortId, slug, learnerIds })).map((grade) => {
      const entry = entries.get(grade.learnerId);
      return {
        ...grade,
        rosterName: entry?.name ?? null,
        email: entry?.email ?? members.get(grade.learnerId)!.email,
        studentNumber: entry?.student_number ?? null,
      };
    });
  }
  const rosterGrades = await readRosterGrades(db, cohortId, slug);
  if (rosterGrades.length > 0) yield rosterGrades;
}

async function readRosterGrades(db: Database, cohortId: string, slug?: string): Promise<Grade[]> {
  const grades = await listRosterGrades(db, cohortId);
  if (grades.length === 0) return [];
  const schedule = await readSchedule(db, cohortId);
  const exercises = schedule.exercises.filter((each) => slug === undefined || each.slug === slug);
  return grades.flatMap(({ id: _, entryId, name, ...grade }) => {
    const exercise = exercises.find((each) => each.slug === grade.slug);
    return exercise === undefined ? [] : [{
      learnerId: entryId,
      learnerName: name,
      rosterName: name,
      ...grade,
      ...{ isByHand: true, isLate: false, attempts: 0 },
      ...{ firstAt: null, lastAt: null, passedAt: null, countedAt: null, language: null },
      dueAt: schedule.dueTimeOf(entryId, grade.slug),
    }];
  });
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

async function readGrades(
  db: Database,
  { cohortId, slug, learnerIds }: {
    readonly cohortId: string;
    readonly slug?: string;
    readonly learnerIds: readonly string[];
  },
): Promise<Omit<Grade, RosterFields>[]> {
  const schedule = await readSchedule(db, cohortId, learnerIds);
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
    .select((each) =>
      each.selectFrom("submissions")
        .whereRef("submissions.learner_id", "=", "standings.learner_id")
        .whereRef("submissions.slug", "=", "standings.slug")
        .whereRef("submissions.created_at", "=", "standings.counted_at")
        .where(selectBrokenRule(cohortId), "is", null)
        .orderBy("submissions.id", "desc")
        .limit(1)
        .select("submissions.language")
        .as("language")
    )
    .execute();
  return rows.map(({ state, score, late, attempts, overrideId, reason, ...row }) => ({
    ...row,
    state: state ?? "not begun",
    score: score ?? 0,
    isLate: late === 1,
    attempts: attempts ?? 0,
    dueAt: schedule.dueTimeOf(row.learnerId, row.slug),
    isByHand: overrideId !== null,
    reason,
  }));
}
