import type { Moment, Observation } from "../types.ts";

/**
 * Measures the part of a run in which the network is fair and every timer fires on time. Only there
 * does a missing message prove anything: elsewhere, time may jump from one action to the next.
 */
export class FairTime {
  /** The step at which the fair part began. */
  startStep = 0;
  startMs = Infinity;
  endMs = -1;

  observe({ step, timeMs }: Moment, observation: Observation): void {
    if (observation.kind !== "settle") return;
    if (timeMs > this.endMs) {
      this.startStep = step;
      this.startMs = timeMs;
    }
    this.endMs = timeMs + observation.forMs;
  }

  /**
   * Returns how many of the milliseconds from `fromMs` to `untilMs` were fair; 0 or less if none
   * were. Default for `untilMs`: the end of the fair part.
   */
  countFairMs(fromMs: number, untilMs = Infinity): number {
    return Math.min(untilMs, this.endMs) - Math.max(fromMs, this.startMs);
  }
}
