/** Collects what a program prints in one run. */
import { listChecksOf, listPlans } from "../check_plans.ts";
import { createWorld } from "../schedulers/run_scenario.ts";
import { sortPlansByCost } from "../schedulers/sort_plans_by_cost.ts";
import type { MonitorFactory, RunContext, Suite } from "../suite.ts";
import type { Monitor, NodeId, Output, PrintedLine } from "../types.ts";
import { type Guest, GuestError, GuestExceptionError, LimitExceededError } from "../world/guest.ts";
import { toJson } from "../world/to_json.ts";
import type { RepeatableRun } from "./find_stall.ts";
import type { LineTracingGuest, LoggedValues } from "./line_tracing_guest.ts";
import { OutputBuffer } from "./output_buffer.ts";
import { replay } from "./replay.ts";
import { traceFailedCall } from "./trace_failed_call.ts";

/** Maximum number of lines that one call of the program can add: more than a buffer keeps. */
const LINES_PER_CALL_MAX = 250;

export interface FailureOutputOptions extends RepeatableRun {
  readonly monitor: MonitorFactory | undefined;
  readonly exports: Suite["exports"];
  /** The last step of the trace. */
  readonly lastStep: number;
}

/**
 * Returns what the top level of the file prints, and the program in a failing run. Of the calls that
 * the check makes, only those that show the failure count.
 */
export function recordFailureOutput(options: FailureOutputOptions): Output | undefined {
  const { runContext, scenario, seed, schedule, monitor, exports, lastStep } = options;
  return listen(runContext.guest, (guest, buffer) => {
    const nodes = new Map<number, NodeId>();
    const report = (step: number, { logs }: { readonly logs: readonly LoggedValues[] }) => {
      const node = nodes.get(step);
      if (step > lastStep) return;
      for (const values of logs) buffer.add(values, { step, ...node && { node } });
    };
    let step = 0;
    const flush = () => report(step, { logs: guest.takeLogs() });
    const observer: Monitor = {
      observe(moment): undefined {
        flush();
        step = moment.step;
        nodes.set(step, moment.node);
      },
    };
    const monitors = monitor === undefined
      ? []
      : [traceFailedCall({ monitor, runContext, scenario, guest, exports, report })];
    try {
      const run = { runContext: { ...runContext, guest }, scenario, seed, monitors, observer };
      replay(createWorld(run), schedule);
    } finally {
      flush();
    }
  });
}

/** Returns what the top level of the file prints, and the program in a suite's simplest plan. */
export function recordSampleOutput(suite: Suite, runContext: RunContext): Output | undefined {
  const [plan] = sortPlansByCost(listPlans(suite.checks));
  return listen(runContext.guest, (guest, buffer) => {
    let place: Omit<PrintedLine, "text"> = {};
    let runCount = 0;
    const flush = () => {
      const logs = guest.takeLogs();
      if (runCount === 1) { for (const values of logs) buffer.add(values, place); }
    };
    const watch = (): Monitor => {
      flush();
      runCount++;
      return {
        observe({ step, node }): undefined {
          flush();
          place = { step, ...node && { node } };
        },
      };
    };
    // The checks' monitors call functions that no node calls, such as `compare`.
    const monitors = listChecksOf(suite.checks, plan).map(({ monitor }) => monitor);
    try {
      plan?.run({ ...runContext, guest, sample: { first: 0, runs: 1 } }, [watch, ...monitors]);
    } finally {
      flush();
    }
  });
}

/** Runs the top level once, and then `run`. Keeps the output if the program fails in either. */
function listen(
  original: Guest,
  run: (guest: LineTracingGuest, buffer: OutputBuffer) => void,
): Output | undefined {
  const buffer = new OutputBuffer();
  let logs: LoggedValues[] = [];
  const takeLogs = () => logs.splice(0);
  try {
    const guest = original.withLogListener?.((...values) => {
      if (logs.length === LINES_PER_CALL_MAX) logs.splice(LINES_PER_CALL_MAX / 2, 1);
      logs.push(values.map((value) => toJson(value)));
    });
    if (guest === undefined) return undefined;
    try {
      guest.instantiate();
    } finally {
      for (const values of takeLogs()) buffer.add(values);
    }
    const instantiate: Guest["instantiate"] = (random) => {
      const earlierLogs = takeLogs();
      const exports = guest.instantiate(random);
      logs = earlierLogs;
      return exports;
    };
    run({ ...guest, instantiate, takeLogs, takeLines: () => [] }, buffer);
  } catch (error) {
    const kinds = [GuestError, GuestExceptionError, LimitExceededError];
    if (!kinds.some((kind) => error instanceof kind)) throw error;
  }
  return buffer.output;
}
