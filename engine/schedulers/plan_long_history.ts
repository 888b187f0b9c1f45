import { MISSED_SCENARIO, SKIPPED_RUN } from "../counterexamples/describe_coverage.ts";
import type { MonitorFactory, Plan, PlanResult, RunContext, Scenario } from "../suite.ts";
import type { Moment, Monitor, Observation } from "../types.ts";
import { LimitExceededError } from "../world/guest.ts";
import { Recorder } from "../world/recorder.ts";
import type { PendingEvent, World } from "../world/world.ts";
import { playAndFinish } from "./play_and_finish.ts";
import { createWorld } from "./run_scenario.ts";
import { runScript, type ScenarioScript } from "./script.ts";

/** Work after which the history ends early, since a correct program may be wasteful. */
const WORK_MAX = 60_000;
/** Time between two looks at the open commands. */
const STEP_MS = 50;
/** Numbers of commands to try after a failure, since a long run is expensive to shrink. */
const SHORTER_LENGTHS = [130, 20];
/** Maximum number of messages whose copies arrive late. */
const COPIED_MESSAGES_MAX = 12;

/** Follows a run, and knows which commands are not done yet. */
export interface OpenCommandLog {
  readonly open: { readonly size: number };
  observe(moment: Moment, observation: Observation): void;
}

export interface LongHistory {
  /** Scripts that send commands. Each waits until the earlier commands are done. */
  readonly commands: readonly ScenarioScript[];
  /** The history ends early if a command takes longer. */
  readonly waitMsMax: number;
  /** The faults that follow the history. The scenario's `settleMs` follow them. */
  readonly ending: ScenarioScript;
  /** Default: a command is done at its first reply. */
  readonly createLog?: () => OpenCommandLog;
}

/**
 * Creates a plan with one run, in which faults follow many commands. It finds full tables and
 * counters that overflow. A swarm's runs end earlier for programs that copy much data. Copies of the
 * first command's messages arrive after the last command, and again after the faults.
 */
export function planLongHistory(name: string, scenario: Scenario, history: LongHistory): Plan {
  return {
    kind: "walks",
    name,
    scenario,
    run(runContext, factories): PlanResult {
      const runFirst = (length: number) => {
        const commands = history.commands.slice(0, length);
        return runOnce({ runContext, scenario, factories, history: { ...history, commands } });
      };
      const whole = runFirst(Infinity);
      if (whole.isSkipped) return { ...whole, coverage: SKIPPED_RUN };
      let { found, exception } = whole;
      for (const length of SHORTER_LENGTHS) {
        if (exception === undefined && !found.some(Boolean)) break;
        const shorter = runFirst(length);
        if (shorter.exception === undefined && !shorter.found.some(Boolean)) break;
        found = found.map((run, index) => shorter.found[index] ?? run);
        exception = shorter.exception ?? exception;
      }
      const { miss } = whole;
      const coverage = miss === undefined ? `the scenario "${name}"` : MISSED_SCENARIO;
      return { found, exception, miss, coverage };
    },
  };
}

interface RunOptions {
  readonly runContext: RunContext;
  readonly scenario: Scenario;
  readonly factories: readonly MonitorFactory[];
  readonly history: LongHistory;
}

/** A run that exceeds a limit of the simulator is skipped: a correct program may be that wasteful. */
function runOnce(
  { runContext, scenario, factories, history }: RunOptions,
): Pick<PlanResult, "found" | "exception" | "isSkipped" | "miss"> {
  const { seed, stats, guest } = runContext;
  const log = history.createLog?.() ?? new ReplyLog();
  const observer: Monitor = { observe: (moment, seen) => void log.observe(moment, seen) };
  const recorder = runContext.createRecorder?.(seed) ?? new Recorder(guest, { eventsMax: 0 });
  const monitors = factories.map((factory) => factory(runContext, scenario));
  const world = createWorld({ runContext, scenario, seed, monitors, recorder, observer });
  const skipped = { found: monitors.map(() => undefined), isSkipped: true };
  try {
    playAndFinish(world, () => {
      const [earlyCopies, lateCopies] = runHistory(world, history, log);
      for (const copy of earlyCopies) world.queue.push(copy);
      runScript(world, `run ${STEP_MS}ms\n${history.ending}`);
      for (const copy of lateCopies) world.queue.push(copy);
      runScript(world, `settle ${scenario.settleMs ?? 0}ms`);
    });
  } catch (error) {
    if (error instanceof LimitExceededError) return skipped;
    throw error;
  }
  const { violations, exception, step, miss } = world;
  stats.schedules++;
  stats.events += step;
  if (world.cutOff !== undefined) return skipped;
  const run = { seed, schedule: recorder.schedule };
  const found = violations.map((violation) => violation && run);
  return { found, exception: exception && run, miss };
}

/** Runs the commands, and returns two sets of copies, which the network holds back. */
function runHistory(world: World, history: LongHistory, log: OpenCommandLog): PendingEvent[][] {
  const copies: PendingEvent[][] = [[], []];
  const originals = new Set<PendingEvent>();
  for (const [index, command] of history.commands.entries()) {
    if (world.work >= WORK_MAX || log.open.size > 0) break;
    runScript(world, command);
    const stepMs = index === 0 ? 1 : STEP_MS;
    for (let ms = 0; log.open.size > 0 && ms < history.waitMsMax && !world.isOver; ms += stepMs) {
      for (const message of index === 0 ? listMessages(world) : []) {
        if (originals.has(message) || originals.size === COPIED_MESSAGES_MAX) continue;
        originals.add(message);
        for (const set of copies) {
          set.push(world.duplicate(message));
          world.queue.remove(set.at(-1)!);
        }
      }
      runScript(world, `run ${stepMs}ms`);
    }
  }
  return copies;
}

function listMessages({ queue }: World): PendingEvent[] {
  return queue.items.filter(({ kind, isGone, from, node }) =>
    kind === "message" && !isGone && from !== node
  );
}

/** Counts a command as done at its first reply. */
export class ReplyLog implements OpenCommandLog {
  readonly open = new Set<string>();

  observe(_: Moment, observation: Observation): void {
    if (observation.kind === "command") this.open.add(observation.command.id);
    else if (observation.kind === "reply") this.open.delete(observation.id);
  }
}
