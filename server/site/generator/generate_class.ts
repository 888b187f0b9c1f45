import { hashText } from "@/engine/world/hash_text.ts";
import { Random } from "@/engine/world/random.ts";
import { LANGUAGES } from "@/languages/languages.ts";
import { changeCohortExercises, createCohort } from "@/server/classes/cohorts.ts";
import { refreshStandings } from "@/server/classes/grades/standings.ts";
import { refreshMistakes } from "@/server/classes/mistakes/refresh_mistakes.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database, Schema } from "@/server/db/schema.ts";
import { listExercises, readExercise } from "@/server/exercises/exercises.ts";
import { MADE_UP_ID_PREFIX } from "@/server/people/made_up_learners.ts";
import { refreshVerdictCounts } from "@/server/submissions/regrades/verdict_counts.ts";
import { newId } from "../../new_id.ts";
import {
  ACTOR_ID,
  addCheckoffs,
  addExtensions,
  addSectionTimes,
  SECTIONS,
} from "./add_staff_work.ts";
import { drawAttempts, drawEfforts, type DrawnAttempt } from "./draw_attempts.ts";
import { type DrawnPerson, drawPeople } from "./draw_people.ts";
import { type PlannedExercise, planTerm, TIME_ZONE } from "./plan_term.ts";
import { type ExercisePrograms, type GradedMutant, preparePrograms } from "./programs.ts";

export type { GradedMutant };

export interface ClassOptions {
  readonly root: string;
  /** Number of members. The roster also has a few people who have not joined. */
  readonly learners: number;
  readonly submissions: number;
  readonly seed: number;
  /** Default: all exercises. */
  readonly slugs?: readonly string[];
  /** Id of the instructor whose sample class this becomes. Its members all write TypeScript. */
  readonly sampleFor?: string;
  /** The exercise that is due next. Default: the last one, so that all have submissions. */
  readonly currentSlug?: string;
  /** Default: the current time. */
  readonly nowMs?: number;
  /** Graded solutions and mutants, with the most common mistakes first. */
  readonly examples?: readonly GradedMutant[];
}

/**
 * Number of submissions that are all examples. After these, only a learner's last attempt at an
 * exercise is one, which keeps the data small.
 */
const FULL_HISTORY_SUBMISSIONS = 4_000;
const NOT_JOINED_SHARE = 0.03;
const DRAFT_AGE_MS_MAX = 2 * 24 * 3_600_000;
/** Databases limit the number of parameters per statement. Each row needs about ten. */
const ROWS_PER_INSERT = 500;
const DRAWN_ID_PREFIX = "drawn-";

/**
 * Creates a cohort in the middle of its term. Its people and submissions are drawn from a seed: the
 * same options give the same ones. Only the examples have really been graded.
 *
 * @returns the cohort's id.
 */
export async function generateClass(db: Database, options: ClassOptions): Promise<string> {
  const { root, learners, seed, slugs, sampleFor, nowMs = Date.now() } = options;
  const exercises = (await listExercises(root)).filter(({ slug }) => slugs?.includes(slug) ?? true);
  const { currentSlug = exercises.at(-1)!.slug } = options;
  const term = planTerm(exercises, currentSlug, nowMs);
  const startAt = formatTime(term[0].opensMs);
  const actorId = sampleFor ?? ACTOR_ID;
  const isSample = sampleFor !== undefined;
  const cohortId = await createPlannedCohort(db, term, { seed, actorId, isSample });
  const random = new Random(seed, "class");
  const people = drawPeople(random, Math.ceil(learners * (1 + NOT_JOINED_SHARE)), term[0].week)
    .map((person, index) => ({ ...person, section: SECTIONS[index % SECTIONS.length] }));
  // A class of another time gets its own learners, whose submissions fit its due times.
  const members = people.slice(0, learners).map((person, index): Member =>
    sampleFor === undefined
      ? { ...person, id: `${DRAWN_ID_PREFIX}${seed}-${nowMs.toString(36)}-${index}` }
      : { ...person, id: MADE_UP_ID_PREFIX + newId(), ownName: person.name, language: "typescript" }
  );
  const openExercises = term.filter(({ opensMs }) => opensMs <= nowMs);
  for await (const batch of drawWork(random, { ...options, nowMs }, { members, openExercises })) {
    await writeAndPause(db, async (transaction) => {
      await insertMembers(transaction, batch.members, { cohortId, startAt });
      await insertWork(transaction, batch.work);
      for (const { id } of batch.members) {
        await refreshVerdictCounts(transaction, { learnerId: id });
        await refreshMistakes(transaction, { learnerId: id });
      }
    });
  }
  await insertRoster(db, people.slice(learners), { cohortId, startAt });
  for (const { slug } of openExercises) {
    await writeAndPause(db, (transaction) => refreshStandings(transaction, { cohortId, slug }));
  }
  await insertUnsubmittedDrafts(db, members, { root, cohortId, slug: currentSlug, nowMs });
  await addCheckoffs(db, random, { cohortId, actorId, slug: currentSlug, nowMs });
  const learnerIds = members.map(({ id }) => id);
  await addExtensions(db, random, { cohortId, actorId, slug: currentSlug, learnerIds });
  return cohortId;
}

