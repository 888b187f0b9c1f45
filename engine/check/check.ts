import { foldEvents } from "../counterexamples/fold_events.ts";
import { formatTrace } from "../counterexamples/format_trace.ts";
import { shrink } from "../counterexamples/shrink.ts";
import { replayScenario } from "../schedulers/run_scenario.ts";
import type { FailingRun } from "../suite.ts";
import { type Trace, TRACE_VERSION } from "../types.ts";
import { type CheckOptions, type NodeClasses, readOptions } from "./options.ts";
import { PropertyMonitor, type PropertyViolation } from "./property_monitor.ts";
import { createHiddenStateError, Protocol } from "./protocol.ts";
import { runAtRandom, sampleRuns } from "./run_at_random.ts";
import { searchStates } from "./search_states.ts";

/** Number of steps that a diagram shows after the faults have ended. */
const SETTLE_STEPS_SHOWN = 8;

/** The extent of a check that passed. */
export interface CheckSummary {
  /** Number of different states that the search visited. 0 for random runs. */
  readonly states: number;
  /** Number of random runs. 0 for a search. */
  readonly runs: number;
}

/**
 * Checks the properties of a protocol in every order of its messages, timers and faults, or in
 * random runs. See `docs/engine.md`.
 *
 *     check({
 *       nodes: { n1: Clock, n2: Clock },
 *       always: { "clocks stay below 3": ({ n1, n2 }) => n1.time < 3 && n2.time < 3 },
 *       faults: { duplicates: 1 },
 *     });
 *
 * @throws Error with the diagram of a short run in which a property is false or a handler throws.
 * Also throws if the search is incomplete, or if the nodes are not deterministic.
 */
export function check<Classes extends NodeClasses, Crashes extends number = 0>(
  options: CheckOptions<Classes, Crashes>,
): CheckSummary {
  const protocol = new Protocol(readOptions(options));
  const { runs } = protocol.settings.random;
  const before = sampleRuns(protocol, true);
  const failure = checkStart(protocol) ??
    (runs > 0 ? runAtRandom(protocol) : searchStates(protocol));
  // If runs leave traces outside the nodes, neither a pass nor a failure means anything.
  const isRepeatable = sampleRuns(protocol, true).results === before.results &&
    sampleRuns(protocol, false).events === before.events;
  if (!isRepeatable) throw createHiddenStateError();
  if (failure !== undefined) throw createFailureError(protocol, failure);
  return { states: protocol.runContext.stats.states, runs };
}

/** Returns the run without steps, if it fails. */
function checkStart(protocol: Protocol): FailingRun | undefined {
  const { runContext, scenario } = protocol;
  const run = { seed: runContext.seed, schedule: [] };
  const monitor = new PropertyMonitor(protocol);
  const { violation, world } = replayScenario({ runContext, scenario, ...run, monitor });
  if (violation !== undefined) return run;
  if (world.queue.items.some(({ isGone }) => !isGone)) return undefined;
  throw new Error("Nothing happens: let a node send a message or set a timer in onStart()");
}

function createFailureError(protocol: Protocol, failure: FailingRun): Error {
  const { runContext, scenario, ids } = protocol;
  const monitor = () => new PropertyMonitor(protocol);
  const shrunk = shrink({ runContext, scenario, ...failure, monitor });
  if (shrunk === undefined) return createHiddenStateError(protocol.thrown);
  const { seed, schedule, world } = shrunk;
  const { message, steps: [culprit], fields } = shrunk.violation as PropertyViolation;
  const isSettle = shrunk.events[culprit - 1]?.kind === "settle";
  const eventsMax = culprit + (isSettle ? SETTLE_STEPS_SHOWN : 0);
  protocol.thrown = undefined;
  const { events } = replayScenario(
    { runContext, scenario, seed, schedule, monitor: monitor(), eventsMax },
  );
  const trace: Trace = { version: TRACE_VERSION, slug: "", seed, nodes: ids, events };
  const diagram = formatTrace(trace, { culprit, rows: foldEvents({ trace, culprit }) }) +
    (isSettle && world.step > eventsMax ? "\n ..." : "");
  const text = [message, ...events.length > 0 ? [diagram] : [], fields].join("\n\n");
  // The empty line separates the fields from the stack trace.
  return new Error(`${text}\n`, protocol.thrown === undefined ? {} : { cause: protocol.thrown });
}
