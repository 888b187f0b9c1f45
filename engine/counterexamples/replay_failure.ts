import { replayScenario, type ScenarioReplay } from "../schedulers/run_scenario.ts";
import type { MonitorFactory, RunContext, Scenario } from "../suite.ts";
import type { Schedule, Violation } from "../types.ts";
import { EVENTS_MAX, EVENTS_SHOWN } from "./events_shown.ts";

/** Returns how many events of a failing run to show: up to the violation, and each step that it names. */
export function countEventsToShow(
  { steps, otherSteps = [], awaited }: Violation,
  { step }: { readonly step: number },
): number {
  const named = [...steps, ...otherSteps, awaited?.sinceStep ?? 0].filter((each) =>
    each <= EVENTS_MAX
  );
  return Math.max(steps.at(-1) ?? step, ...named, EVENTS_SHOWN);
}

/**
 * Replays a failing schedule and records the events that explain the failure. The result's
 * `violation` is the monitor's report or the exception. If that comes after `EVENTS_MAX` events,
 * only the first few are recorded.
 */
export function replayFailure(options: {
  readonly runContext: RunContext;
  readonly scenario: Scenario;
  readonly seed: number;
  readonly schedule: Schedule;
  /** Monitor that must report the violation again. If undefined, the exception must occur again. */
  readonly monitor?: MonitorFactory;
}): ScenarioReplay {
  const run = replayWithEvents(options, EVENTS_SHOWN);
  if (run.violation === undefined) return run;
  const eventsMax = countEventsToShow(run.violation, run.world);
  return eventsMax === EVENTS_SHOWN || eventsMax > EVENTS_MAX
    ? run
    : replayWithEvents(options, eventsMax);
}

function replayWithEvents(
  options: Parameters<typeof replayFailure>[0],
  eventsMax: number,
): ScenarioReplay {
  const { runContext, scenario } = options;
  const monitor = options.monitor?.(runContext, scenario);
  const run = replayScenario({ ...options, monitor, eventsMax });
  return monitor === undefined ? { ...run, violation: run.exception } : run;
}

/** Returns the nodes that should have acted, if a failure is a stall: see `Violation.idleNodes`. */
export function findIdleNodes(
  { violation, events, world }: ScenarioReplay,
): Violation["idleNodes"] {
  const culprit = violation?.steps.at(-1) ?? world.step;
  return violation?.idleNodes ?? (events[culprit - 1]?.kind === "settle" ? [] : undefined);
}
