import { listPlans } from "@/engine/check_plans.ts";
import { recordDemo } from "@/engine/counterexamples/record_demo.ts";
import { NO_EXCEPTION } from "@/engine/no_exception.ts";
import { PUBLIC_CHECK_SEED } from "@/engine/public_check_seed.ts";
import { runSuite, type SuiteOptions } from "@/engine/run_suite.ts";
import { hasHeld } from "@/engine/scoring/has_held.ts";
import type { Suite } from "@/engine/suite.ts";
import type { CheckResult } from "@/engine/types.ts";
import { type Guest, LimitExceededError } from "@/engine/world/guest.ts";
import { chooseOpening } from "@/explanations/results/choose_opening.ts";
import { findStageDemo, selectFirstStages, splitSuite } from "@/lib/stages/split_suite.ts";
import type { Stage } from "@/lib/stages/stage.ts";
import type { DemoRun, StagesResult, Staging } from "./protocol.ts";
import {
  addStats,
  type PausingRun,
  type SeedOptions,
  type SeedsResult,
  tryOtherSeeds,
} from "./try_other_seeds.ts";

/** The results of the stages up to the first one that fails. */
interface StagesRun extends SeedsResult {
  readonly passedCount: number;
  /** The results without the stage that fails. */
  readonly passedChecks: readonly CheckResult[];
}

/**
 * Runs the public checks stage by stage, until one fails. The stages before it then have to pass
 * with other seeds, too. A failure after the learner's current stage does not count: it only
 * opens its stage.
 */
export function* runStages(
  suite: Suite,
  { stages, current }: Staging,
  options: SeedOptions,
): PausingRun<SeedsResult & { readonly stages: StagesResult }> {
  const { guest } = options;
  const parts = splitSuite(suite, stages);
  const first = yield* runInOrder(parts, { stages, current }, guest);
  const seeds = yield* tryOtherSeeds(
    selectFirstStages(suite, stages, first.passedCount),
    { checks: first.passedChecks, stats: first.stats },
    {
      ...options,
      keepsScripts: chooseKeptScripts(stages.slice(0, first.passedCount)),
      // With a failure to show, only the seed that failed last time is worth the wait.
      startMs: first.passedCount < current ? -Infinity : options.startMs,
    },
  );
  const { stats, failedSeed } = seeds;
  const { passedCount, checks, passedChecks } = failedSeed === undefined
    ? first
    : blameStage(parts.slice(0, first.passedCount), seeds);
  const sorted = sortLikeSuite(checks, suite);
  const opening = chooseOpening(sorted);
  const result = { passedCount, hasMore: passedCount < stages.length, opening };
  if (passedCount < current) return { checks: sorted, stats, failedSeed, stages: result };
  const demo = recordStageDemo(suite, stages[passedCount - 1], guest);
  return { checks: passedChecks, stats, failedSeed, stages: { ...result, demo } };
}

/** Among failures of one kind, learners see the one that the suite lists first. */
function sortLikeSuite(results: readonly CheckResult[], { checks }: Suite): CheckResult[] {
  const names = checks.map(({ name }) => name);
  return results.toSorted((one, other) => names.indexOf(one.name) - names.indexOf(other.name));
}

/** Keeps a failing run within what these stages have taught. */
function chooseKeptScripts(stages: readonly Stage[]): SuiteOptions["keepsScripts"] {
  return stages.some(({ needsWholeScripts }) => needsWholeScripts) ? "all" : "stalls";
}

/**
 * An unusual design may give a stage nothing to judge. That stage ends the run, unless a later one passes
 * or the learner has moved on to it.
 */
function* runInOrder(
  parts: readonly Suite[],
  { stages, current }: Staging,
  guest: Guest,
): PausingRun<StagesRun> {
  let unjudged: StagesRun | undefined;
  let passedChecks: readonly CheckResult[] = [];
  let stats = { schedules: 0, events: 0, states: 0 };
  for (const [passedCount, part] of parts.entries()) {
    const isLast = passedCount === parts.length - 1;
    const keepsScripts = isLast ? undefined : chooseKeptScripts([stages[passedCount]]);
    const result = runSuite(part, guest, {
      seed: PUBLIC_CHECK_SEED,
      keepsScripts,
      showsEndlessRun: true,
    });
    stats = addStats(stats, result.stats);
    const hasPassed = result.verdict === "passed";
    const byName = new Map(passedChecks.map((each) => [each.name, each]));
    for (const each of result.checks) {
      if (!hasPassed || !each.isUnreached || !byName.has(each.name)) byName.set(each.name, each);
    }
    const checks = [...byName.values()];
    const run = { passedCount, checks, passedChecks, stats };
    if (hasPassed) unjudged = undefined;
    else if (result.checks.every(hasHeld)) unjudged ??= run;
    else return unjudged !== undefined && passedCount >= current ? { ...unjudged, stats } : run;
    passedChecks = checks;
    // Later stages show no failures, so the learner's answer does not wait for them.
    if (!isLast) yield hasPassed && passedCount + 1 >= current;
  }
  return { passedCount: parts.length, checks: passedChecks, passedChecks, ...unjudged, stats };
}

/** Finds the earliest stage with a failure, given the results of all these stages together. */
function blameStage(parts: readonly Suite[], { checks, stats }: SeedsResult): StagesRun {
  const findStage = (result: CheckResult): number => {
    const { name, counterexample } = result;
    const index = parts.findIndex((part) =>
      part.checks.some((check) =>
        (name === check.name || name === NO_EXCEPTION.name) &&
        (hasHeld(result) ||
          listPlans([check]).some((plan) => plan.name === counterexample?.plan))
      )
    );
    // A result without a run does not say which plan it comes from.
    return index < 0 ? parts.length - 1 : index;
  };
  const passedCount = Math.min(...checks.filter((each) => !hasHeld(each)).map(findStage));
  return {
    passedCount,
    checks: checks.filter((each) => findStage(each) <= passedCount),
    passedChecks: checks.filter((each) => hasHeld(each) && findStage(each) < passedCount),
    stats,
  };
}

/** Returns undefined if the program does not get through the run: the stage does not depend on it. */
function recordStageDemo(suite: Suite, stage: Stage, guest: Guest): DemoRun | undefined {
  const demo = findStageDemo(suite, stage);
  if (demo === undefined) return;
  const { name } = demo.plan;
  try {
    const options = { suite: { ...suite, demos: [demo] }, guest, seed: PUBLIC_CHECK_SEED };
    const run = recordDemo(options, name);
    return run.culprit === 0 ? { name, about: demo.about, run } : undefined;
  } catch (error) {
    if (!(error instanceof LimitExceededError)) throw error;
  }
}
