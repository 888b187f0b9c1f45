import { generateLearnerName } from "@/server/learners/learner_name.ts";
import { createCohort, findCohort, setCohortExercise } from "@/server/classes/cohorts.ts";
import { refreshStandings } from "@/server/classes/grades/standings.ts";
import type {
  Database,
  FailedCheckTable,
  LearnerTable,
  SubmissionTable,
  VerdictTable,
} from "@/server/db/schema.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { refreshVerdictCounts } from "@/server/submissions/regrades/verdict_counts.ts";
import { Random } from "@/engine/world/random.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { listFailedChecks } from "@/server/submissions/grader/list_failed_checks.ts";
import { readSuiteSummary, type SuiteSummary } from "@/server/submissions/grader/suite_summary.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import { drawAttempts, type DrawnAttempt, drawSubmissionCounts } from "./draw_attempts.ts";

/** A graded mutant. Its verdict contains real counterexamples. */
export interface GradedMutant {
  readonly source: string;
  readonly verdict: SubmissionVerdict;
}

export interface ClassOptions {
  readonly root: string;
  readonly learners: number;
  readonly submissions: number;
  readonly seed: number;
  /**
   * Graded mutants, by exercise. They replace the last failed submissions of the first learners.
   */
  readonly examples?: ReadonlyMap<string, readonly GradedMutant[]>;
}

/**
 * Opening time of the first exercise. Each further one opens a week later, and all are due after
 * two weeks.
 */
const FIRST_OPENING_MS = Date.parse("2026-09-07T06:00:00.000Z");
const DAY_MS = 24 * 3600 * 1000;
/** Number of learners with counterexamples. The others have none, which keeps the data small. */
const LEARNERS_WITH_EXAMPLES = 200;

type Submission = Omit<SubmissionTable, "language" | "first_failure" | "is_postponed">;
type DrawnSubmission = { submission: Submission; verdict: Verdict; failures: FailedCheckTable[] };
type Verdict = Omit<VerdictTable, "grader_hash" | "engine_hash">;

/**
 * Creates a cohort with the given number of learners and submissions. They are drawn from a seed:
 * the same options give the same rows, apart from the cohort's id. Only the examples have really
 * been graded.
 *
 * @returns the cohort's id.
 */
export async function generateClass(db: Database, options: ClassOptions): Promise<string> {
  const { root, learners, seed } = options;
  const exercises = await listExercises(root);
  const suites = await Promise.all(exercises.map(({ slug }) => readSuiteSummary(root, slug)));
  const settings = {
    name: `Generated from seed ${seed}`,
    timeZone: "Europe/Berlin",
    lateRule: "percent",
    latePercent: 10,
    hiddenNames: "all",
    solutionsOpen: "passed",
  } as const;
  const slugs = exercises.map(({ slug }) => slug);
  const actorId = "generate";
  const id = await createCohort(db, settings, { actorId, slugs });
  for (const [index, slug] of slugs.entries()) {
    const [opens_at, due_at] = [0, 14].map((days) =>
      formatTime(getOpeningMs(index) + days * DAY_MS)
    );
    await setCohortExercise(db, { cohort_id: id, slug, opens_at, due_at }, actorId);
  }
  const people = await drawLearners(learners, seed);
  const { created_at } = (await findCohort(db, id))!;
  for await (
    const { members, work } of drawSubmissions(options, { people, slugs, suites })
  ) {
    await writeAndPause(db, async (transaction) => {
      await insertAll(transaction, "learners", members);
      const memberships = members.map((person) => ({
        cohort_id: id,
        learner_id: person.id,
        joined_at: created_at,
      }));
      await insertAll(transaction, "memberships", memberships);
      await insertDrawn(transaction, work);
      for (const { id: learnerId } of members) {
        await refreshVerdictCounts(transaction, { learnerId });
      }
    });
  }
  for (const slug of slugs) {
    await writeAndPause(db, (transaction) => refreshStandings(transaction, { cohortId: id, slug }));
  }
  return id;
}

/**
 * Runs a short transaction, then pauses for as long as it took. SQLite allows only one writer at a
 * time, and a running site waits no more than a few seconds.
 */
async function writeAndPause(db: Database, body: (transaction: Database) => Promise<void>) {
  const startMs = performance.now();
  await inTransaction(db, body);
  const tookMs = performance.now() - startMs;
  await new Promise((resolve) => setTimeout(resolve, tookMs));
}

function getOpeningMs(exerciseIndex: number): number {
  return FIRST_OPENING_MS + exerciseIndex * 7 * DAY_MS;
}

function formatTime(ms: number): string {
  return new Date(ms).toISOString();
}

async function drawLearners(count: number, seed: number): Promise<LearnerRow[]> {
  const ids = Array.from({ length: count }, (_, index) => `drawn-${seed}-${index}`);
  return await Promise.all(ids.map(async (id) => ({
    id,
    name: await generateLearnerName(id),
    created_at: formatTime(FIRST_OPENING_MS),
  })));
}

type LearnerRow = Pick<LearnerTable, "id" | "name" | "created_at">;

interface ClassPlan {
  readonly people: readonly LearnerRow[];
  readonly slugs: readonly string[];
  readonly suites: readonly SuiteSummary[];
}

/** Some learners with all their submissions, which are inserted together. */
interface LearnerBatch {
  readonly members: readonly LearnerRow[];
  readonly work: readonly DrawnSubmission[];
}

