/**
 * Adds the calls of a library, such as a clock or a CRDT, to a finished trace. They come from replays
 * of their own, so the runs that decide a verdict pay nothing for them.
 */
import { createWorld } from "../schedulers/run_scenario.ts";
import type { MonitorFactory, Suite } from "../suite.ts";
import type { Trace, TraceCall, TraceEvent, Violation } from "../types.ts";
import { encode } from "../world/encode.ts";
import { GuestError, GuestExceptionError, LimitExceededError } from "../world/guest.ts";
import { Recorder } from "../world/recorder.ts";
import { isSameEvent } from "./abridge_events.ts";
import type { RepeatableRun } from "./find_stall.ts";
import { interceptCalls } from "./intercept_calls.ts";
import { logCall, type LoggedCall, toTraceCall } from "./logged_call.ts";
import { replay } from "./replay.ts";

/** Maximum length of all calls in a trace, as JSON. */
export const CALLS_LENGTH_MAX = 50_000;
/** Maximum number of a check's calls that show its failure. */
const CHECK_CALLS_MAX = 40;

export interface CallOptions extends RepeatableRun {
  readonly exports: Suite["exports"];
  /** The monitor of the check, and its violation if it has failed. */
  readonly monitor: MonitorFactory | undefined;
  readonly violation: Violation | undefined;
}

/** Returns the trace with as many calls as fit, the most telling steps first. */
export function addCalls(trace: Trace, options: CallOptions): Trace {
  if (!Object.values(trace.provided ?? {}).some(({ isLibrary }) => isLibrary)) return trace;
  const events = [...trace.events];
  let lengthLeft = CALLS_LENGTH_MAX;
  const add = (step: number, field: "calls" | "checkCalls", calls: readonly TraceCall[] = []) => {
    const { length } = JSON.stringify(calls);
    if (calls.length === 0 || length > lengthLeft || events[step - 1] === undefined) return;
    lengthLeft -= length;
    events[step - 1] = { ...events[step - 1], [field]: calls };
  };
  const namedSteps = options.violation?.steps.toReversed() ?? [];
  const nodeCalls = unlessProgramFails(() => recordNodeCalls(trace.events, options));
  add(namedSteps[0], "checkCalls", unlessProgramFails(() => recordCheckCalls(options)));
  // The middle of a long run is folded.
  const stepsFromBothEnds = events.flatMap(({ step }) => [step, events.length + 1 - step]);
  for (const step of new Set([...namedSteps, ...stepsFromBothEnds])) {
    add(step, "calls", nodeCalls?.[step - 1]);
  }
  return { ...trace, events };
}

/** Returns the calls that the nodes make in each event. */
function recordNodeCalls(events: readonly TraceEvent[], options: CallOptions): TraceCall[][] {
  const { runContext, exports, schedule } = options;
  // The additional event takes the calls of all steps after the trace.
  const recorder = new Recorder(runContext.guest, { eventsMax: events.length + 1 });
  const logs = events.map((): LoggedCall[] => []);
  const guest = interceptCalls(runContext.guest, exports, (call) => {
    const log: LoggedCall[] | undefined = logs[recorder.events.length - 1];
    if (log === undefined) return call.proceed();
    return logCall({ ...call, object: undefined }, (logged) => appendOrCount(log, logged));
  });
  const run = { ...options, runContext: { ...runContext, guest }, monitors: [], recorder };
  replay(createWorld(run), schedule);
  // Copying a value runs its getters, which can make the program take another path.
  const divergence = events.findIndex((event, row) => !isSameEvent(event, recorder.events[row]));
  return logs.slice(0, divergence < 0 ? undefined : divergence)
    .map((log) => log.map((call) => toTraceCall(call, guest)));
}

/** Keeps only the last of equal calls in a row, since one command can make thousands. */
function appendOrCount(log: LoggedCall[], call: LoggedCall): void {
  const last = log.at(-1);
  if (last?.name === call.name && encode(last.before) === encode(call.before)) {
    log[log.length - 1] = { ...call, count: (last.count ?? 1) + 1 };
  } else log.push(call);
}

/** Returns the monitor's own calls that show its violation. */
function recordCheckCalls(options: CallOptions): TraceCall[] {
  const { runContext, scenario, exports, schedule, monitor, violation } = options;
  if (monitor === undefined || violation === undefined) return [];
  if (!hasFailingCalls(violation)) return [];
  const log: LoggedCall[] = [];
  const guest = interceptCalls(runContext.guest, exports, (call) => {
    if (!mayShowFailure(call, violation)) return call.proceed();
    if (log.length === CHECK_CALLS_MAX) log.shift();
    return logCall(call, (logged) => log.push(logged));
  });
  const monitors = [monitor({ ...runContext, guest }, scenario)];
  const world = createWorld({ ...options, monitors });
  replay(world, schedule);
  if (world.violations[0]?.message !== violation.message) return [];
  const evidence = selectFailingCalls(log, violation)
    .filter(({ outcome }) => violation.position === undefined || "thrown" in outcome);
  return renumberObjects(evidence).map((call) => toTraceCall(call, guest));
}

/** Returns whether a check has found its violation by calling the program itself. */
export function hasFailingCalls({ lastCalls, lastObjects, position }: Violation): boolean {
  return (lastCalls ?? lastObjects ?? position) !== undefined;
}

type NamedCall = Pick<LoggedCall, "name" | "object">;

function mayShowFailure({ name }: NamedCall, violation: Violation): boolean {
  return (violation.lastObjects ?? violation.position ?? violation.lastCalls?.[name]) !== undefined;
}

/** Of all calls that a check has made, returns those that its violation names. */
export function selectFailingCalls<Call extends NamedCall>(
  calls: readonly Call[],
  violation: Violation,
): Call[] {
  const { lastCalls = {}, lastObjects, position } = violation;
  const log = calls.filter((call) => mayShowFailure(call, violation)).slice(-CHECK_CALLS_MAX);
  if (position !== undefined) return log.slice(-1);
  if (lastObjects !== undefined) {
    const objects = listObjects(log).slice(-lastObjects);
    return log.filter(({ object = -1 }) => objects.includes(object));
  }
  const selected = Object.entries(lastCalls)
    .flatMap(([name, count]) => log.filter((call) => call.name === name).slice(-count));
  return log.filter((call) => selected.includes(call));
}

function renumberObjects(calls: readonly LoggedCall[]): LoggedCall[] {
  const objects = listObjects(calls);
  return calls.map((call) =>
    call.object === undefined ? call : { ...call, object: objects.indexOf(call.object) }
  );
}

function listObjects(calls: readonly NamedCall[]): number[] {
  return [...new Set(calls.flatMap(({ object }) => object ?? []))].sort((a, b) => a - b);
}

/** A trace is still useful without calls, so a replay that exceeds a limit must not lose it. */
function unlessProgramFails<Result>(record: () => Result): Result | undefined {
  try {
    return record();
  } catch (error) {
    const kinds = [GuestError, GuestExceptionError, LimitExceededError];
    if (!kinds.some((kind) => error instanceof kind)) throw error;
  }
}