/** Returns whether a database has any learner or cohort that `deno task generate` did not add. */
export async function hasRealData(db: Database): Promise<boolean> {
  const pattern = `${DRAWN_ID_PREFIX}%`;
  const generated = db.selectFrom("memberships").where("learner_id", "like", pattern)
    .select("cohort_id");
  const row = await db.selectFrom("learners").where("id", "not like", pattern).select("id")
    .unionAll(db.selectFrom("cohorts").where("id", "not in", generated).select("id"))
    .limit(1).executeTakeFirst();
  return row !== undefined;
}

async function createPlannedCohort(
  db: Database,
  term: readonly PlannedExercise[],
  { seed, actorId, isSample }: { seed: number; actorId: string; isSample: boolean },
): Promise<string> {
  const settings = {
    name: `Distributed Systems (generated, seed ${seed})`,
    timeZone: TIME_ZONE,
    lateRule: "percent",
    latePercent: 10,
    hiddenNames: "all",
    solutionsOpen: "passed",
  } as const;
  const id = await createCohort(db, settings, { actorId, slugs: [], isSample });
  await db.updateTable("cohorts").set({ created_at: formatTime(term[0].opensMs) })
    .where("id", "=", id).execute();
  const set = term.map(({ slug, opensMs, dueMs }) => ({
    cohort_id: id,
    slug,
    opens_at: formatTime(opensMs),
    due_at: formatTime(dueMs),
  }));
  await changeCohortExercises(db, id, { set, removed: [] }, { actorId });
  await addSectionTimes(db, id);
  return id;
}

/**
 * Runs a short transaction, then pauses for as long as it took. SQLite allows only one writer at a
 * time, and a running site waits no more than a few seconds.
 */
async function writeAndPause(db: Database, body: (transaction: Database) => Promise<void>) {
  if (db.isTransaction) return await body(db);
  const startMs = performance.now();
  await inTransaction(db, body);
  const tookMs = performance.now() - startMs;
  await new Promise((resolve) => setTimeout(resolve, tookMs));
}

function formatTime(ms: number): string {
  return new Date(ms).toISOString();
}

type Student = DrawnPerson & { readonly section: string };
type Member = Student & { readonly id: string };
type MemberAttempt = DrawnAttempt & { readonly learnerId: string };

/** Yields a few members at a time, with all their attempts. */
async function* drawWork(
  random: Random,
  { root, submissions: total, examples = [], nowMs }: ClassOptions & { readonly nowMs: number },
  plan: { readonly members: readonly Member[]; readonly openExercises: readonly PlannedExercise[] },
): AsyncGenerator<{ members: Member[]; work: MemberAttempt[] }> {
  const programsByKey = new Map<string, ExercisePrograms>();
  for (const { slug } of plan.openExercises) {
    const own = examples.filter(({ verdict }) => verdict.slug === slug);
    for (const { name: language } of LANGUAGES) {
      const programs = await preparePrograms({ root, slug, language, examples: own });
      programsByKey.set(`${slug} ${language}`, programs);
    }
  }
  const efforts = drawEfforts(random, {
    people: plan.members,
    exercises: plan.openExercises,
    total,
  });
  let batch = { members: [] as Member[], work: [] as MemberAttempt[] };
  let count = 0;
  for (const [index, member] of plan.members.entries()) {
    batch.members.push(member);
    for (const effort of efforts[index]) {
      const programs = programsByKey.get(`${effort.exercise.slug} ${member.language}`)!;
      const attempts = drawAttempts(random, effort, { programs, nowMs });
      for (const [place, { createdMs, program }] of attempts.entries()) {
        const isKept = ++count <= FULL_HISTORY_SUBMISSIONS || place === attempts.length - 1;
        const stored = isKept ? program : program.placeholder ?? program;
        batch.work.push({ learnerId: member.id, createdMs, program: stored });
      }
    }
    if (batch.work.length + batch.members.length > ROWS_PER_INSERT) {
      yield batch;
      batch = { members: [], work: [] };
    }
  }
  yield batch;
}

