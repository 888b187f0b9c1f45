/** Runs only the first steps of a suite's plans. Questions need short runs, and time is limited. */
import { listPlans } from "@/engine/check_plans.ts";
import { unfoldSettle } from "@/engine/counterexamples/split_schedule.ts";
import { PUBLIC_CHECK_SEED } from "@/engine/public_check_seed.ts";
import { createWorld, walkScenario } from "@/engine/schedulers/run_scenario.ts";
import { runScript, ScriptError } from "@/engine/schedulers/script.ts";
import { replay } from "@/engine/counterexamples/replay.ts";
import {
  type Check,
  type Plan,
  type RunContext,
  scenarioOfRun,
  type ScriptedPlan,
  type Suite,
} from "@/engine/suite.ts";
import type { Schedule, TraceEvent } from "@/engine/types.ts";
import type { Guest } from "@/engine/world/guest.ts";
import { deriveSeed } from "@/engine/world/random.ts";
import { Recorder } from "@/engine/world/recorder.ts";
import type { World } from "@/engine/world/world.ts";

const STEPS_MAX = 60;
/** Number of runs that are used of a plan with random runs. */
const RUNS_PER_PLAN = 4;

/** Identifies one of the runs that a learner gets with the button Run. */
export interface RunRef {
  readonly plan: Plan;
  readonly seed: number;
}

export interface ShortRun extends RunRef {
  /** One action for each step, even during a `settle`. */
  readonly schedule: Schedule;
  /** Without the changes of the nodes' fields. */
  readonly events: readonly TraceEvent[];
  /** By step: the program's lines that ran, if the guest reports them. */
  readonly lines: ReadonlyMap<number, readonly number[]>;
  /** The checks that failed in the last step. */
  readonly failed: readonly Check[];
  readonly hasThrown: boolean;
}

export interface ShortRunOptions extends RunRef {
  readonly runContext: RunContext;
  /** The run ends as soon as one of them fails. */
  readonly checks?: readonly Check[];
  /** Default: the plan chooses. */
  readonly schedule?: Schedule;
  /** The set to which the guest adds each line that runs. */
  readonly ranLines?: Set<number>;
  /** Ends the run early. Called between two steps. */
  readonly isLongEnough?: (events: readonly TraceEvent[]) => boolean;
}

/** Lists the runs of a public suite's demos and checks. */
export function listRuns({ demos = [], checks }: Suite): RunRef[] {
  const plans = new Set([
    ...demos.map(({ plan }) => plan),
    ...listPlans(checks),
  ]);
  return [...plans].flatMap((plan) => {
    if (readScript(plan) !== undefined) return [{ plan, seed: PUBLIC_CHECK_SEED }];
    return Array.from(
      { length: plan.kind === "walks" ? RUNS_PER_PLAN : 0 },
      (_, index) => ({ plan, seed: deriveSeed(PUBLIC_CHECK_SEED, plan.name, index) }),
    );
  });
}

export function runShortly(options: ShortRunOptions): ShortRun {
  const { runContext, plan, seed, checks = [], schedule, ranLines, isLongEnough } = options;
  const recorder = new StoppingRecorder(runContext.guest, ranLines, isLongEnough);
  const scenario = scenarioOfRun(plan, seed);
  const monitors = checks.map(({ monitor }) => monitor(runContext, scenario));
  const setup = { runContext, scenario, seed, monitors, recorder };
  const script = readScript(plan);
  let world: World;
  try {
    if (schedule !== undefined) replay(world = createWorld(setup), schedule);
    else if (script !== undefined) finishScript(world = createWorld(setup), script);
    else world = walkScenario(setup);
  } catch (error) {
    if (!(error instanceof RunStopped)) throw error;
    world = error.world;
  }
  return {
    plan,
    seed,
    schedule: unfoldSettles(recorder, world),
    events: recorder.events,
    lines: recorder.lines,
    failed: checks.filter((_, index) => world.violations[index] !== undefined),
    hasThrown: world.exception !== undefined,
  };
}

function readScript(plan: Plan): string | undefined {
  return (plan as ScriptedPlan).script;
}

function finishScript(world: World, script: string): void {
  try {
    runScript(world, script);
  } catch (error) {
    // The program did not do what the script expects. The checks still judge the run.
    if (!(error instanceof ScriptError)) throw error;
  }
  world.finish();
}

function unfoldSettles({ schedule, steps, events }: Recorder, world: World): Schedule {
  return schedule.flatMap((action, index) =>
    action.kind !== "settle" ? [action] : unfoldSettle({
      schedule: [action],
      steps: [steps[index]],
      events: events.filter(({ step }) => step < (steps[index + 1] ?? Infinity)),
      world,
      violation: undefined,
      exception: undefined,
    })
  );
}

class RunStopped extends Error {
  constructor(readonly world: World) {
    super("The run is long enough.");
  }
}

/** Stops a run before a step, if it is long enough or a check has failed. */
class StoppingRecorder extends Recorder {
  readonly lines = new Map<number, readonly number[]>();

  constructor(
    guest: Guest,
    readonly ranLines = new Set<number>(),
    readonly isLongEnough?: ShortRunOptions["isLongEnough"],
  ) {
    super(guest);
  }

  override beginStep(world: World, previousStep: number): void {
    const isOver = world.step > STEPS_MAX || world.violations.some(Boolean);
    if (isOver || this.isLongEnough?.(this.events)) throw new RunStopped(world);
    super.beginStep(world, previousStep);
  }

  /** Records lines instead of the node's fields, which would take most of the time. */
  override afterHandler({ step }: World): void {
    this.lines.set(step, [...this.lines.get(step) ?? [], ...this.ranLines]);
    this.ranLines.clear();
  }
}
