import type { Check, Plan } from "../suite.ts";
import type { ClientOperation, Moment, Monitor, NodeId, Observation, Violation } from "../types.ts";
import { REPORT_LABEL } from "./watch_run.ts";

/**
 * A correct version of the monitor that learners write. It can also explain why it reports no
 * violation.
 */
export interface CorrectMonitor extends Monitor {
  /** Explains in a sentence why the last event does not break the property. */
  explain(): string;
  /** Lists the clients' operations so far, if the property is about them. */
  listOperations?(): ClientOperation[];
}

/**
 * Returns a function that creates checks of the learner's monitor. The checks compare it with a
 * correct monitor, on runs whose nodes come from `spawnWatched`: it must report a violation at the
 * event that causes it, and nothing else.
 */
export function compareWith(
  createCorrect: () => CorrectMonitor,
): (name: string, promise: string, plans: readonly Plan[]) => Check {
  const monitor = () => new ReportComparison(createCorrect());
  return (name, promise, plans) => ({ name, promise, monitor, plans });
}

class ReportComparison implements Monitor {
  violation: Violation | undefined;
  violationStep = 0;
  /** True once anything has followed the violation. A report directly follows its event. */
  isLate = false;
  /** True after the first report or violation: what happens later does not count. */
  isOver = false;

  constructor(readonly correct: CorrectMonitor) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (this.isOver) return;
    const { node, step } = moment;
    if (observation.kind === "note" && observation.label === REPORT_LABEL) {
      if (this.isLate) return this.describeMiss("reported it only at a later event of that step");
      this.isOver = true;
      return this.violation === undefined
        ? this.describeFalseAlarm(node, step, observation.data as string)
        : undefined;
    }
    if (this.violation !== undefined) {
      this.isLate = true;
      return step > this.violationStep ? this.finish() : undefined;
    }
    this.violation = this.correct.observe(moment, observation);
    this.violationStep = step;
  }

  finish(): Violation | undefined {
    return this.describeMiss("did not report it");
  }

  private describeMiss(reaction: string): Violation | undefined {
    if (this.isOver || this.violation === undefined) return;
    this.isOver = true;
    const message = `Missed: ${this.violation.message} Your monitor ${reaction}.`;
    return { ...this.violation, message, label: "not reported" };
  }

  private describeFalseAlarm(node: NodeId, step: number, report: string): Violation {
    const message = `False alarm: at step ${step}, your monitor reported ` +
      `"${report.replace(/[.!]$/, "")}", but this event at ${node} breaks no promise. ` +
      this.correct.explain();
    const operations = this.correct.listOperations?.();
    return {
      message,
      steps: [step],
      label: "false alarm",
      ...operations?.length && { operations },
    };
  }
}
