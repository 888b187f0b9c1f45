import { findMainRepeat } from "@/components/describe_stall.ts";
import type { Counterexample } from "@/engine/types.ts";

/**
 * Returns the step at which a run opens: where progress stopped, or else the failure, or the first
 * step if nothing failed.
 */
export function findStartStep({ trace: { events }, culprit, stall }: Counterexample): number {
  const handlers = stall?.nodes[0]?.handlers.map(({ step }) => step) ?? [];
  const candidates = [
    ...handlers.filter((step) => step === culprit),
    stall && findMainRepeat(stall)?.step,
    ...handlers.toReversed(),
  ];
  return candidates.find((step) => step !== undefined && step >= 1 && step <= events.length) ??
    Math.min(events.length, Math.max(1, culprit));
}
