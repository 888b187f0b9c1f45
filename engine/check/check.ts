import { replayScenario } from "../schedulers/run_scenario.ts";
import type { FailingRun } from "../suite.ts";
import { createCheckError } from "./check_error.ts";
import {
  createChangingPropertyError,
  createHiddenStateError,
  describeDifference,
  isSame,
} from "./hidden_state.ts";
import { type CheckOptions, type NodeClasses, readOptions } from "./options.ts";
import { OperationHistory } from "./operation_history.ts";
import { OutsideVariables } from "./outside_variables.ts";
import { PropertyMonitor } from "./property_monitor.ts";
import { Protocol } from "./protocol.ts";
import { confirmSearch, runAtRandom, sampleRuns } from "./run_at_random.ts";
import { searchStates } from "./search_states.ts";
import { watchRuntime } from "./watch_runtime.ts";

/** The extent of a check that passed. */
export interface CheckSummary {
  /** Number of different states that the search visited. 0 for random runs. */
  readonly states: number;
  /** Number of random runs. 0 for a search. */
  readonly runs: number;
}

/**
 * Checks the properties of a protocol in every order of its messages, timers and faults, or in
 * random runs. See `docs/check.md`.
 *
 *     check({
 *       nodes: { n1: Clock, n2: Clock },
 *       always: { "clocks stay below 3": ({ n1, n2 }) => n1.time < 3 && n2.time < 3 },
 *       faults: { duplicates: 1 },
 *     });
 *
 * @throws CheckError with the diagram of a short run in which a property is false or a handler
 * throws. Throws another Error if there is no such run to show: the search is incomplete, a node
 * uses something outside the simulator, or a `sometimes` property is never true.
 */
export function check<Classes extends NodeClasses, Crashes extends number = 0>(
  options: CheckOptions<Classes, Crashes>,
): CheckSummary {
  const settings = readOptions(options);
  const { linearizable } = settings;
  const protocol = new Protocol(
    settings,
    linearizable && (() => new OperationHistory(linearizable)),
  );
  const { nodes, harmlessVariables, random: { runs } } = protocol.settings;
  const variables = new OutsideVariables(harmlessVariables);
  try {
    for (const id of protocol.ids) variables.watch(id, nodes[id]);
    assertNoFailure(protocol, variables);
  } finally {
    variables.close();
  }
  const summary = { states: protocol.runContext.stats.states, runs };
  assertAllHappened(protocol, summary);
  return summary;
}

function assertNoFailure(protocol: Protocol, variables: OutsideVariables): void {
  const restoreRuntime = watchRuntime(protocol.guard, protocol.settings.random.runs > 0);
  try {
    const failure = findFailure(protocol);
    if (failure !== undefined) throw createCheckError(protocol, failure);
  } finally {
    restoreRuntime();
    // A shared variable makes any other result meaningless, so its error replaces them.
    variables.assertUnchanged();
  }
  protocol.classesByNode.forEach((classes, index) => {
    for (const Class of classes) variables.assertNoWrites(protocol.ids[index], Class);
  });
}

function findFailure(protocol: Protocol): FailingRun | undefined {
  const before = sampleRuns(protocol, true);
  const { events } = sampleRuns(protocol, false);
  const isRepeatable = isSame(events, before.events);
  if (!isRepeatable && isSame(sampleRuns(protocol, true), before)) {
    throw createChangingPropertyError(describeDifference(before.events, events));
  }
  const failure = checkStart(protocol) ??
    (protocol.settings.random.runs > 0
      ? runAtRandom(protocol)
      : searchStates(protocol) ?? confirmSearch(protocol));
  // If runs leave traces outside the nodes, neither a pass nor a failure means anything.
  const after = sampleRuns(protocol, true);
  if (isRepeatable && isSame(after, before)) return failure;
  const otherEvents = isRepeatable ? after.events : events;
  throw createHiddenStateError(undefined, describeDifference(before.events, otherEvents));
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

/** Throws if the other properties may only hold because too little has happened. */
function assertAllHappened(protocol: Protocol, { states, runs }: CheckSummary): void {
  const extent = runs > 0 ? `${runs} random runs` : `${states} states of the search`;
  const [name] = protocol.neverTrue;
  if (name !== undefined) throw new Error(`"${name}" is false in all ${extent}.`);
  if (protocol.settings.linearizable === undefined || protocol.hasReturned) return;
  throw new Error(
    `No operation returns in any of the ${extent}, so \`linearizable\` has nothing to check. A client ` +
      'begins an operation with note("call", input), and ends it with note("return", output).',
  );
}
