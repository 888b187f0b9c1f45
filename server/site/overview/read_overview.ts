import type { Context } from "fresh";
import type { StoredCohort } from "@/server/classes/cohorts.ts";
import { countStandings } from "@/server/classes/grades/matrix.ts";
import {
  type CohortExerciseEntry,
  listCohortExerciseEntries,
} from "@/server/classes/load_cohort.ts";
import { type ClassMistake, listClassMistakes } from "@/server/classes/mistakes/class_mistakes.ts";
import {
  type LearnersNeedingHelp,
  listLearnersNeedingHelp,
} from "@/server/classes/needs_help/list_learners_needing_help.ts";
import type { State } from "../state.ts";
import { chooseCurrentExercises, type CurrentExercises } from "./current_exercises.ts";
import { listWaitingWork, type WaitingWork } from "./waiting_work.ts";

// The page must fit a laptop's screen.
const MISTAKES_MAX = 3;
const NAMES_PER_MISTAKE_MAX = 3;
const LEARNERS_NEEDING_HELP_MAX = 5;

/** The state of a cohort, in one screen. */
export interface CohortOverview {
  readonly nowMs: number;
  readonly exercises: readonly CohortExerciseEntry[];
  readonly current: CurrentExercises;
  readonly mistakes: readonly ClassMistake[];
  readonly help: LearnersNeedingHelp;
  readonly waiting: readonly WaitingWork[];
}

export async function readOverview(
  ctx: Context<State>,
  cohort: StoredCohort,
): Promise<CohortOverview> {
  const { services: { db }, isInstructor } = ctx.state;
  const nowMs = Date.now();
  const exercises = await listCohortExerciseEntries(ctx, cohort.id);
  const [standings, mistakes, help, waiting] = await Promise.all([
    countStandings(db, cohort.id),
    listClassMistakes(db, cohort.id, {
      slugs: exercises.map(({ slug }) => slug),
      limit: MISTAKES_MAX,
      namesMax: NAMES_PER_MISTAKE_MAX,
    }),
    listLearnersNeedingHelp(db, cohort.id, { exercises, limit: LEARNERS_NEEDING_HELP_MAX, nowMs }),
    listWaitingWork(db, cohort.id, exercises, isInstructor),
  ]);
  const counted = exercises.map((each) => ({
    ...each,
    begun: 0,
    passed: 0,
    ...standings.find(({ slug }) => slug === each.slug),
  }));
  const current = chooseCurrentExercises(counted, nowMs);
  return { nowMs, exercises, current, mistakes, help, waiting };
}
