import { ROOT } from "@/files/root.ts";
import type { Stage } from "@/lib/stages/stage.ts";
import type { Database } from "@/server/db/schema.ts";
import { readStages } from "@/server/exercises/read_stages.ts";
import { type ExerciseScope, selectUnpassed } from "./select_unpassed.ts";

/** Stands for the stage of a program that does not load, or has not been run yet. */
const UNKNOWN_STAGE = 0;

/** The members whose latest graded programs fail first in the same stage. */
export interface ClassStage {
  /** See `MistakeTable.stage` and `UNKNOWN_STAGE`. */
  readonly stage: number;
  readonly label: string;
  readonly learnerIds: readonly string[];
}

/**
 * Divides the members who have not passed yet by stage. Lists every stage, also an empty one, and
 * nothing for an exercise without stages.
 *
 * @param scope its slug must be one of the cohort's, since it becomes part of a path.
 */
export async function listClassStages(
  db: Database,
  cohortId: string,
  { slug, section }: ExerciseScope,
): Promise<ClassStage[]> {
  const stages = await readStages(ROOT, slug);
  if (stages.length === 0) return [];
  const rows = await selectUnpassed(db, cohortId, section).where("standings.slug", "=", slug)
    .select(["standings.learner_id", "mistakes.stage"]).execute();
  const numbers = Array.from({ length: stages.length + 1 }, (_, index) => index + 1);
  const byStage = Map.groupBy(
    rows,
    ({ stage }) => numbers.find((number) => number === stage) ?? UNKNOWN_STAGE,
  );
  if (byStage.has(UNKNOWN_STAGE)) numbers.push(UNKNOWN_STAGE);
  return numbers.map((stage) => ({
    stage,
    label: describeStage(stages, stage),
    learnerIds: byStage.get(stage)?.map(({ learner_id }) => learner_id) ?? [],
  }));
}

/** Returns, for example, "Stage 2: Votes". */
export function describeStage(stages: readonly Stage[], number: number): string {
  if (number === stages.length + 1) return "After the last stage";
  const stage = stages[number - 1];
  return stage === undefined ? "Stage unknown" : `Stage ${number}: ${stage.title}`;
}
