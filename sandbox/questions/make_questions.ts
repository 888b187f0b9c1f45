import { listChecksOf } from "@/engine/check_plans.ts";
import type { Suite } from "@/engine/suite.ts";
import type { Guest } from "@/engine/world/guest.ts";
import type { Random } from "@/engine/world/random.ts";
import type { Change } from "@/languages/changes.ts";
import type { CreateGuest } from "@/languages/language.ts";
import { cutScenes } from "./cut_scenes.ts";
import { drawOptions, findGroup, type Options } from "./draw_options.ts";
import { Experiments } from "./experiments.ts";
import { type Candidate, isPredictable, listCandidates } from "./list_candidates.ts";
import type { ProgramQuestion, QuestionJob } from "./question.ts";
import { listRuns, type ShortRun } from "./short_run.ts";
import { loadSwitchedProgram } from "./switched_program.ts";

/** Maximum number of calls of the program for each part of the work. */
const CALLS_MAX = { recording: 3_000, scenes: 12_000, questions: 9_000, promise: 600 } as const;
const SCENES_MAX = 30;
/** Random part of a rating. Without it, every visit would begin with the same run. */
const LUCK_MAX = 5;

/**
 * Makes questions about a program by running it on a public suite.
 *
 * 1. Records the first steps of the suite's runs, and cuts them into short scenes.
 * 2. Replays each scene with changes to the lines that ran, and finds the first visible difference.
 * 3. Picks mutually exclusive outcomes of one scene as the options, and only then draws the answer.
 *
 * A replay keeps the order of events, so a timer that a change sets earlier does not fire in it.
 * Code that only the checks call, such as a vector clock's `compare`, is never asked about.
 */
export function makeQuestions(
  suite: Suite,
  createGuest: CreateGuest,
  job: QuestionJob,
): ProgramQuestion[] {
  const { source, api, language, count } = job;
  const program = loadSwitchedProgram(
    createGuest,
    { source, api, exports: suite.exports },
    language,
  );
  const experiments = new Experiments(suite, program, job);
  const runs = recordRuns(experiments);
  const scenes = experiments.within(CALLS_MAX.scenes, cutScenes(experiments, runs)).take(
    SCENES_MAX,
  );
  const pools = new Map(scenes.map((scene) => [scene, listCandidates(experiments, scene)]));
  const questions: ProgramQuestion[] = [];
  const groups = listBestGroups(
    pools,
    experiments.random,
    () => questions.map(({ options, answer }) => options[answer].change),
  );
  for (const { scene, group } of experiments.within(CALLS_MAX.questions, groups)) {
    const unpredictable = group.filter((each) => !isPredictable(experiments, scene, each));
    if (unpredictable.length > 0) {
      pools.set(scene, pools.get(scene)!.filter((each) => !unpredictable.includes(each)));
      continue;
    }
    pools.delete(scene);
    const drawn = drawOptions(group, experiments.random);
    const promise = findBrokenPromise(
      experiments,
      [scene, ...runs],
      drawn.options[drawn.answer].guest,
    );
    questions.push({ ...describeQuestion(experiments, scene, drawn), promise });
    if (questions.length === count) break;
  }
  return questions;
}

/** Runs the unchanged program, and records which of its lines each step needs. */
function recordRuns(experiments: Experiments): ShortRun[] {
  const { suite, random, program: { traced, ranLines } } = experiments;
  return experiments.within(CALLS_MAX.recording, random.shuffle(listRuns(suite)))
    .flatMap((ref) => [experiments.run(traced, { ...ref, ranLines }) ?? []].flat()).toArray();
}

/**
 * Yields the options that take the most thought for the fewest steps, again and again, from the candidates that are left
 * by then. No change is asked about twice, and a line that was asked about counts less.
 */
function* listBestGroups(
  pools: ReadonlyMap<ShortRun, readonly Candidate[]>,
  random: Random,
  listAsked: () => readonly Change[],
): Generator<{ scene: ShortRun; group: Candidate[] }> {
  while (true) {
    const asked = listAsked();
    const rate = ({ change, isDelayed, differences }: Candidate) =>
      2 + 2 * Number(isDelayed) + Number(differences.some(({ how }) => how !== "missing")) -
      Number(asked.some(({ line }) => line === change.line));
    const [best] = [...pools].flatMap(([scene, candidates]) => {
      const open = candidates.filter(({ change }) => !asked.includes(change));
      const group = findGroup(open.sort((one, other) => rate(other) - rate(one)));
      const luck = random.between(0, LUCK_MAX);
      const stepCount = Math.max(...group.map(({ step }) => step));
      return group.length === 0 ? [] : {
        scene,
        group,
        rating: group.reduce((sum, each) => sum + rate(each), luck - stepCount / 3),
      };
    }).sort((one, other) => other.rating - one.rating);
    if (best === undefined) return;
    yield best;
  }
}

function describeQuestion(
  experiments: Experiments,
  scene: ShortRun,
  { options, answer }: Options,
): ProgramQuestion {
  const { unchanged } = experiments.program;
  const run = experiments.describe(unchanged, scene, options.at(-1)!.step).counterexample;
  const { guest, step } = options[answer];
  return {
    run,
    options: options.map(({ change, step, differences }) => ({ change, step, differences })),
    answer,
    changedRun: experiments.describe(guest, scene, step).counterexample,
  };
}

/** Tries the public checks on the beginnings of their runs, which the unchanged program passes. */
function findBrokenPromise(
  experiments: Experiments,
  runs: readonly ShortRun[],
  guest: Guest,
): string | undefined {
  for (const { plan, seed } of experiments.within(CALLS_MAX.promise, runs)) {
    const checks = listChecksOf(experiments.suite.checks, plan);
    const run = checks.length === 0 ? undefined : experiments.run(guest, { plan, seed, checks });
    if (run?.hasThrown === false && run.failed.length > 0) return run.failed[0].promise;
  }
}
