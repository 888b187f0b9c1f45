/**
 * Checks that pages of large cohorts use indexes, and never scan a large table. Looks at the query
 * plans of both databases, with realistic tables and statistics.
 */
import assert from "node:assert/strict";
import { CompiledQuery } from "kysely";
import { writeCohortArchive } from "@/server/archives/write_cohort_archive.ts";
import { FILLED_COHORT, fillTables } from "@/tests/support/storage/fill_tables.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import {
  countStaleVerdicts,
  type GraderVersion,
  type RegradableLearners,
  selectStaleSubmissions,
} from "@/server/submissions/regrades/stale_verdicts.ts";
import { findPassingSubmissionId } from "./checkoffs/checkoffs.ts";
import {
  listUncountedPasses,
  listUncountedSubmissions,
  listUncountedWork,
} from "./grades/uncounted_submissions.ts";
import { listCheckoffStudents } from "./checkoffs/students.ts";
import { isWorkOfStaff } from "./cohort_staff.ts";
import { findCohort } from "./cohorts.ts";
import { listExerciseProgress } from "@/server/submissions/exercise_progress.ts";
import { countFailuresByDay, listExerciseStandings } from "./grades/exercise_stats.ts";
import { listGrades } from "./grades/grades.ts";
import { listOpenedHints } from "@/server/exercises/hints.ts";
import { countMembersByProgress, readCohortRevision } from "./grades/matrix.ts";
import { readMatrixView } from "./grades/read_matrix_view.ts";
import { listLearnersNeedingHelp } from "./needs_help/list_learners_needing_help.ts";
import { listClassMistakes } from "./mistakes/class_mistakes.ts";
import { refreshMistakes } from "./mistakes/refresh_mistakes.ts";
import { listMembers } from "./roster/members.ts";
import { listManualGrades } from "./grades/manual_grades.ts";
import {
  countVerdictChanges,
  findRegrade,
  listLostPasses,
  listPastVerdicts,
  listRegradeResults,
  listRegrades,
  readRegradeProgress,
} from "@/server/submissions/regrades/regrades.ts";
import type { Database } from "@/server/db/schema.ts";
import { listFinalPrograms } from "@/server/submissions/similarity/final_programs.ts";
import { refreshStandings } from "./grades/standings.ts";
import { listNewestSubmissions } from "@/server/submissions/submissions.ts";
import { listStandingsOfLearner, listSubmissionTimeline } from "./grades/timeline.ts";
import { isPostgres } from "@/server/db/in_transaction.ts";
import { findPeople } from "@/server/people/find_people.ts";
import {
  countClassFindings,
  listClassFindings,
} from "@/server/submissions/deep_checks/class_findings.ts";
import { refreshDeepChecks } from "@/server/submissions/deep_checks/refresh_deep_checks.ts";
import { countCountableFindings } from "@/server/submissions/regrades/count_findings.ts";
import { previewFindings } from "@/server/submissions/regrades/preview_grades.ts";
import { hasRegradeJobs } from "@/server/submissions/regrades/regrade_queue.ts";

/** Tables that grow with every submission, dry run or cohort. */
const LARGE_TABLES = ["submissions", "verdicts", "failures", "standings", "memberships", "learners"]
  .concat("gradings", "regrade_jobs", "verdict_history", "mistakes", "deep_checks", "drafts");

/** A partial index with only a few rows of a large table. */
const SMALL_INDEX = "grader_errors";

/** Runs some queries, and returns their SQL statements. */
async function recordStatements(
  db: Database,
  body: (db: Database) => Promise<unknown>,
): Promise<CompiledQuery[]> {
  const recordingDb = db.withPlugin({
    transformQuery: ({ node }) => node,
    transformResult: ({ result }) => Promise.resolve(result),
  });
  const executor = recordingDb.getExecutor();
  const compile = executor.compileQuery.bind(executor);
  const statements = new Map<string, CompiledQuery>();
  executor.compileQuery = (node, id) => {
    const compiled = compile(node, id);
    statements.set(compiled.sql, compiled);
    return compiled;
  };
  await body(recordingDb);
  return [...statements.values()];
}

