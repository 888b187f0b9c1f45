import type { Moment, Monitor, Observation, Violation } from "@/engine/types.ts";
import { CalmPeriod } from "@/engine/world/calm_period.ts";

/** A monitor for hand-made runs, whose moments need no `calm`. */
export interface FedMonitor {
  observe(moment: Omit<Moment, "calm">, observation: Observation): Violation | undefined;
  finish(): Violation | undefined;
}

/** Adds calm periods to a monitor's moments, as the world does. Steps must start at 1. */
export function withCalmPeriods(monitor: Monitor): FedMonitor {
  let calm = CalmPeriod.NONE;
  let isFaultless = false;
  return {
    observe(moment, observation) {
      const { step, timeMs } = moment;
      if (observation.kind === "settle") {
        const endMs = timeMs + observation.forMs;
        calm = isFaultless && calm.endMs === timeMs
          ? new CalmPeriod(calm.startStep, calm.startMs, endMs)
          : new CalmPeriod(step, timeMs, endMs);
        isFaultless = true;
      } else if (observation.kind === "crash" || observation.kind === "skew") isFaultless = false;
      return monitor.observe({ ...moment, calm }, observation);
    },
    finish: () => monitor.finish?.(),
  };
}
