import type { MonitorFactory } from "../suite.ts";
import type { Moment, Monitor, Observation, Progress, Violation } from "../types.ts";
import { selectKinds } from "../world/observed_kinds.ts";
import { UndecidedError } from "../world/undecided_error.ts";

/** Combines several monitors into one, which reports their first violation. */
export function combineMonitors(...factories: readonly MonitorFactory[]): MonitorFactory {
  return (runContext, scenario) =>
    new CombinedMonitor(factories.map((create) => create(runContext, scenario)));
}

class CombinedMonitor implements Monitor {
  readonly observedKinds: number;

  constructor(readonly monitors: readonly Monitor[]) {
    this.observedKinds = selectKinds(...monitors);
  }

  observe(moment: Moment, observation: Observation): Violation | undefined {
    return this.monitors.map((monitor) => monitor.observe(moment, observation)).find(Boolean);
  }

  finish(): Violation | undefined {
    let undecided: UndecidedError | undefined;
    for (const monitor of this.monitors) {
      try {
        const violation = monitor.finish?.();
        // Stop at a violation, since it may refer to the last calls of the program.
        if (violation !== undefined) return violation;
      } catch (error) {
        if (!(error instanceof UndecidedError)) throw error;
        undecided ??= error;
      }
    }
    if (undecided !== undefined) throw undecided;
  }

  hasJudged(): boolean | undefined {
    const answers = this.monitors.map((monitor) => monitor.hasJudged?.());
    if (answers.includes(true)) return true;
    return answers.includes(undefined) ? undefined : false;
  }

  describeProgress(): Progress | undefined {
    return combineProgress(this.monitors);
  }
}

/** Returns the progress that gives each of these monitors its time, if any checks progress. */
export function combineProgress(monitors: readonly Monitor[]): Progress | undefined {
  const all = monitors.flatMap((monitor) => monitor.describeProgress?.() ?? []);
  if (all.length === 0) return undefined;
  const findLongest = (field: "recoveryMs" | "commandMs"): number | undefined => {
    const times = all.flatMap((progress) => progress[field] ?? []);
    return times.length === 0 ? undefined : Math.max(...times);
  };
  return {
    recoveryMs: findLongest("recoveryMs"),
    commandMs: findLongest("commandMs"),
    createClients: all.find(({ createClients }) => createClients)?.createClients,
  };
}
