/** Shows how an endless exchange begins, and one round of it. */
import { runPlan } from "../run_plan.ts";
import { replayScenario } from "../schedulers/run_scenario.ts";
import { type Check, scenarioOfRun, type Suite } from "../suite.ts";
import type { Counterexample, Schedule, Violation } from "../types.ts";
import { digest } from "../world/encode.ts";
import { type Guest, LimitExceededError } from "../world/guest.ts";
import { groupBusyInputs, nameInput, RECENT_COUNT } from "../world/recent_inputs.ts";
import { Recorder } from "../world/recorder.ts";
import type { PendingEvent, World } from "../world/world.ts";
import { buildFailureReport, type FailureReportOptions } from "./build_failure_report.ts";
import { EVENTS_MAX } from "./events_shown.ts";
import { recordEventsUntil } from "./find_stall.ts";
import { joinNames } from "./name_node.ts";
import { splitSchedule } from "./split_schedule.ts";

/** Maximum number of steps of a round that the finding names one by one. */
const NAMED_STEPS_MAX = 4;

export interface EndlessRunOptions extends Omit<FailureReportOptions, "seed" | "run"> {
  readonly suite: Suite;
  readonly check: Check;
  /** Why the run was stopped. */
  readonly reason: string;
}

/** Records the schedule of a run, and the message or timer of each step. */
class InputRecorder extends Recorder {
  readonly inputs = new Map<number, PendingEvent>();
  world: World | undefined;

  constructor(guest: Guest, readonly seed: number) {
    super(guest, { eventsMax: 0 });
  }

  override deliver(world: World, message: PendingEvent, torn: number | undefined): void {
    super.deliver(this.world = world, message, torn);
    this.inputs.set(world.step, message);
  }

  override fire(world: World, timer: PendingEvent, torn: number | undefined): void {
    super.fire(this.world = world, timer, torn);
    this.inputs.set(world.step, timer);
  }
}

/** Returns the beginning of the run that ended a plan, or null if its loop starts too late to show. */
export function reportEndlessRun(options: EndlessRunOptions): Counterexample | null {
  const { runContext, plan, check, reason } = options;
  const { name, promise } = check;
  let last: InputRecorder | undefined;
  const createRecorder = (seed: number): Recorder =>
    last = new InputRecorder(runContext.guest, seed);
  runPlan(
    options.suite,
    plan,
    { ...runContext, createRecorder },
    { isWanted: (each) => each.name === name },
  );
  const loop = last?.world?.cutOff === undefined ? undefined : findLoop(last.inputs);
  if (last === undefined || loop === undefined) return null;
  const { seed } = last;
  const base = { runContext, scenario: scenarioOfRun(plan, seed), seed };
  try {
    const events = recordEventsUntil(loop.nextStep + 1, { ...base, schedule: last.schedule });
    // With an action for each step, a replay ends where the trace does.
    const schedule: Schedule = splitSchedule(
      { ...last, events, world: last.world! },
      { step: loop.nextStep, isInstead: false },
    ).before;
    const violation = describeLoop(loop, reason);
    const run = { ...replayScenario({ ...base, schedule }), violation };
    const report = buildFailureReport({ ...options, check: { name, promise }, seed, run });
    return { ...report.counterexample!, isEndless: true };
  } catch (error) {
    if (error instanceof LimitExceededError) return null;
    throw error;
  }
}

interface Loop {
  /** The step that sent the first message of the loop, or set its first timer. */
  readonly originStep: number;
  readonly round: readonly number[];
  /** The step that starts the round after it. */
  readonly nextStep: number;
}

/** Follows the longest chain of steps in which each causes the next, among those that went on. */
function findLoop(inputs: ReadonlyMap<number, PendingEvent>): Loop | undefined {
  const names = groupBusyInputs([...inputs.values()].slice(-RECENT_COUNT))
    .map(([input]) => nameInput(input));
  const depths = new Map<number, number>();
  let end = 0;
  for (const [step, input] of inputs) {
    if (step >= EVENTS_MAX || !names.includes(nameInput(input))) continue;
    depths.set(step, 1 + (depths.get(input.causeStep) ?? 0));
    if (nameInput(input) === names[0] && depths.get(step)! > (depths.get(end) ?? 0)) end = step;
  }
  const chain: number[] = [];
  for (let step = end; depths.has(step); step = inputs.get(step)!.causeStep) chain.unshift(step);
  // The chain may begin with rounds that make progress, so equal contents are the better sign.
  for (const hasContent of [true, false]) {
    const keys = chain.map((step) => {
      const input = inputs.get(step)!;
      return `${input.node} ${nameInput(input)} ${hasContent && digest(input.payload)}`;
    });
    const next = keys.findIndex((key, place) => keys.indexOf(key) < place);
    if (next < 0) continue;
    const round = chain.slice(keys.indexOf(keys[next]), next);
    return { originStep: inputs.get(chain[0])!.causeStep, round, nextStep: chain[next] };
  }
}

function describeLoop({ originStep, round, nextStep }: Loop, reason: string): Violation {
  const origin = originStep === 0 ? "when the nodes start" : `at step ${originStep}`;
  const steps = round.length > NAMED_STEPS_MAX
    ? `steps ${round[0]} to ${round.at(-1)}`
    : `${round.length > 1 ? "steps" : "step"} ${joinNames(round.map(String))}`;
  return {
    message: `A loop begins ${origin}. One round of it takes ${steps}, and the next one starts ` +
      `at step ${nextStep}. ${reason}`,
    steps: round,
    otherSteps: [originStep, nextStep],
    label: "and so on",
  };
}
