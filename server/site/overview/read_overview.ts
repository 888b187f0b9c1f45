import type { Context } from "fresh";
import type { StoredCohort } from "@/server/classes/cohorts.ts";
import { countStandings } from "@/server/classes/grades/matrix.ts";
import { listUnsubmittedDrafts } from "@/server/classes/grades/unsubmitted_drafts.ts";
import {
  type CohortExerciseEntry,
  listCohortExerciseEntries,
} from "@/server/classes/load_cohort.ts";
import { type ClassMistake, listClassMistakes } from "@/server/classes/mistakes/class_mistakes.ts";
import {
  type LearnersNeedingHelp,
  listLearnersNeedingHelp,
} from "@/server/classes/needs_help/list_learners_needing_help.ts";
import { isLate } from "@/server/classes/due_times/due_time.ts";
import { readSchedule, type Schedule } from "@/server/classes/due_times/schedule.ts";
import {
  listSharedDueTimes,
  type SharedDueTime,
} from "@/server/classes/due_times/shared_due_times.ts";
import { type ClassStage, listClassStages } from "@/server/classes/mistakes/class_stages.ts";
import { listMemberIds } from "@/server/classes/roster/list_member_ids.ts";
import { readSectionFilter, type SectionFilter } from "@/server/classes/sections/SectionField.tsx";
import type { Database } from "@/server/db/schema.ts";
import type { State } from "../state.ts";
import {
  chooseCurrentExercises,
  type CurrentExercises,
  type ExerciseCounts,
} from "./current_exercises.ts";
import { listWaitingWork, type OverviewScope, type WaitingWork } from "./waiting_work.ts";
import { giveWay } from "@/server/give_way.ts";

// The page must fit a laptop's screen.
const MISTAKES_MAX = 3;
const NAMES_PER_MISTAKE_MAX = 3;
const LEARNERS_NEEDING_HELP_MAX = 5;

/** An exercise whose `due_at` is the next of its due times, or the last if all have passed. */
export interface OverviewExercise extends ExerciseCounts {
  readonly dueTimes: readonly SharedDueTime[];
  /** Number of members who are not excused. */
  readonly members: number;
  /** Number of excused people, joined or not. */
  readonly excused: number;
}

/** The state of a cohort or section, in one screen. */
export interface CohortOverview {
  readonly nowMs: number;
  readonly exercises: readonly CohortExerciseEntry[];
  readonly filter: SectionFilter;
  readonly current: CurrentExercises<OverviewExercise>;
  /** The current exercise with stages that the most members are working on. Only one fits. */
  readonly staged?: { readonly slug: string; readonly stages: readonly ClassStage[] };
  readonly mistakes: readonly ClassMistake[];
  readonly help: LearnersNeedingHelp;
  /** The exercises for which somebody has only a draft, the most urgent first. */
  readonly drafted: readonly OverviewExercise[];
  readonly waiting: readonly WaitingWork[];
}

export async function readOverview(
  ctx: Context<State>,
  cohort: StoredCohort,
): Promise<CohortOverview> {
  const { services: { db }, isInstructor } = ctx.state;
  const nowMs = Date.now();
  const exercises = await listCohortExerciseEntries(ctx, cohort.id);
  const filter = await readSectionFilter(db, cohort.id, ctx.url.searchParams);
  const { section } = filter;
  const schedule = await readSchedule(db, cohort.id);
  const scope = { cohortId: cohort.id, section, exercises, schedule };
  const counted = await countPeople(db, scope, nowMs);
  const current = chooseCurrentExercises(counted, nowMs);
  const allCurrent = [...current.exercises, ...current.leftOut];
  const [mistakes, help, waiting] = await Promise.all([
    listClassMistakes(db, cohort.id, {
      slugs: allCurrent.map(({ slug }) => slug),
      section,
      joinsWaiting: true,
      limit: MISTAKES_MAX,
      namesMax: NAMES_PER_MISTAKE_MAX,
    }),
    listLearnersNeedingHelp(db, cohort.id, {
      exercises,
      section,
      schedule,
      limit: LEARNERS_NEEDING_HELP_MAX,
      nowMs,
    }),
    listWaitingWork(db, scope, isInstructor),
  ]);
  const drafted = listDraftedExercises(counted, { allCurrent, schedule, nowMs });
  const staged = await findStagedExercise(db, scope, current.exercises);
  return { nowMs, exercises, filter, current, staged, mistakes, help, drafted, waiting };
}

/** Lists the open exercises with a draft that is not due yet, and then other current ones with drafts. */
function listDraftedExercises(all: readonly OverviewExercise[], { allCurrent, schedule, nowMs }: {
  readonly allCurrent: readonly OverviewExercise[];
  readonly schedule: Schedule;
  readonly nowMs: number;
}): OverviewExercise[] {
  const coming = all.filter(({ slug, drafts }) =>
    drafts.some(({ learnerId }) => {
      const dueAt = schedule.dueTimeOf(learnerId, slug);
      return dueAt !== null && !isLate(nowMs, dueAt);
    })
  );
  return [...new Set([...coming, ...allCurrent])].filter(({ drafts, opens_at }) =>
    drafts.length > 0 && (opens_at === null || Date.parse(opens_at) <= nowMs)
  );
}

async function countPeople(
  db: Database,
  { cohortId, section, exercises, schedule }: OverviewScope,
  nowMs: number,
): Promise<OverviewExercise[]> {
  const standings = await countStandings(db, cohortId, section);
  const people = schedule.personIds.filter((id) =>
    section === undefined || schedule.sectionOf(id) === section
  );
  const members = new Set(await listMemberIds(db, cohortId)).intersection(new Set(people));
  const slugs = exercises.map(({ slug }) => slug);
  const drafts = await listUnsubmittedDrafts(db, cohortId, { schedule, slugs, section });
  const counted: OverviewExercise[] = [];
  for (const exercise of exercises) {
    await giveWay();
    const { begun = 0, passed = 0 } = standings.find(({ slug }) => slug === exercise.slug) ?? {};
    const excused = new Set(people.filter((id) => schedule.isExcused(id, exercise.slug)));
    const dueTimes = listSharedDueTimes(schedule, exercise.slug, section);
    const shownTime = dueTimes.find(({ dueAt }) => !isLate(nowMs, dueAt)) ?? dueTimes.at(-1);
    counted.push({
      ...exercise,
      due_at: shownTime?.dueAt ?? null,
      dueTimes,
      begun,
      passed,
      drafts: drafts.filter(({ slug }) => slug === exercise.slug),
      members: members.difference(excused).size,
      excused: excused.size,
    });
  }
  return counted;
}

async function findStagedExercise(
  db: Database,
  { cohortId, section }: OverviewScope,
  current: readonly OverviewExercise[],
): Promise<CohortOverview["staged"]> {
  const busiestFirst = current.filter(({ begun, passed }) => begun > passed)
    .toSorted((one, other) => (other.begun - other.passed) - (one.begun - one.passed));
  for (const { slug } of busiestFirst) {
    const stages = await listClassStages(db, cohortId, { slug, section });
    if (stages.length > 0) return { slug, stages };
  }
  return undefined;
}
