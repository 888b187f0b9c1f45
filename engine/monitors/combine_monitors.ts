import type { MonitorFactory } from "../suite.ts";
import type { Moment, Monitor, Observation, Violation } from "../types.ts";
import { selectKinds } from "../world/observed_kinds.ts";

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
    // Stop at a violation, since it may refer to the last calls of the program.
    for (const monitor of this.monitors) {
      const violation = monitor.finish?.();
      if (violation !== undefined) return violation;
    }
  }
}
