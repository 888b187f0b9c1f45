import { listPlans } from "../check_plans.ts";
import { type DeclaredWorld, selectTraceFields } from "../declared_world.ts";
import { createWorld, type ScenarioReplay } from "../schedulers/run_scenario.ts";
import { type Check, type Plan, type RunContext, scenarioOfRun, type Suite } from "../suite.ts";
import { type CheckResult, type Counterexample, TRACE_VERSION } from "../types.ts";
import type { NodeId, Stall, TraceEvent, Violation } from "../types.ts";
import { describeStart, listProvidedNodes } from "../world/recorder.ts";
import { abridgeEvents } from "./abridge_events.ts";
import { addCalls } from "./add_calls.ts";
import { causalSlice } from "./causal_slice.ts";
import { EVENTS_MAX, EVENTS_SHOWN } from "./events_shown.ts";
import { findFirstNaN } from "./find_first_nan.ts";
import { findPointOfNoReturn } from "./find_point_of_no_return.ts";
import {
  findStall,
  recordEventsUntil,
  type RepeatableRun,
  replayUntil,
  type StallOptions,
} from "./find_stall.ts";
import { countRows } from "./fold_events.ts";
import { listExplainedSteps } from "./kept_steps.ts";
import { findType } from "./message_type.ts";
import { recordFailureOutput } from "./record_output.ts";
import { countEventsToShow, findIdleNodes } from "./replay_failure.ts";
import { joinSentence, listNamedNodes, listNamedSteps, splitViolation } from "./split_sentence.ts";

/** A failed check of the suite, or `NO_EXCEPTION`, which has no monitor. */
export type FailedCheck =
  & Pick<Check, "name" | "promise">
  & Partial<Pick<Check, "monitor" | "plans">>;

export interface FailureReportOptions {
  readonly runContext: RunContext;
  readonly plan: Plan;
  readonly check: FailedCheck;
  readonly seed: number;
  readonly declaredWorld?: DeclaredWorld;
  /** The suite's exports. Without them, the trace has no calls, and the check's calls no output. */
  readonly exports?: Suite["exports"];
  /** The failing run and its violation. */
  readonly run: ScenarioReplay & { readonly violation: Violation };
}

/** Maximum number of events after the culprit that a trace gets in order to show a stall. */
const STALL_EVENTS_MAX = 300;
/** Maximum length of the nodes' first state in a counterexample, as JSON. */
const START_LENGTH_MAX = 20_000;

/** Matches a finding that counts nodes. A reader can only follow it with a lane for each. */
const COUNT_OF_NODES = /\b(majority|quorum)\b|\b(of|all) (the )?\d (?!ms\b|seconds?\b)[a-z]+s\b/i;

/** Turns a failing run into a message for the learner and a counterexample that can be replayed. */
export function buildFailureReport(options: FailureReportOptions): CheckResult {
  const { runContext, plan, check, seed, declaredWorld, exports = {}, run } = options;
  const { schedule, world } = run;
  const repeatable = { runContext, scenario: scenarioOfRun(plan, seed), seed, schedule };
  const { violation, events } = investigate(run, repeatable);
  const culprit = violation.steps.at(-1) ?? world.step;
  const { monitor, plans = [] } = check;
  const isInevitable = listPlans([{ plans }]).find((each) => each.isInevitable)?.isInevitable;
  const pointOfNoReturn = monitor &&
    findPointOfNoReturn({ ...repeatable, steps: run.steps, monitor, isInevitable });
  const details = readViolationDetails(violation, events.length, world.nodes);
  const namedNodes = listNamedNodes(details.sentence);
  const idleNodes = findIdleNodes({ ...run, events });
  const stall = idleNodes && describeStall(violation, {
    ...repeatable,
    world,
    culprit,
    events,
    suspects: [...idleNodes, ...namedNodes],
  });
  const start = describeStart(runContext.guest, createWorld({ ...repeatable, monitors: [] }));
  const firstNaN = findFirstNaN(events, start);
  const counterexample = extendToStall({
    check: check.name,
    plan: plan.name,
    seed,
    schedule,
    program: runContext.guest.source,
    trace: {
      version: TRACE_VERSION,
      slug: runContext.slug,
      seed,
      nodes: world.nodes,
      ...listProvidedNodes(world),
      events,
    },
    culprit,
    slice: causalSlice(events, violation.steps),
    ...(pointOfNoReturn === undefined ? {} : { doomedFrom: pointOfNoReturn.step }),
    ...(pointOfNoReturn?.isProved ? { isDoomProved: true } : {}),
    ...violation.operations && { operations: violation.operations },
    ...details,
    ...stall && { stall },
    ...firstNaN && { firstNaN },
    ...JSON.stringify(start).length <= START_LENGTH_MAX && { start },
  }, repeatable);
  const trace = addCalls(
    {
      ...counterexample.trace,
      nodes: listLanes(counterexample, namedNodes),
      ...selectTraceFields(declaredWorld),
      events: abridgeEvents(counterexample),
    },
    { ...repeatable, monitor, exports, violation },
  );
  const lastStep = trace.events.length;
  const output = recordFailureOutput({ ...repeatable, monitor, exports, lastStep });
  return {
    name: check.name,
    promise: check.promise,
    verdict: "failed",
    message: `${violation.message} ${check.promise}`,
    counterexample: { ...counterexample, trace, ...output && { output } },
    coverage: "",
  };
}

