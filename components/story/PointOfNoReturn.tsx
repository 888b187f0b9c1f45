import type { Counterexample } from "@/engine/types.ts";

/** Names the step after which the failure was certain, unless the failure follows at once. */
export function PointOfNoReturn({ run }: { run: Counterexample }) {
  const { culprit, doomedFrom, isDoomProved = false } = run;
  if (doomedFrom === undefined || doomedFrom >= culprit - 1) return null;
  return (
    <p class="py-2 text-[0.8125rem] text-muted">
      {isDoomProved
        ? `After step ${doomedFrom}, the program fails in whatever order the next events happen.`
        : `After step ${doomedFrom}, the program fails even without any further faults.`}
    </p>
  );
}
