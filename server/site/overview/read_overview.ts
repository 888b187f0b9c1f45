import type { Context } from "fresh";
import type { StoredCohort } from "@/server/classes/cohorts.ts";
import { countMembersByProgress } from "@/server/classes/grades/matrix.ts";
import { listCohortExerciseEntries } from "@/server/classes/load_cohort.ts";
import type { State } from "../state.ts";
import { chooseCurrentExercises, type CurrentExercises } from "./current_exercises.ts";
import { listWaitingWork, type WaitingWork } from "./waiting_work.ts";

/** The state of a cohort, in one screen. */
export interface CohortOverview {
  readonly nowMs: number;
  readonly current: CurrentExercises;
  readonly waiting: readonly WaitingWork[];
}

export async function readOverview(
  ctx: Context<State>,
  cohort: StoredCohort,
): Promise<CohortOverview> {
  const { services: { db }, isInstructor } = ctx.state;
  const nowMs = Date.now();
  const exercises = await listCohortExerciseEntries(ctx, cohort.id);
  const [progress, waiting] = await Promise.all([
    countMembersByProgress(db, cohort.id),
    listWaitingWork(db, cohort.id, exercises, isInstructor),
  ]);
  const counted = exercises.map((each) => ({
    ...each,
    begun: 0,
    passed: 0,
    ...progress.get(each.slug),
  }));
  return { nowMs, current: chooseCurrentExercises(counted, nowMs), waiting };
}
