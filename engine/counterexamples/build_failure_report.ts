import type { ScenarioReplay } from "../schedulers/run_scenario.ts";
import { type Check, type Plan, type RunContext, scenarioOfRun } from "../suite.ts";
import { type CheckResult, type Counterexample, TRACE_VERSION } from "../types.ts";
import type { NodeId, Roles, TraceEvent, Violation } from "../types.ts";
import { abridgeEvents } from "./abridge_events.ts";
import { causalSlice } from "./causal_slice.ts";
import { findPointOfNoReturn } from "./find_point_of_no_return.ts";
import { countEventsToShow } from "./replay_failure.ts";

/** A failed check of the suite, or `NO_EXCEPTION`, which has no monitor. */
export type FailedCheck =
  & Pick<Check, "name" | "promise">
  & Partial<Pick<Check, "monitor" | "plans">>;

export interface FailureReportOptions {
  readonly runContext: RunContext;
  readonly plan: Plan;
  readonly check: FailedCheck;
  readonly seed: number;
  readonly roles?: Roles;
  /** The failing run and its violation. */
  readonly run: ScenarioReplay & { readonly violation: Violation };
}

/** Turns a failing run into a message for the learner and a counterexample that can be replayed. */
export function buildFailureReport(options: FailureReportOptions): CheckResult {
  const { runContext, plan, check, seed, roles, run } = options;
  const { schedule, violation, world } = run;
  const culpritStep = violation.steps.at(-1) ?? world.step;
  const events = run.events.slice(0, countEventsToShow(violation, world));
  const involved = world.nodes.filter((node) =>
    events.some((event) => eventInvolvesNode(event, node))
  );
  // If the program fails before any node has an event, show all nodes.
  const nodes = involved.length > 0 ? involved : world.nodes;
  const { monitor, plans = [] } = check;
  const isInevitable = plans.find((each) => each.isInevitable !== undefined)?.isInevitable;
  const pointOfNoReturn = monitor &&
    findPointOfNoReturn({
      ...run,
      runContext,
      scenario: scenarioOfRun(plan, seed),
      seed,
      monitor,
      isInevitable,
    });
  const counterexample: Counterexample = {
    check: check.name,
    plan: plan.name,
    seed,
    schedule,
    program: runContext.guest.source,
    trace: { version: TRACE_VERSION, slug: runContext.slug, seed, nodes, events },
    culprit: culpritStep,
    slice: causalSlice(events, violation.steps),
    ...(pointOfNoReturn === undefined ? {} : { doomedFrom: pointOfNoReturn.step }),
    ...(pointOfNoReturn?.isProved ? { isDoomProved: true } : {}),
    ...violation.operations && { operations: violation.operations },
  };
  const trace = {
    ...counterexample.trace,
    ...roles && { roles },
    events: abridgeEvents(counterexample, violation.message),
  };
  return {
    name: check.name,
    promise: check.promise,
    verdict: "failed",
    message: `${violation.message} ${check.promise}`,
    counterexample: { ...counterexample, trace },
    coverage: "",
  };
}

/** Returns whether an event happened at a node, or to a message from or to it. */
function eventInvolvesNode({ node, from, message }: TraceEvent, other: NodeId): boolean {
  const linkNodes = message?.replace(/#.*/, "").split(">") ?? [];
  return node === other || from === other || linkNodes.includes(other);
}
