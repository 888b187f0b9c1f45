import { createCohort, findCohort, setCohortExercise } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import type { Database, SolutionAccessRule } from "@/server/db/schema.ts";

/** The exercise of a new class, and when its solution opens. */
export interface ClassExercise {
  readonly slug: string;
  readonly solutionsOpen: SolutionAccessRule;
  readonly dueAt: string | null;
}

/** Creates a class with one exercise, and makes the learner its member. Returns the class's id. */
export async function joinClass(
  db: Database,
  learnerId: string,
  { slug, solutionsOpen, dueAt }: ClassExercise,
): Promise<string> {
  await insertLearnerIfMissing(db, { id: learnerId, name: learnerId, createdAt: "" });
  const commonFields = {
    timeZone: "UTC",
    lateRule: "mark",
    latePercent: 0,
    hiddenNames: "all",
  } as const;
  const creation = { actorId: "teacher", slugs: [slug] };
  const id = await createCohort(db, { name: "Autumn", ...commonFields, solutionsOpen }, creation);
  const times = { cohort_id: id, slug, opens_at: null, due_at: dueAt };
  await setCohortExercise(db, times, "teacher");
  await joinCohort(db, (await findCohort(db, id))!.join_code, learnerId);
  return id;
}
