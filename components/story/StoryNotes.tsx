import type { Counterexample } from "@/engine/types.ts";
import { OperationBars } from "../OperationBars.tsx";

/** What follows the last row of a story: the clients' operations, and when the run was lost. */
export function StoryNotes({ run }: { run: Counterexample }) {
  return (
    <div class="px-4 py-2 empty:hidden">
      {run.operations && <OperationBars operations={run.operations} />}
      <PointOfNoReturn run={run} />
    </div>
  );
}

/** Names the step after which the failure was certain, if it comes before the failure. */
function PointOfNoReturn({ run }: { run: Counterexample }) {
  const { culprit, doomedFrom, isDoomProved = false } = run;
  if (doomedFrom === undefined || doomedFrom >= culprit) return null;
  return (
    <p class="text-[0.8125rem] text-muted">
      {isDoomProved
        ? `After step ${doomedFrom}, the program fails in whatever order the next events happen.`
        : `After step ${doomedFrom}, the program fails even without any further faults.`}
    </p>
  );
}
