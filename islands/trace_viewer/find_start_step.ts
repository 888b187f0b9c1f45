import type { Counterexample, Stall } from "@/engine/types.ts";
import { runsProgram } from "@/engine/world/provided_code.ts";

/**
 * Returns the step at which a run opens, if possible one of the learner's nodes: the first NaN, the
 * first step that a stall's summary tells of, or else the failure. Returns 1 if nothing failed.
 */
export function findStartStep({ trace, culprit, stall, firstNaN }: Counterexample): number {
  const { events, provided = {} } = trace;
  const isOwn = (step: number) => {
    const { node = null } = events[step - 1] ?? {};
    const code = node === null ? undefined : provided[node];
    return node !== null && runsProgram(code) && !(stall && code?.staysDown);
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
    ...losses.filter(({ laterCount }) => laterCount === 0).map(({ sentStep }) => sentStep),
    ...exchanges.slice(0, 1).flatMap((
      { sentStep, arrivalStep = sentStep },
    ) => [arrivalStep, sentStep]),
    ...handlers.filter(({ lines }) => lines.length > 0).map(({ step }) => step),
    ...handlers.map(({ step }) => step),
  ];
}
