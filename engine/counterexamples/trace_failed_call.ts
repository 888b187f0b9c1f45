import type { MonitorFactory, RunContext, Scenario, Suite } from "../suite.ts";
import type { Moment, Monitor, Observation, Violation } from "../types.ts";
import { interceptCalls, type InterceptedCall } from "./intercept_calls.ts";
import type { LineTracingGuest, LoggedValues } from "./line_tracing_guest.ts";

/** The lines of the program that ran, in the order of their last execution, and its log output. */
export interface ExecutedCode {
  readonly lines: readonly number[];
  readonly logs: readonly LoggedValues[];
}

/** Receives the code that ran in a step. */
export type ReportCode = (step: number, code: ExecutedCode) => void;

export interface FailedCallOptions {
  readonly monitor: MonitorFactory;
  readonly runContext: RunContext;
  readonly scenario: Scenario;
  readonly guest: LineTracingGuest;
  readonly exports: Suite["exports"];
  readonly report: ReportCode;
}

/**
 * Wraps a check's monitor, which may call functions of the program such as `compare`, or methods of
 * its classes such as `merge`. When the check fails, reports which lines the last call of each
 * function or method ran, at the step of the failure. The wrapped monitor never fails, so that the
 * run continues.
 */
export function traceFailedCall(options: FailedCallOptions): Monitor {
  return new FailedCallTracer(options);
}

class FailedCallTracer implements Monitor {
  readonly #guest: LineTracingGuest;
  readonly #report: ReportCode;
  readonly #monitor: Monitor;
  /**
   * By name of a function or method of the program: the lines that its last call ran, and what it
   * logged.
   */
  readonly #lastCalls = new Map<string, ExecutedCode>();
  #step = 0;
  #hasFailed = false;

  constructor({ monitor, runContext, scenario, guest, exports, report }: FailedCallOptions) {
    this.#guest = guest;
    this.#report = report;
    const tracedGuest = interceptCalls(guest, exports, (call) => this.#traceCall(call));
    this.#monitor = monitor({ ...runContext, guest: tracedGuest }, scenario);
    this.#takeExecutedCode();
  }

  observe(moment: Moment, observation: Observation): undefined {
    this.#step = moment.step;
    this.#runMonitor(() => this.#monitor.observe(moment, observation));
  }

  finish(): undefined {
    this.#runMonitor(() => this.#monitor.finish?.());
  }

  #runMonitor(callMonitor: () => Violation | undefined): void {
    if (this.#hasFailed) return;
    // Report what the node has run in this step, before the check calls the program.
    this.#report(this.#step, this.#takeExecutedCode());
    this.#lastCalls.clear();
    let violation: Violation | undefined;
    this.#hasFailed = true;
    try {
      violation = callMonitor();
      this.#hasFailed = violation !== undefined;
    } finally {
      this.#takeExecutedCode();
      const step = violation?.steps.at(-1) ?? this.#step;
      if (this.#hasFailed) {
        for (const code of this.#lastCalls.values()) this.#report(step, code);
      }
    }
  }

  /** Returns the lines that ran since the last call of this method, and what they logged. */
  #takeExecutedCode(): ExecutedCode {
    return { lines: this.#guest.takeLines(), logs: this.#guest.takeLogs() };
  }

  /** Makes a call of the monitor, and remembers what it ran. */
  #traceCall({ name, proceed }: InterceptedCall): unknown {
    this.#takeExecutedCode();
    try {
      return proceed();
    } finally {
      this.#lastCalls.delete(name);
      this.#lastCalls.set(name, this.#takeExecutedCode());
    }
  }
}