/** Returns the tables that a statement scans completely, by rows or by an index. */
async function findScans(db: Database, statement: CompiledQuery): Promise<string[]> {
  const explain = isPostgres(db) ? "explain (format json)" : "explain query plan";
  const query = CompiledQuery.raw(`${explain} ${statement.sql}`, [...statement.parameters]);
  const { rows } = await db.executeQuery<Record<string, unknown>>(query);
  const scanned = isPostgres(db)
    ? listNodes((rows[0]["QUERY PLAN"] as { Plan: PlanNode }[])[0].Plan).filter(isFullScan)
      .map((node) => node["Relation Name"]!)
    : rows.filter(({ detail }) => !String(detail).endsWith(SMALL_INDEX)).flatMap(({ detail }) =>
      String(detail).match(/^SCAN (\w+)/)?.[1] ?? []
    );
  return scanned.filter((table) => LARGE_TABLES.includes(table));
}

/** Part of PostgreSQL's plans (https://www.postgresql.org/docs/15/using-explain.html). */
interface PlanNode {
  readonly "Node Type": string;
  readonly "Relation Name"?: string;
  readonly "Index Name"?: string;
  readonly "Index Cond"?: string;
  readonly Plans?: readonly PlanNode[];
}

function listNodes(node: PlanNode): PlanNode[] {
  return [node, ...(node.Plans ?? []).flatMap(listNodes)];
}

function isFullScan(node: PlanNode): boolean {
  if (node["Index Name"] === SMALL_INDEX) return false;
  const type = node["Node Type"];
  return type === "Seq Scan" || (/^Index (?:Only )?Scan/.test(type) && !("Index Cond" in node));
}

const SLUGS = ["vector-clock", "gcounter"];
const { cohort, learner, regrade } = FILLED_COHORT;
const slug = "gcounter";
const NOW: GraderVersion = { slug, graderHash: "g2", engineHash: "e" };
const COHORT: RegradableLearners = { cohortId: cohort, instructorId: "l1" };
const EVERYBODY: RegradableLearners = { cohortId: null, instructorId: null };
const of = { cohortId: cohort, learnerId: learner, slug };

type RunQuery = (db: Database) => Promise<unknown>;

const readMatrix = (query: string): RunQuery => (db) =>
  readMatrixView(db, cohort, {
    exercises: SLUGS.map((slug) => ({ slug, title: slug })),
    params: new URLSearchParams(query),
  });

const selectForRegrade = (scope: "all" | "latest" | "best"): RunQuery => (db) =>
  selectStaleSubmissions(db, NOW, { scope, learners: COHORT }).select("submissions.id").execute();