interface CohortStart {
  readonly cohortId: string;
  readonly startAt: string;
}

async function insertMembers(db: Database, members: readonly Member[], start: CohortStart) {
  const { cohortId: cohort_id, startAt } = start;
  await insertAll(
    db,
    "learners",
    members.map(({ id, ownName }) => ({ id, name: ownName, created_at: startAt })),
  );
  await insertAll(
    db,
    "memberships",
    members.map(({ id, email, section }) => (
      { cohort_id, learner_id: id, joined_at: startAt, email, section }
    )),
  );
  await insertRoster(db, members, start);
}

async function insertRoster(
  db: Database,
  people: readonly (Student & { readonly id?: string })[],
  { cohortId, startAt }: CohortStart,
): Promise<void> {
  const entries = people.map(({ id, name, email, studentNumber, section }) => ({
    id: newId(),
    cohort_id: cohortId,
    name,
    email,
    student_number: studentNumber,
    section,
    learner_id: id ?? null,
    added_at: startAt,
  }));
  await insertAll(db, "roster", entries);
}

async function insertWork(db: Database, work: readonly MemberAttempt[]): Promise<void> {
  const rows = work.map(({ learnerId, createdMs, program }, index) => {
    const { source, verdict, json, failures } = program;
    const id = createdMs.toString(36).padStart(9, "0") +
      [learnerId, `${learnerId} ${verdict.slug}`, `${learnerId} ${index}`]
        .map((text) => hashText(text).toString(16).padStart(8, "0")).join("");
    const created_at = formatTime(createdMs);
    const shared = { slug: verdict.slug, learner_id: learnerId, created_at };
    const language = verdict.language ?? "typescript";
    return {
      submission: {
        ...{ id, ...shared, language, source, state: "done", turn: 0, deaths: 0 },
        passed_checks: program.passedChecks,
      },
      verdict: {
        submission_id: id,
        verdict: verdict.verdict,
        score: verdict.score,
        json,
        created_at,
        grader_hash: verdict.hashes.grader,
        engine_hash: verdict.hashes.engine,
      },
      failures: failures.map(({ check }, place) => (
        { submission_id: id, check_name: check, place, shape: "", ...shared }
      )),
    };
  });
  await insertAll(db, "submissions", rows.map(({ submission }) => submission));
  await insertAll(db, "verdicts", rows.map(({ verdict }) => verdict));
  await insertAll(db, "failures", rows.flatMap(({ failures }) => failures));
  // The editor keeps a learner's last program as their draft.
  const drafts = rows.map(({ submission: { learner_id, slug, language, source, created_at } }) => {
    const draft = { learner_id, slug, language, source, version: 1, updated_at: created_at };
    return [`${learner_id} ${slug}`, draft] as const;
  });
  await insertAll(db, "drafts", [...new Map(drafts).values()]);
}

/** Gives a draft to half of the active members who have submitted nothing for an exercise. */
async function insertUnsubmittedDrafts(
  db: Database,
  members: readonly Member[],
  { root, cohortId, slug, nowMs }: { root: string; cohortId: string; slug: string; nowMs: number },
): Promise<void> {
  const begun = await db.selectFrom("standings").where("cohort_id", "=", cohortId)
    .where("slug", "=", slug).select("learner_id").execute();
  const begunIds = new Set(begun.map(({ learner_id }) => learner_id));
  const others = members.filter(({ id, lastWeek }) => lastWeek >= 0 && !begunIds.has(id));
  const source = (await readExercise(root, slug))!.starter;
  const drafts = others.slice(0, Math.ceil(others.length / 2)).map(({ id, email }) => {
    const updated_at = formatTime(nowMs - hashText(email) % DRAFT_AGE_MS_MAX);
    return { learner_id: id, slug, source, version: 1, updated_at };
  });
  await insertAll(db, "drafts", drafts);
}

async function insertAll(
  db: Database,
  table: keyof Schema,
  rows: readonly object[],
): Promise<void> {
  for (let start = 0; start < rows.length; start += ROWS_PER_INSERT) {
    // Ignore existing rows: the same options create the same learners.
    await db.insertInto(table).values(rows.slice(start, start + ROWS_PER_INSERT) as never)
      .onConflict((conflict) => conflict.doNothing()).execute();
  }
}
