import type { Counterexample, Stall, TraceEvent } from "@/engine/types.ts";
import { isWrapperTimer, runsProgram } from "@/engine/world/provided_code.ts";

/**
 * Returns the step at which a run opens, if possible one of the learner's program: the first NaN,
 * the step that did the harm or got no further, a timer that a stalled node ignores, the first step
 * of a stall's tallies, or else the failure. Returns 1 if nothing failed.
 */
export function findStartStep(run: Counterexample): number {
  const { trace: { events }, culprit, stall, firstNaN } = run;
  const steps = events.map(({ step }) => step);
  const candidates = [
    ...firstNaN ? [firstNaN.step] : [],
    stall?.harmStep ?? findStuckStep(run) ?? 0,
    ...stall ? listIgnoredTimers(events, culprit) : [],
    ...stall ? listStallSteps(stall) : [],
    ...steps.slice(0, culprit).reverse(),
    ...culprit > 0 ? steps.slice(culprit) : [],
  ];
  return candidates.find((step) => isOwnStep(run, step)) ??
    Math.min(events.length, Math.max(1, culprit));
}

/** Returns whether a step runs the learner's program, or loses a message that a stall lacks. */
export function isOwnStep({ trace, stall }: Counterexample, step: number): boolean {
  const { node = null, kind, payload } = trace.events[step - 1] ?? {};
  if (node === null) return stall?.losses?.some(({ lostStep }) => lostStep === step) ?? false;
  const code = trace.provided?.[node];
  if (kind === "fire" && isWrapperTimer(code, String(payload))) return false;
  return runsProgram(code) && !(stall && code?.staysDown);
}

/** Returns the step at which a protocol got no further, unless a NaN explains more. */
export function findStuckStep({ trace, stall, firstNaN }: Counterexample): number | undefined {
  const events = firstNaN ? [] : stall?.stuckSteps?.flatMap((step) => trace.events[step - 1] ?? []);
  // A step that changes the node has done its part, such as storing a command for the next batch.
  return (events?.find(({ changes }) => changes.length === 0) ?? events?.at(-1))?.step;
}

/**
 * Returns the steps at which a timer fires without any effect, if the stall begins where it was set,
 * or if nothing else ever happens. Elsewhere that is normal: a retry finds nothing left to do.
 */
function listIgnoredTimers(events: readonly TraceEvent[], culprit: number): number[] {
  const isSilent = events.every(({ kind, effects }) =>
    (kind === "fire" || kind === "settle") && effects.length === 0
  );
  const { node, effects = [] } = events[culprit - 1] ?? {};
  const isSetThere = (event: TraceEvent) =>
    event.node === node &&
    effects.some(({ kind, name }) => kind === "setTimer" && name === event.payload);
  return events.slice(culprit)
    .filter(({ kind, effects, changes }) =>
      kind === "fire" && effects.length + changes.length === 0
    )
    .filter((event) => isSilent || isSetThere(event)).map(({ step }) => step);
}

function listStallSteps({ losses = [], exchanges = [], nodes }: Stall): number[] {
  const handlers = nodes.flatMap(({ handlers }) => handlers.toReversed());
  return [
    // A message from a node's start has no step of its own before it is lost.
    ...losses.filter(({ laterCount }) => laterCount === 0)
      .map(({ sentStep, lostStep }) => sentStep > 0 ? sentStep : lostStep),
    // If a single request was answered, the question is what its sender did with the answers.
    ...exchanges.slice(0, 1).filter(({ count, answers }) => count > 1 || answers.length === 0)
      .flatMap((
        { sentStep, arrivalStep = sentStep },
      ) => [arrivalStep, sentStep]),
    ...handlers.filter(({ lines }) => lines.length > 0).map(({ step }) => step),
    ...handlers.map(({ step }) => step),
  ];
}