const QUERIES: Readonly<Record<string, RunQuery>> = {
  "the matrix": readMatrix(""),
  "the matrix by points": readMatrix("sort=points"),
  "the matrix by an exercise": readMatrix(`sort=${slug}`),
  "who is stuck": readMatrix("progress=stuck&q=a"),
  "who has not begun": readMatrix("progress=not begun&section=A"),
  "who has only a draft": readMatrix("progress=only draft"),
  "how many have passed": (db) => countMembersByProgress(db, cohort),
  "whether something has changed": (db) => readCohortRevision(db, cohort),
  "the class": (db) => findCohort(db, cohort),
  "its members": (db) => listMembers(db, cohort),
  "its mistakes": (db) => listClassMistakes(db, cohort, { slugs: SLUGS, limit: 3 }),
  "a verdict's mistake": (db) => refreshMistakes(db, { learnerId: learner, slug }),
  "a verdict's deep check": (db) => refreshDeepChecks(db, { learnerId: learner, slug }),
  "its findings": (db) => countClassFindings(db, cohort, SLUGS),
  "an exercise's findings": (db) => listClassFindings(db, cohort, slug),
  "findings that may count": (db) => countCountableFindings(db, NOW, COHORT),
  "what they would change": (db) => previewFindings(db, { id: regrade, slug }, COHORT),
  "whether a dry run waits": (db) => hasRegradeJobs(db, [slug]),
  "failures by day": (db) => countFailuresByDay(db, cohort, slug),
  "an exercise's standings": (db) => listExerciseStandings(db, cohort, slug),
  "who needs help": (db) =>
    listLearnersNeedingHelp(db, cohort, { exercises: [{ slug, title: "" }], limit: 20 }),
  "a search for members": (db) => findPeople(db, "a", cohort),
  "the newest submissions of some learners": (db) =>
    listNewestSubmissions(db, { limit: 20, learnerIds: [learner] }),
  "a learner's way": (db) => listSubmissionTimeline(db, { learnerId: learner, slug, limit: 20 }),
  "a learner's standings": (db) => listStandingsOfLearner(db, cohort, learner),
  "a learner's grades by hand": (db) => listManualGrades(db, of),
  "the list of checkoffs": (db) => listCheckoffStudents(db, cohort, slug),
  "the program of a checkoff": (db) =>
    findPassingSubmissionId(db, { cohort_id: cohort, learner_id: learner, slug }),
  "a learner's hints": (db) => listOpenedHints(db, learner, slug),
  "a learner's progress": (db) => listExerciseProgress(db, learner),
  "submissions that do not count": (db) => listUncountedSubmissions(db, learner, slug),
  "passes that do not count": (db) => listUncountedPasses(db, learner, [slug]),
  "members whose work does not count": (db) => listUncountedWork(db, cohort, [slug]),
  "a verdict's standing": (db) => refreshStandings(db, { learnerId: learner, slug }),
  "the newest submissions": (db) => listNewestSubmissions(db, { limit: 20, before: "s120000" }),
  "the newest submissions in an instructor's classes": (db) =>
    listNewestSubmissions(db, { limit: 20, staffId: learner }),
  "whether somebody teaches a learner": (db) =>
    isWorkOfStaff(db, { learnerId: learner, slug }, "eve"),
  "grades": (db) => listGrades(db, cohort),
  "grades of an exercise": (db) => listGrades(db, cohort, slug),
  "the archive": async (db) => {
    const archive = writeCohortArchive(db, (await findCohort(db, cohort))!);
    for await (const _ of archive) { /* The archive's content has its own tests. */ }
  },
  "a class's programs": (db) => Array.fromAsync(listFinalPrograms(db, { slug, cohortId: cohort })),
  "what is old in a class": (db) => countStaleVerdicts(db, [NOW], COHORT),
  "what a trial of a class takes": selectForRegrade("all"),
  "each one's latest": selectForRegrade("latest"),
  "each one's best": selectForRegrade("best"),
  "all regrades": (db) => listRegrades(db, { limit: 5 }),
  "a regrade": (db) => findRegrade(db, regrade),
  "how far it is": (db) => readRegradeProgress(db, regrade),
  "what it changes": (db) => countVerdictChanges(db, regrade),
  "both verdicts": (db) =>
    listRegradeResults(db, regrade, { change: "higher", after: "", limit: 25 }),
  "a submission's past": (db) => listPastVerdicts(db, "s100007"),
  "lost passes": (db) => listLostPasses(db, learner, slug),
};

/** Queries that may scan whole tables, which have only one small row for each learner. */
const QUERIES_THAT_SCAN: Readonly<Record<string, readonly [RunQuery, readonly string[]]>> = {
  "what is old of everybody": [(db) => countStaleVerdicts(db, [NOW], EVERYBODY), ["gradings"]],
};

Deno.test("no query of a cohort page scans a large table", () =>
  withDatabase(async (db) => {
    await fillTables(db);
    const queries = { ...QUERIES, ...QUERIES_THAT_SCAN };
    const complaints: string[] = [];
    for (const [name, query] of Object.entries(queries)) {
      const [run, allowed] = Array.isArray(query) ? query : [query, []];
      const statements = await recordStatements(db, run);
      assert.ok(statements.length > 0, name);

      for (const statement of statements) {
        const scans = (await findScans(db, statement)).filter((table) => !allowed.includes(table));
        if (scans.length > 0) {
          complaints.push(`${name} reads all of ${scans.join()}: ${statement.sql}`);
        }
      }
    }
    assert.deepEqual(complaints, []);
  }));

Deno.test("findScans() reports queries that scan a large table", () =>
  withDatabase(async (db) => {
    const bySource: RunQuery = (db) =>
      db.selectFrom("submissions").where("source", "=", "x").select("id").execute();
    const allIds: RunQuery = (db) =>
      db.selectFrom("submissions").select("id").orderBy("id").execute();

    for (const query of [bySource, allIds]) {
      const [statement] = await recordStatements(db, query);
      assert.deepEqual(await findScans(db, statement), ["submissions"]);
    }
  }));
