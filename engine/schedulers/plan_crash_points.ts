import { replay } from "../counterexamples/replay.ts";
import type { FailingRun, Plan, PlanResult, RunContext, Scenario } from "../suite.ts";
import type { Action, Moment, Monitor, NodeId, Observation, Schedule } from "../types.ts";
import { Recorder } from "../world/recorder.ts";
import { listRecoveryCrashPoints } from "./recovery_crashes.ts";
import { createWorld, walkScenario } from "./run_scenario.ts";

/** Maximum number of crash points. Some programs never stop sending. */
const CRASH_POINTS_MAX = 60;
/** Maximum number of schedules, including those with a crash during the restart. */
const SCHEDULES_MAX = 4 * CRASH_POINTS_MAX;

/**
 * Creates a plan that repeats one run of a scenario without faults, each time with a crash at
 * another point: before or after each call that saves, sends, applies or replies. The scenario's
 * `settleMs` follow. Each point is also tried with a second crash right after the restart, and
 * with late copies of all earlier messages. If the restart changes the disk, the second crash is
 * also tried at each point inside it.
 */
export function planCrashPoints(name: string, scenario: Scenario): Plan {
  return {
    kind: "walks",
    name,
    scenario,
    run(runContext, monitors): PlanResult {
      const { seed, stats, sample } = runContext;
      const found: (FailingRun | undefined)[] = monitors.map(() => undefined);
      let end: Pick<PlanResult, "exception" | "cutOff"> | undefined;
      let runCount = 0;
      const schedules = listSchedules({ ...runContext, ending: undefined }, scenario);
      const runsMax = Math.min(sample?.runs ?? Infinity, SCHEDULES_MAX);
      for (const planned of schedules) {
        if (end !== undefined || !found.includes(undefined) || runCount >= runsMax) break;
        const created = monitors.map((monitor) => monitor(runContext, scenario));
        const observer = new RestartLog();
        const recorder = runContext.createRecorder?.(seed) ??
          new Recorder(runContext.guest, { eventsMax: 0 });
        const world = createWorld({
          runContext,
          scenario,
          seed,
          monitors: created,
          observer,
          recorder,
        });
        replay(world, planned);
        // It includes the run's ending.
        const { schedule } = recorder;
        // The loop gets to these after all others.
        schedules.push(...tearRestart(planned, observer));
        runCount++;
        stats.events += world.step;
        world.violations.forEach((violation, index) => {
          found[index] ??= violation && { seed, schedule };
        });
        if (world.exception !== undefined) end = { exception: { seed, schedule } };
        else if (world.cutOff !== undefined) end = { cutOff: world.cutOff };
      }
      stats.schedules += runCount;
      return { found, ...end, coverage: `${runCount} schedules with crashes` };
    },
  };
}

function listSchedules(runContext: RunContext, scenario: Scenario): Schedule[] {
  const recorder = new Recorder(runContext.guest, { eventsMax: 0 });
  const counter = new CrashPointCounter();
  const calmScenario = { ...scenario, settleMs: 0 };
  const { seed } = runContext;
  walkScenario({ runContext, scenario: calmScenario, seed, monitors: [counter], recorder });
  const { schedule } = recorder;
  return counter.points.slice(0, CRASH_POINTS_MAX).flatMap(({ node, step, torn }) => {
    const before = schedule.slice(0, step - 1);
    const crash = { ...schedule[step - 1], torn };
    const { atMs } = crash;
    const again: Action[] = [{ kind: "restart", node, atMs }, { kind: "crash", node, atMs }];
    const settle: Action = { kind: "settle", forMs: scenario.settleMs ?? 0, atMs };
    return [[...before, crash, settle], [...before.flatMap(addCopy), crash, ...again, settle]];
  });
}

/** Returns the variations of a schedule with one crash in which the node's restart crashes, too. */
function tearRestart(schedule: Schedule, { node, effects }: RestartLog): Schedule[] {
  if (schedule.some(({ kind }) => kind === "restart")) return [];
  const { atMs } = schedule.at(-1)!;
  return listRecoveryCrashPoints(effects).map((torn) =>
    schedule.toSpliced(-1, 0, { kind: "restart", node, atMs, torn })
  );
}

/** Collects the effects of a run's last restart. */
class RestartLog implements Monitor {
  node: NodeId = "";
  effects: Observation[] = [];
  #step = -1;

  observe({ node, step }: Moment, observation: Observation): undefined {
    if (step === this.#step) this.effects.push(observation);
    else if (observation.kind === "start" && observation.restarted) {
      this.node = node;
      this.effects = [];
      this.#step = step;
    }
  }
}

/** Leaves a copy of a delivered message in the network. */
function addCopy(action: Action): Action[] {
  return action.kind === "deliver" ? [{ ...action, kind: "duplicate" }, action] : [action];
}

class CrashPointCounter implements Monitor {
  /** A step, and the number of its effects that happen before the crash. */
  readonly points: { readonly node: NodeId; readonly step: number; readonly torn: number }[] = [];
  /** Number of effects of the current handler so far; undefined while the nodes start. */
  effectCount: number | undefined;

  observe({ node, step }: Moment, { kind }: Observation): undefined {
    if (kind === "deliver" || kind === "fire" || kind === "command") this.effectCount = 0;
    else if (this.effectCount !== undefined) {
      this.effectCount++;
      // A crash removes timers, and notes change nothing.
      if (kind === "setTimer" || kind === "clearTimer" || kind === "note") return;
      if (this.points.at(-1)?.step !== step) {
        this.points.push({ node, step, torn: this.effectCount - 1 });
      }
      this.points.push({ node, step, torn: this.effectCount });
    }
  }
}
