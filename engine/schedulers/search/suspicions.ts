import type { FailingRun, MonitorFactory, RunContext, Scenario } from "../../suite.ts";
import type { Monitor, Schedule, Violation } from "../../types.ts";
import { perform } from "../../counterexamples/replay.ts";
import { LimitExceededError } from "../../world/guest.ts";
import { deriveSeed } from "../../world/random.ts";
import { createWorld, replayScenario } from "../run_scenario.ts";
import type { PlannedCommand } from "../walk.ts";
import {
  createHiddenMonitorStateError,
  listBatchesBefore,
  NotSearchableError,
  observeBatch,
} from "./monitor_store.ts";
import { type SearchStart, toScheduleAction } from "./prepare_search.ts";
import type { SearchPath } from "./search.ts";

/** Maximum number of paths to replay for each monitor, and for exceptions. */
const REPLAYED_PATHS_MAX = 100;

export interface SuspicionsOptions {
  readonly runContext: RunContext;
  readonly scenario: Scenario;
  readonly searchStart: SearchStart;
  /** The monitors of the search, in its order. */
  readonly monitors: readonly MonitorFactory[];
  readonly commands?: readonly PlannedCommand[];
}

/**
 * Replays the failures of one search in the simulator, and decides why one does not happen there:
 *
 * - The monitor reports what a new one does not, or what it does not if time passes. That is an
 *   error of the grader.
 * - The program exceeds a limit. That is a real run, so the program can no longer pass.
 * - The program acts differently, since a search has a constant `random()` and clocks that advance
 *   only for their own timers, and may have merged nodes that only look alike. The path proves
 *   nothing, and the search goes on.
 */
export class Suspicions {
  /** For each monitor, a run in which it reported a violation. */
  readonly found: (FailingRun | undefined)[];
  exception: FailingRun | undefined;
  /** The limit that the program exceeded in a replay: see `PlanResult.cutOff`. */
  cutOff: string | undefined;
  readonly #options: SuspicionsOptions;
  /** By monitor, or undefined for exceptions: number of paths that did not fail. */
  readonly #unconfirmedCounts = new Map<number | undefined, number>();

  constructor(options: SuspicionsOptions) {
    this.#options = options;
    this.found = options.monitors.map(() => undefined);
    // No step leads to these failures, so the search does not report them.
    for (const { monitor, violation } of options.searchStart.space.failuresAtStart) {
      this.confirm({ actions: [], violation }, monitor);
    }
  }

  get unconfirmedCount(): number {
    return [...this.#unconfirmedCounts.values()].reduce((sum, count) => sum + count, 0);
  }

  /**
   * Returns whether a path fails in the simulator, and records its run if so.
   *
   * @throws NotSearchableError if the monitor is the reason why it does not.
   */
  confirm(path: SearchPath, monitor?: number): boolean {
    const count = this.#unconfirmedCounts.get(monitor) ?? 0;
    const isReplayed = count < REPLAYED_PATHS_MAX && this.cutOff === undefined;
    const run = isReplayed ? this.#findRun(path, monitor, count) : undefined;
    if (run === undefined) this.#unconfirmedCounts.set(monitor, count + 1);
    else if (monitor === undefined) this.exception = run;
    else this.found[monitor] = run;
    return run !== undefined;
  }

  #findRun(path: SearchPath, monitor: number | undefined, attempt: number): FailingRun | undefined {
    const { runContext, scenario, searchStart: { space, before }, commands } = this.#options;
    const actions = path.actions.map((code) =>
      toScheduleAction(space, code, { scenario, commands })
    );
    const schedule = [...before, ...actions];
    const factory = monitor === undefined ? undefined : this.#options.monitors[monitor];
    const create = () => factory?.(runContext, scenario);
    const { seed } = runContext;
    try {
      if (this.#fails({ seed, schedule }, create())) return { seed, schedule };
      if (factory !== undefined) this.#assertMonitorIsRight(factory, path.violation!, schedule);
      // The actions before the search fit only their own seed.
      if (before.length > 0) return undefined;
      const otherRun = { seed: deriveSeed(seed, "suspicion", attempt), schedule };
      return this.#fails(otherRun, create()) ? otherRun : undefined;
    } catch (error) {
      if (!(error instanceof LimitExceededError)) throw error;
      this.cutOff = error.message;
    }
  }

  #fails(run: FailingRun, monitor: Monitor | undefined): boolean {
    const { runContext, scenario } = this.#options;
    const replay = replayScenario({ runContext, scenario, ...run, monitor, eventsMax: 0 });
    return (monitor === undefined ? replay.exception : replay.violation) !== undefined;
  }

  #assertMonitorIsRight(factory: MonitorFactory, violation: Violation, schedule: Schedule): void {
    const { runContext, scenario, searchStart: { before } } = this.#options;
    const { seed } = runContext;
    const runWith = (monitor: Monitor, actions: Schedule) => {
      const world = createWorld({ runContext, scenario, seed, monitors: [monitor] });
      for (const action of actions) if (!world.isOver) perform(world, action);
      return world.violations[0];
    };
    const fresh = factory(runContext, scenario);
    if (before.length > 0) runWith(fresh, before);
    if (!listBatchesBefore(violation).some((batch) => observeBatch(fresh, batch) !== undefined)) {
      throw createHiddenMonitorStateError();
    }
    const inner = factory(runContext, scenario);
    const withoutTime: Monitor = {
      observe: ({ node }, observation) => observeBatch(inner, { node, seen: [observation] }),
    };
    if (runWith(withoutTime, schedule) === undefined) return;
    throw new NotSearchableError(
      "Cannot search with a monitor that depends on the time or the step number: both are 0 in a " +
        "search. Give its check only other plans",
    );
  }
}
