import { replay } from "../counterexamples/replay.ts";
import type { RunContext, Scenario } from "../suite.ts";
import type { Monitor, Schedule, Trace, TraceEvent, Violation } from "../types.ts";
import { Random } from "../world/random.ts";
import { Recorder, type RecorderOptions } from "../world/recorder.ts";
import { World } from "../world/world.ts";
import { walk } from "./walk.ts";

/** Options for a single run of a scenario. */
export interface RunOptions {
  readonly runContext: RunContext;
  readonly scenario: Scenario;
  readonly seed: number;
  readonly monitors: readonly Monitor[];
  readonly recorder?: Recorder;
  /** Sees the run like a monitor: see `WorldOptions`. */
  readonly observer?: Monitor;
  /** Maximum number of steps in one `settle`: see `WorldOptions`. */
  readonly settleStepsMax?: number;
}

/** Runs a scenario once, by a seeded random walk. */
export function walkScenario(options: RunOptions): World {
  const { scenario, seed } = options;
  const world = createWorld(options);
  if (scenario.walk !== undefined) {
    scenario.walk(world, new Random(seed, "walk"));
    world.finish();
    return addRunToStats(options, world);
  }
  walk(world, {
    seed,
    stepsMax: scenario.stepsMax,
    forMs: scenario.forMs,
    settleMs: scenario.settleMs,
    commands: scenario.commands?.(new Random(seed, "commands")),
  });
  return addRunToStats(options, world);
}

/** Runs a scenario once, by a seeded random walk, and records everything. */
export function recordWalk(options: Omit<RunOptions, "recorder"> & RecorderOptions): {
  readonly schedule: Schedule;
  readonly trace: Trace;
} {
  const recorder = new Recorder(options.runContext.guest, options);
  const world = walkScenario({ ...options, recorder });
  const { slug } = options.runContext;
  return { schedule: recorder.schedule, trace: recorder.trace(slug, options.seed, world) };
}

/** Result of replaying a schedule. */
export interface ScenarioReplay {
  /** The actions of the given schedule that were possible, in order. */
  readonly schedule: Schedule;
  /** Step number of each action. */
  readonly steps: readonly number[];
  readonly events: readonly TraceEvent[];
  /** The monitor's violation, or the exception that ended the run. */
  readonly violation: Violation | undefined;
  readonly exception: Violation | undefined;
  readonly world: World;
}

/** Runs a scenario once with a given schedule, and records everything. */
export function replayScenario(
  options: Omit<RunOptions, "monitors" | "recorder"> & RecorderOptions & {
    readonly schedule: Schedule;
    readonly monitor?: Monitor;
  },
): ScenarioReplay {
  const recorder = new Recorder(options.runContext.guest, options);
  const monitors = options.monitor === undefined ? [] : [options.monitor];
  const world = createWorld({ ...options, monitors, recorder });
  replay(world, options.schedule);
  addRunToStats(options, world);
  return {
    schedule: recorder.schedule,
    steps: recorder.steps,
    events: recorder.events,
    violation: world.violations[0],
    exception: world.exception,
    world,
  };
}

/** Creates the world of a scenario, in its initial state. */
export function createWorld(options: RunOptions): World {
  const { runContext: { guest }, scenario: { nodes, spawn, faults }, seed, monitors } = options;
  const { recorder = options.runContext.createRecorder?.(seed), observer, settleStepsMax } =
    options;
  return new World({
    nodes,
    spawn,
    faults,
    guest,
    seed,
    monitors,
    recorder,
    observer,
    settleStepsMax,
    onViolation: options.runContext.onViolation,
    onFinish: options.runContext.onFinish,
    ending: options.runContext.ending?.createForRun?.(seed),
  });
}

function addRunToStats(options: Pick<RunOptions, "runContext">, world: World): World {
  options.runContext.stats.schedules++;
  options.runContext.stats.events += world.step;
  return world;
}
