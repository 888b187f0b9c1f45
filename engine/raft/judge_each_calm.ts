import type { Moment, Monitor, Observation, Progress, Violation } from "../types.ts";
import type { CalmPeriod } from "../world/calm_period.ts";

/**
 * Calls a monitor's `finish` at the end of each calm period, too. Otherwise, a later fault could
 * hide a deadline that the program has already missed.
 */
export function judgeEachCalm(monitor: Monitor): Monitor {
  return new JudgeEachCalm(monitor);
}

class JudgeEachCalm implements Monitor {
  /** The calm period that has not been judged yet. */
  calm: CalmPeriod | undefined;
  hasJudgedEarlier = false;

  constructor(readonly monitor: Monitor) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (this.endsCalm(moment, observation)) {
      this.calm = undefined;
      const violation = this.finish();
      if (violation !== undefined) return violation;
      this.hasJudgedEarlier ||= this.monitor.hasJudged?.() === true;
    }
    if (observation.kind === "settle") this.calm = moment.calm;
    return this.monitor.observe(moment, observation);
  }

  finish(): Violation | undefined {
    return this.monitor.finish?.();
  }

  hasJudged(): boolean | undefined {
    return this.hasJudgedEarlier || this.monitor.hasJudged?.();
  }

  describeProgress(): Progress | undefined {
    return this.monitor.describeProgress?.();
  }

  private endsCalm({ timeMs, calm }: Moment, { kind }: Observation): boolean {
    if (this.calm === undefined) return false;
    return kind === "crash" || timeMs > this.calm.endMs || calm.startStep !== this.calm.startStep;
  }
}
