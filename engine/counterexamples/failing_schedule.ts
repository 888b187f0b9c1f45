import type { Fault } from "../declared_world.ts";
import { createWorld, replayScenario } from "../schedulers/run_scenario.ts";
import type { MonitorFactory, RunContext, Scenario } from "../suite.ts";
import type { Action, Schedule } from "../types.ts";
import { LimitExceededError } from "../world/guest.ts";
import { countWork } from "../world/limit_work.ts";
import { BacklogMeter } from "./backlog_meter.ts";
import { IMPLIED_FAULTS, listFaults } from "./fault_meter.ts";
import { createShrinkReplay, type ShrinkableAction } from "./shrink_replay.ts";
import type { WorkBudget } from "./work_budget.ts";

/** Number of actions that take as long to copy and skip as one step takes to perform. */
const ACTIONS_PER_WORK = 8;
/** Work that a program may do in each step of a replay before it costs extra budget. */
const PROGRAM_WORK_PER_STEP = 4;

export interface ShrinkOptions {
  readonly runContext: RunContext;
  readonly scenario: Scenario;
  readonly seed: number;
  /** True if the scenario belongs to this seed, so that no other seed may be tried. */
  readonly keepsSeed?: boolean;
  readonly schedule: Schedule;
  /**
   * The monitor that must still report a violation. If undefined, the program must still throw an
   * exception.
   */
  readonly monitor?: MonitorFactory;
  /**
   * Number of commands that may wait at the same time, unless more do in `schedule`. A correct program
   * may fail a run with more. Default: any number.
   */
  readonly backlogMax?: number;
  /** The faults of the world. The result has no others, unless `schedule` does. Default: all. */
  readonly allowedFaults?: readonly Fault[];
}

/** The shortest failing schedule so far. It only takes changes after which it still fails. */
export class FailingSchedule {
  readonly options: ShrinkOptions;
  readonly budget: WorkBudget;
  readonly #settleStepsMax: number | undefined;
  #entries: readonly ShrinkableAction[] = [];
  /**
   * False once the schedule has failed with complete `settle` actions. A candidate that skips events
   * then does not count, since it may only fail for lack of them.
   */
  #maySkipEvents = true;
  /** Undefined until the original schedule has been replayed. */
  #backlogMax: number | undefined;
  /** The faults that a change could create, although the world excludes them. */
  #excludedFaults: readonly Fault[];

  private constructor(options: ShrinkOptions, budget: WorkBudget, settleStepsMax?: number) {
    this.options = options;
    this.budget = budget;
    this.#settleStepsMax = settleStepsMax;
    const { allowedFaults = IMPLIED_FAULTS } = options;
    this.#excludedFaults = IMPLIED_FAULTS.filter((fault) => !allowedFaults.includes(fault));
  }

  /** Replays the schedule, even if the budget is spent. Returns undefined if it does not fail. */
  static start(
    options: ShrinkOptions,
    budget: WorkBudget,
    settleStepsMax?: number,
  ): FailingSchedule | undefined {
    const failing = new FailingSchedule(options, budget, settleStepsMax);
    const performed = failing.#replay(numberActions(options.schedule));
    if (performed === undefined) return undefined;
    failing.#entries = performed;
    const present = failing.#listExcludedFaults(performed);
    failing.#excludedFaults = failing.#excludedFaults.filter((fault) => !present.includes(fault));
    return failing;
  }

  get entries(): readonly ShrinkableAction[] {
    return this.#entries;
  }

  get length(): number {
    return this.#entries.length;
  }

  /** Tries the schedule without some actions, and those that depend on them. */
  tryRemoving(isRemoved: (entry: ShrinkableAction, place: number) => boolean): boolean {
    if (this.budget.isSpent) return false;
    const candidate = this.#entries.filter((entry, place) => !isRemoved(entry, place));
    return candidate.length < this.length && this.tryEntries(candidate);
  }

