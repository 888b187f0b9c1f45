import type { Exercise } from "@/engine/exercise_files.ts";
import { REAL_RAFT_SLUGS, STORE_SLUG } from "@/lib/learn_command.ts";
import { isInCore, type LearnerStop, type Stop } from "@/lib/path.ts";
import { canRunInLab, locateOwnProgram } from "../raft_lab/runs_in_lab.ts";

type NamedExercise = Exercise & { readonly slug: string };

/** What a learner can do with a program that has passed. */
export interface AfterPass {
  /** The exercise that continues this one. */
  readonly nextPart?: Stop;
  /** True if the core goes on from here, so that the next part is a detour. */
  readonly isInCore: boolean;
  readonly labPath?: string;
  /** Set if the learner then has a Raft that can run as real processes under this store. */
  readonly store?: LearnerStop;
}

export function planAfterPass(
  exercise: NamedExercise,
  exercises: readonly NamedExercise[],
  stops: readonly LearnerStop[],
): AfterPass {
  const { slug } = exercise;
  const findStop = (name: string) => stops.find(({ id }) => id === `exercise/${name}`);
  const [current, store] = [slug, STORE_SLUG].map(findStop);
  const next = exercises.find(({ continues }) => continues === slug);
  const hasFinale = slug === STORE_SLUG
    ? REAL_RAFT_SLUGS.some((each) => findStop(each)?.isDone)
    : REAL_RAFT_SLUGS.includes(slug);
  return {
    nextPart: next && findStop(next.slug),
    isInCore: current !== undefined && isInCore(current),
    labPath: canRunInLab(exercise) ? locateOwnProgram(slug) : undefined,
    store: hasFinale && store ? { ...store, isDone: store.isDone || store === current } : undefined,
  };
}
