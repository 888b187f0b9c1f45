import type { Counterexample, Stall } from "@/engine/types.ts";
import { isWrapperTimer, runsProgram } from "@/engine/world/provided_code.ts";

/**
 * Returns the step at which a run opens, if possible one of the learner's program: the first NaN,
 * the first step that a stall's summary tells of, or else the failure. Returns 1 if nothing failed.
 */
export function findStartStep({ trace, culprit, stall, firstNaN }: Counterexample): number {
  const { events, provided = {} } = trace;
  const isOwn = (step: number) => {
    const { node = null, kind, payload } = events[step - 1] ?? {};
    if (node === null) return stall?.losses?.some(({ lostStep }) => lostStep === step) ?? false;
    const code = provided[node];
    if (kind === "fire" && isWrapperTimer(code, String(payload))) return false;
    return runsProgram(code) && !(stall && code?.staysDown);
  };
  const steps = events.map(({ step }) => step);
  const candidates = [
    ...firstNaN ? [firstNaN.step] : [],
    ...stall ? listStallSteps(stall) : [],
    ...steps.slice(0, culprit).reverse(),
    ...culprit > 0 ? steps.slice(culprit) : [],
  ];
  return candidates.find(isOwn) ?? Math.min(events.length, Math.max(1, culprit));
}

function listStallSteps({ losses = [], exchanges = [], nodes }: Stall): number[] {
  const handlers = nodes.flatMap(({ handlers }) => handlers.toReversed());
  return [
    // A message from a node's start has no step of its own before it is lost.
    ...losses.filter(({ laterCount }) => laterCount === 0)
      .map(({ sentStep, lostStep }) => sentStep > 0 ? sentStep : lostStep),
    ...exchanges.slice(0, 1).flatMap((
      { sentStep, arrivalStep = sentStep },
    ) => [arrivalStep, sentStep]),
    ...handlers.filter(({ lines }) => lines.length > 0).map(({ step }) => step),
    ...handlers.map(({ step }) => step),
  ];
}