/** Returns the best explanation of a failing run, with the events that it needs. */
function investigate(
  { violation, world, events }: FailureReportOptions["run"],
  run: RepeatableRun,
): { violation: Violation; events: readonly TraceEvent[] } {
  const count = countEventsToShow(violation, world);
  const observer = violation.investigate?.(violation);
  if (observer !== undefined) replayUntil(world.step, run, { observer });
  const better = observer?.finish?.();
  const lastStep = Math.max(count, ...better?.otherSteps ?? []);
  return better === undefined || lastStep > Math.min(count + STALL_EVENTS_MAX, EVENTS_MAX)
    ? { violation, events: events.slice(0, count) }
    : { violation: better, events: recordEventsUntil(lastStep, run) };
}

type ViolationDetails =
  & Pick<Counterexample, "label" | "position" | "exception">
  & Required<Pick<Counterexample, "sentence" | "namedSteps">>;

/** Returns the fields of a counterexample that pages need in order to present its violation. */
export function readViolationDetails(
  violation: Violation,
  eventCount: number,
  cluster: readonly NodeId[] = [],
): ViolationDetails {
  const { label, position, exception } = violation;
  const sentence = splitViolation(violation, cluster);
  return {
    ...label !== undefined && { label },
    sentence,
    namedSteps: listNamedSteps(sentence).filter((step) => step <= eventCount),
    ...position && { position },
    ...exception && { exception },
  };
}

function describeStall(violation: Violation, options: StallOptions): Stall {
  const details = readStallDetails(violation, options.events ?? []);
  const { requestStep = 0 } = details;
  // What the nodes did long before the request says little about it.
  const culprit = requestStep > options.culprit + STALL_EVENTS_MAX ? requestStep : options.culprit;
  return { ...findStall({ ...options, culprit, requestStep }), ...details };
}

function readStallDetails(
  { awaited, harmStep, stuckSteps, underlyingCheck }: Violation,
  events: readonly TraceEvent[],
): Partial<Stall> {
  if (harmStep !== undefined) return { harmStep };
  const first = awaited && events[awaited.sinceStep - 1];
  return {
    ...first?.kind === "command" && { requestStep: first.step },
    // The protocol is stuck in a step that did happen, so no lost message explains it.
    ...stuckSteps && { stuckSteps, losses: [] },
    ...underlyingCheck && { underlyingCheck },
  };
}

/**
 * Makes the trace show the first round of a stall's loop. If there are too few rows for that, it shows
 * only the steps that matter most, or none.
 */
function extendToStall(counterexample: Counterexample, run: RepeatableRun): Counterexample {
  const { trace, culprit, stall, namedSteps = [] } = counterexample;
  if (stall === undefined || culprit > trace.events.length) return counterexample;
  const { exchanges = [], nodes, requestStep = 0 } = stall;
  const stepMax = Math.min(Math.max(culprit, requestStep) + STALL_EVENTS_MAX, EVENTS_MAX);
  const steps = [
    ...exchanges.slice(0, 2).map(({ sentStep, arrivalStep = sentStep }) => arrivalStep),
    ...nodes.flatMap(({ handlers }) => handlers.map(({ step }) => step)),
  ].filter((step) => step <= stepMax);
  const lastStep = Math.min(stepMax, stall.lastStep);
  const events = lastStep > trace.events.length ? recordEventsUntil(lastStep, run) : trace.events;
  const extend = (shownSteps: readonly number[], length = 0): Counterexample => ({
    ...counterexample,
    trace: {
      ...trace,
      events: events.slice(0, Math.max(trace.events.length, length, ...shownSteps)),
    },
    namedSteps: [...new Set([...namedSteps, ...shownSteps])],
  });
  const lastNews = findLastNews(events.slice(Math.max(culprit, requestStep), lastStep));
  const chances = steps.filter((step) => nodes[0]?.handlers.some((each) => each.step === step));
  const extensions = [
    extend(steps, lastNews),
    ...[steps, chances, steps.slice(0, 1)].map((shownSteps) => extend(shownSteps)),
  ];
  return extensions.find((each) => countRows(each) <= EVENTS_SHOWN) ?? counterexample;
}

/** Returns the last step in which a node gets a new kind of input, or reacts to one in a new way. */
function findLastNews(events: readonly TraceEvent[]): number {
  const bySort = Map.groupBy(
    events,
    ({ node, from, kind, payload, effects }) =>
      [node, from, kind === "fire" ? payload : findType(payload), effects.map(({ kind }) => kind)]
        .join(),
  );
  return Math.max(0, ...[...bySort.values()].map(([first]) => first.step));
}

/** Returns the nodes that take part in a run, and those that its explanation names, counts or draws. */
function listLanes(counterexample: Counterexample, namedNodes: readonly NodeId[]): NodeId[] {
  const { trace, stall, sentence = [] } = counterexample;
  if (COUNT_OF_NODES.test(joinSentence(sentence))) return [...trace.nodes];
  const named = [
    ...namedNodes,
    ...stall?.nodes.map(({ node }) => node) ?? [],
    ...stall?.exchanges?.flatMap(({ from, to }) => [from, ...to]) ?? [],
    ...listExplainedSteps(counterexample)
      .flatMap((step) => trace.events[step - 1]?.effects.flatMap(({ to }) => to ?? []) ?? []),
  ];
  // If the program fails before any node has an event, show all nodes.
  const involved = trace.nodes.filter((node) =>
    trace.events.some((event) => eventInvolvesNode(event, node))
  );
  return trace.nodes.filter((node) =>
    involved.length === 0 || involved.includes(node) || named.includes(node)
  );
}

/** Returns whether an event happened at a node, or to a message from or to it. */
function eventInvolvesNode({ node, from, message }: TraceEvent, other: NodeId): boolean {
  const linkNodes = message?.replace(/#.*/, "").split(">") ?? [];
  return node === other || from === other || linkNodes.includes(other);
}