  /** Tries the schedule with changed actions. `change` returns the same object to keep one. */
  tryChanging(change: (action: Action, place: number) => Action): boolean {
    if (this.budget.isSpent) return false;
    const candidate = this.#entries.map((entry, place) => ({
      ...entry,
      action: change(entry.action, place),
    }));
    return candidate.some(({ action }, place) => action !== this.#entries[place].action) &&
      this.tryEntries(candidate);
  }

  /** Replays a candidate. If it still fails and is no longer, keeps it and returns true. */
  tryEntries(candidate: readonly ShrinkableAction[]): boolean {
    const performed = this.budget.isSpent ? undefined : this.#replay(candidate);
    if (performed === undefined || performed.length > this.length) return false;
    if (this.#listExcludedFaults(performed).length > 0) return false;
    this.#entries = performed;
    return true;
  }

  /**
   * Returns the schedule as it will be stored, with current names of messages, and the step that
   * breaks the property. Returns undefined if it does not fail without the limit on a `settle`.
   */
  record(): { readonly schedule: Schedule; readonly culprit: number } | undefined {
    const { runContext, scenario } = this.options;
    const schedule = this.#nameMessages(this.#entries);
    const monitor = this.options.monitor?.(runContext, scenario);
    const run = replayScenario({ ...this.options, schedule, monitor, eventsMax: 0 });
    const violation = monitor === undefined ? run.exception : run.violation;
    return violation &&
      { schedule: run.schedule, culprit: violation.steps.at(-1) ?? run.world.step };
  }

  /** Returns some actions as a schedule, with the current names of their messages. */
  #nameMessages(entries: readonly ShrinkableAction[], settleStepsMax?: number): Schedule {
    const { runContext, scenario, monitor } = this.options;
    const { recorder, perform } = createShrinkReplay(runContext.guest, false);
    const monitors = monitor === undefined ? [] : [monitor(runContext, scenario)];
    perform(createWorld({ ...this.options, monitors, recorder, settleStepsMax }), entries);
    return recorder.schedule;
  }

  #listExcludedFaults(entries: readonly ShrinkableAction[]): Fault[] {
    if (this.#excludedFaults.length === 0) return [];
    const settleStepsMax = this.#settleStepsMax;
    const schedule = this.#nameMessages(entries, settleStepsMax);
    return listFaults({ ...this.options, settleStepsMax }, schedule)
      .filter((fault) => this.#excludedFaults.includes(fault));
  }

  /** Replays a candidate. Returns the actions that took place if it still fails. */
  #replay(candidate: readonly ShrinkableAction[]): ShrinkableAction[] | undefined {
    const { runContext, scenario, monitor } = this.options;
    const replay = createShrinkReplay(runContext.guest, true);
    const { recorder, perform } = replay;
    const monitors = monitor === undefined ? [] : [monitor(runContext, scenario)];
    const countBefore = countWork(runContext.guest);
    let world;
    try {
      const settleStepsMax = this.#settleStepsMax;
      const observer = new BacklogMeter();
      world = createWorld({ ...this.options, monitors, recorder, observer, settleStepsMax });
      const performed = perform(world, candidate);
      this.#backlogMax ??= Math.max(this.options.backlogMax ?? Infinity, observer.peak);
      if (observer.peak > this.#backlogMax) return;
      const violation = monitor === undefined ? world.exception : world.violations[0];
      if (violation === undefined || (replay.hasSkippedEvents && !this.#maySkipEvents)) return;
      this.#maySkipEvents = replay.hasSkippedEvents;
      return performed;
    } catch (error) {
      // If the program exceeds a limit, the candidate fails for another reason.
      if (error instanceof LimitExceededError) return undefined;
      throw error;
    } finally {
      const programWork = (countWork(runContext.guest) - countBefore) / PROGRAM_WORK_PER_STEP;
      const work = Math.max(world?.work ?? 1, programWork);
      this.budget.spend(work + candidate.length / ACTIONS_PER_WORK);
      runContext.stats.schedules++;
      runContext.stats.events += world?.step ?? 0;
    }
  }
}

/** Prepares a schedule for shrinking. Its messages are found by name in the first replay. */
export function numberActions(schedule: Schedule): ShrinkableAction[] {
  return schedule.map((action, number) => ({ number, action }));
}
