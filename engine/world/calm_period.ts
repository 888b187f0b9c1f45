/**
 * A part of a run without faults, in which every timer fires on time. Only there does a missing event
 * prove anything: elsewhere, time may jump from one action to the next. It consists of one `settle`,
 * or of several with neither a fault nor any time between them.
 */
export class CalmPeriod {
  /** Stands for the time before a run's first `settle`. It contains no moment. */
  static readonly NONE: CalmPeriod = new CalmPeriod(0, Infinity, -1);

  constructor(
    /** The step of its first `settle`. */
    readonly startStep: number,
    readonly startMs: number,
    /** The end of its last `settle` so far, which may lie ahead. */
    readonly endMs: number,
  ) {}

  /**
   * Returns how many of the milliseconds from `fromMs` to `untilMs` belong to the period; 0 or less if
   * none do. Default for `untilMs`: the period's end.
   */
  countMs(fromMs: number, untilMs = Infinity): number {
    return Math.min(untilMs, this.endMs) - Math.max(fromMs, this.startMs);
  }
}