async function* drawSubmissions(
  options: ClassOptions,
  { people, slugs, suites }: ClassPlan,
): AsyncGenerator<LearnerBatch> {
  const random = new Random(options.seed, "class");
  const counts = drawSubmissionCounts(random, people.length * slugs.length, options.submissions);
  let members: LearnerRow[] = [];
  let work: DrawnSubmission[] = [];
  for (const [index, person] of people.entries()) {
    const skill = random.unit();
    members.push(person);
    for (const [place, slug] of slugs.entries()) {
      const checks = suites[place].allChecks;
      const attempts = drawAttempts(random, counts[index * slugs.length + place], {
        skill,
        checkCount: checks.length,
        opensMs: getOpeningMs(place),
      });
      const drawn = attempts.map((attempt) =>
        drawVerdict(random, { attempt, person, slug, checks })
      );
      if (index < LEARNERS_WITH_EXAMPLES) {
        await replaceLastFailure(drawn, options.examples?.get(slug)?.[index % 3]);
      }
      work.push(...drawn);
    }
    if (work.length > ROWS_PER_INSERT) {
      yield { members, work };
      [members, work] = [[], []];
    }
  }
  yield { members, work };
}

function drawVerdict(random: Random, { attempt, person, slug, checks }: {
  attempt: DrawnAttempt;
  person: LearnerRow;
  slug: string;
  checks: SuiteSummary["allChecks"];
}): DrawnSubmission {
  const { createdMs, failed } = attempt;
  const created_at = formatTime(createdMs);
  const id = createdMs.toString(36).padStart(9, "0") +
    [1, 2, 3].map(() => random.uint32().toString(16).padStart(8, "0")).join("").slice(0, 20);
  const passedCount = failed.length === 0 ? checks.length : failed[0];
  const score = Math.floor((100 * passedCount) / checks.length);
  const fullVerdict: SubmissionVerdict = {
    version: 1,
    slug,
    verdict: failed.length === 0 ? "passed" : "failed",
    reason: "",
    score,
    checks: failed.map((place) => ({
      name: checks[place].name,
      promise: checks[place].promise,
      verdict: "failed",
      message: RANDOM_VERDICT_MESSAGE,
      counterexample: null,
      coverage: "",
    })),
    hashes: { submission: "", grader: "", engine: "" },
    seeds: [],
    stats: { schedules: 0, events: 0, states: 0, milliseconds: 0 },
  };
  const sharedColumns = { slug, learner_id: person.id, created_at };
  return {
    submission: {
      id,
      ...sharedColumns,
      source: createSource(slug, passedCount),
      state: "done",
      turn: 0,
      deaths: 0,
      lease_owner: null,
      lease_until_ms: null,
    },
    verdict: {
      submission_id: id,
      verdict: fullVerdict.verdict,
      score,
      created_at,
      json: JSON.stringify(fullVerdict),
    },
    failures: failed.map((check, place) => ({
      submission_id: id,
      check_name: checks[check].name,
      place,
      ...sharedColumns,
      // The shape describes a counterexample, and a drawn failure has none.
      shape: "",
    })),
  };
}

const RANDOM_VERDICT_MESSAGE = "This verdict was drawn at random: nothing was graded.";

function createSource(slug: string, passedCount: number): string {
  const steps = Array.from({ length: passedCount }, (_, step) => `  step${step + 1}();\n`).join("");
  return `// ${slug}: drawn at random, not a program that could pass.\nexport function solve() {\n${steps}}\n`;
}

/** Replaces the last failed attempt by a graded mutant. */
async function replaceLastFailure(
  drawn: DrawnSubmission[],
  example: GradedMutant | undefined,
): Promise<void> {
  const lastFailure = drawn.findLast(({ verdict }) => verdict.verdict === "failed");
  if (lastFailure === undefined || example === undefined) return;
  const { id, slug, learner_id, created_at } = lastFailure.submission;
  const { source, verdict } = example;
  lastFailure.submission.source = source;
  Object.assign(lastFailure.verdict, { score: verdict.score, json: JSON.stringify(verdict) });
  lastFailure.failures = (await listFailedChecks(verdict)).map(({ check, shape }, place) => ({
    submission_id: id,
    check_name: check,
    place,
    slug,
    learner_id,
    created_at,
    shape,
  }));
}

async function insertDrawn(db: Database, drawn: readonly DrawnSubmission[]): Promise<void> {
  await insertAll(db, "submissions", drawn.map(({ submission }) => submission));
  await insertAll(db, "verdicts", drawn.map(({ verdict }) => verdict));
  await insertAll(db, "failures", drawn.flatMap(({ failures }) => failures));
}

/** Databases limit the number of parameters per statement. Each row needs at most ten. */
const ROWS_PER_INSERT = 500;

async function insertAll(
  db: Database,
  table: "learners" | "memberships" | "submissions" | "verdicts" | "failures",
  rows: readonly object[],
): Promise<void> {
  for (let start = 0; start < rows.length; start += ROWS_PER_INSERT) {
    // Ignore existing rows: the same seed creates the same learners.
    await db.insertInto(table).values(rows.slice(start, start + ROWS_PER_INSERT) as never)
      .onConflict((conflict) => conflict.doNothing()).execute();
  }
}
