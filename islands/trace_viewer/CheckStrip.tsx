import type { CheckOutcome } from "@/engine/counterexamples/replay_request.ts";
import type { TraceEvent } from "@/engine/types.ts";
import type { StepSelection } from "./use_steps.ts";

interface CheckStripProps {
  readonly judgements: readonly CheckOutcome[];
  readonly events: readonly TraceEvent[];
  readonly steps: StepSelection;
  /** True for a demo, in which only exceptions count as failures. */
  readonly isDemo: boolean;
}

/** Shows for each check whether it passed, or at which step it failed. */
export function CheckStrip(
  { judgements: [ownJudgement, ...otherJudgements], events, steps, isDemo }: CheckStripProps,
) {
  const failed = otherJudgements.filter(({ failedAt }) => failedAt !== undefined);
  const passed = otherJudgements.filter(({ failedAt }) => failedAt === undefined);
  const renderChecks = (judgements: readonly CheckOutcome[]) => (
    <ul class="mt-1.5 space-y-1.5">
      {judgements.map((judgement) => (
        <CheckRow key={judgement.name} judgement={judgement} events={events} steps={steps} />
      ))}
    </ul>
  );
  return (
    <section aria-label="Checks over time">
      {renderChecks([ownJudgement, ...failed])}
      {passed.length > 0 && (
        <details class="mt-1.5">
          <summary class="text-sm text-muted">
            {passed.length === 1 ? "1 other check" : `${passed.length} other checks`} passed
          </summary>
          {renderChecks(passed)}
        </details>
      )}
      {isDemo && (
        <p class="mt-1.5 text-sm text-muted">
          The exercise's own checks do not run here. Use Run for these.
        </p>
      )}
    </section>
  );
}

function CheckRow({ judgement, events, steps }: {
  judgement: CheckOutcome;
  events: readonly TraceEvent[];
  steps: StepSelection;
}) {
  const { promise, failedAt } = judgement;
  const row = failedAt === undefined ? undefined : Math.max(0, failedAt - 1);
  return (
    <li class="grid items-center gap-x-4 text-sm grid-cols-[minmax(0,1fr)_8rem_8rem]">
      <span class="break-words">{promise}</span>
      <CheckBar count={events.length} failedRow={row} row={steps.row} />
      {row === undefined ? <span class="text-muted">passed</span> : (
        <button
          type="button"
          onClick={() => steps.go(row)}
          class="min-h-[1.75rem] text-left text-bad underline decoration-1 underline-offset-4 hover:decoration-2"
        >
          failed at step {failedAt}
        </button>
      )}
    </li>
  );
}

/** A bar that is green up to the step at which the check failed. A taller mark shows this step. */
function CheckBar(
  { count, failedRow, row }: { count: number; failedRow: number | undefined; row: number },
) {
  const greenWidth = failedRow ?? count;
  const markWidth = Math.max(count / 160, 0.1);
  return (
    <svg
      viewBox={`0 0 ${count} 10`}
      preserveAspectRatio="none"
      aria-hidden="true"
      class="h-4 w-full"
    >
      <rect x="0" y="3" width={greenWidth} height="4" class="fill-good" />
      {failedRow !== undefined && (
        <>
          <rect x={failedRow} y="4.25" width={count - failedRow} height="1.5" class="fill-bad" />
          <rect x={failedRow} y="0" width={markWidth * 1.5} height="10" class="fill-bad" />
        </>
      )}
      <rect x={row + 0.5 - markWidth / 2} y="0" width={markWidth} height="10" class="fill-ink" />
    </svg>
  );
}
