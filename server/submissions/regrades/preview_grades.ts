import { previewStandings, type StandingChange } from "@/server/classes/grades/standings.ts";
import { selectStaffMemberIds } from "@/server/classes/roster/staff_members.ts";
import type { Database, RegradeTable } from "@/server/db/schema.ts";
import { isRegradable, type RegradableLearners } from "./stale_verdicts.ts";

/** The effect of a regrade on a member's grade in one class. */
export interface GradeChange extends StandingChange {
  readonly cohortName: string;
}

/** The effect that a dry run of findings would have if it were applied at this moment. */
export interface FindingsPreview {
  /** One for each learner and class, also if the grade stays. */
  readonly changes: readonly GradeChange[];
  /** Learners with another pass that the deep check has not finished. */
  readonly uncheckedIds: readonly string[];
}

/** A dry run, and the learners to whom it would be applied. */
interface DryRun extends Pick<RegradeTable, "id" | "slug"> {
  readonly learners: RegradableLearners;
}

/** Computes the learners' grades with the findings. */
export async function previewFindings(
  db: Database,
  { id, slug }: Pick<RegradeTable, "id" | "slug">,
  learners: RegradableLearners,
): Promise<FindingsPreview> {
  const run = { id, slug, learners };
  const changes = await previewGrades(db, run, await listClasses(db, run));
  const passes = await db.selectFrom("deep_checks").where("slug", "=", slug)
    .where("learner_id", "in", selectJobs(db, run).select("submissions.learner_id"))
    .select(["learner_id", "state"]).execute();
  const unchecked = passes.filter(({ state }) => state !== "done");
  return { changes, uncheckedIds: [...new Set(unchecked.map((row) => row.learner_id))] };
}

function selectJobs(db: Database, { id, learners }: DryRun) {
  return db.selectFrom("regrade_jobs")
    .innerJoin("submissions", "submissions.id", "regrade_jobs.submission_id")
    .where("regrade_id", "=", id)
    .where("change", "not in", ["same", "not judged"])
    .where(isRegradable(learners, "submissions"));
}

/** Computes the grades in some classes with the new verdicts, after late work and manual grades. */
async function previewGrades(
  db: Database,
  run: DryRun,
  classes: readonly { readonly id: string; readonly name: string }[],
): Promise<GradeChange[]> {
  const jobs = selectJobs(db, run);
  const rows = await jobs.select(["submission_id", "verdict", "score"]).execute();
  const outcomes = new Map(
    rows.map((row) => [row.submission_id, { verdict: row.verdict!, score: row.score! }]),
  );
  const learnerIds = jobs.select("submissions.learner_id");
  const changes: GradeChange[] = [];
  for (const { id: cohortId, name: cohortName } of classes) {
    const members = await db.selectFrom("memberships").where("cohort_id", "=", cohortId)
      .where("learner_id", "in", learnerIds)
      .where("learner_id", "not in", selectStaffMemberIds(db, cohortId))
      .select("learner_id").execute();
    if (members.length === 0) continue;
    const scope = { cohortId, slug: run.slug, learnerIds: members.map((row) => row.learner_id) };
    const standings = await previewStandings(db, scope, outcomes);
    changes.push(...standings.map((change) => ({ ...change, cohortName })));
  }
  return changes;
}

/** Lists the classes that have an exercise. An archived class takes only its own regrades. */
async function listClasses(db: Database, { slug, learners: { cohortId, instructorId } }: DryRun) {
  return await db.selectFrom("cohorts")
    .innerJoin("cohort_exercises", "cohort_exercises.cohort_id", "cohorts.id")
    .where("slug", "=", slug)
    .where((each) => each("archived_at", "is", null).or("cohorts.id", "=", cohortId))
    .$if(instructorId !== null, (query) =>
      query.where(
        "cohorts.id",
        "in",
        db.selectFrom("cohort_instructors").where("learner_id", "=", instructorId!)
          .select("cohort_id"),
      ))
    .orderBy("cohorts.id")
    .select(["cohorts.id", "cohorts.name"])
    .execute();
}
