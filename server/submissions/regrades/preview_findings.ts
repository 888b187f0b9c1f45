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

/** Computes the learners' grades with the findings, after late work and grades by hand. */
export async function previewFindings(
  db: Database,
  { id, slug }: Pick<RegradeTable, "id" | "slug">,
  learners: RegradableLearners,
): Promise<FindingsPreview> {
  const jobs = db.selectFrom("regrade_jobs")
    .innerJoin("submissions", "submissions.id", "regrade_jobs.submission_id")
    .where("regrade_id", "=", id)
    .where(isRegradable(learners, "submissions"));
  const rows = await jobs.select(["submission_id", "score"]).execute();
  const outcomes = new Map(
    rows.map((row) => [row.submission_id, { verdict: "failed", score: row.score! } as const]),
  );
  const learnerIds = jobs.select("submissions.learner_id");
  const changes: GradeChange[] = [];
  for (const { id: cohortId, name: cohortName } of await listClasses(db, slug, learners)) {
    const members = await db.selectFrom("memberships").where("cohort_id", "=", cohortId)
      .where("learner_id", "in", learnerIds)
      .where("learner_id", "not in", selectStaffMemberIds(db, cohortId))
      .select("learner_id").execute();
    if (members.length === 0) continue;
    const scope = { cohortId, slug, learnerIds: members.map((row) => row.learner_id) };
    const standings = await previewStandings(db, scope, outcomes);
    changes.push(...standings.map((change) => ({ ...change, cohortName })));
  }
  const passes = await db.selectFrom("deep_checks").where("slug", "=", slug)
    .where("learner_id", "in", learnerIds)
    .select(["learner_id", "state"]).execute();
  const unchecked = passes.filter(({ state }) => state !== "done");
  return { changes, uncheckedIds: [...new Set(unchecked.map((row) => row.learner_id))] };
}

/** Lists the classes that have an exercise. A verdict counts in all classes of its learner. */
async function listClasses(db: Database, slug: string, { instructorId }: RegradableLearners) {
  return await db.selectFrom("cohorts")
    .innerJoin("cohort_exercises", "cohort_exercises.cohort_id", "cohorts.id")
    .where("slug", "=", slug)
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
