import { describeOperationSteps } from "@/engine/linearizability/client_operations.ts";
import type { ClientOperation } from "@/engine/types.ts";
import { CulpritMark } from "./CulpritMark.tsx";
import {
  layOutOperations,
  type OperationBar,
  UNEXPLAINED_TEXT,
} from "@/explanations/results/lay_out_operations.ts";

/** A history that is not linearizable: a lane for each client, and a bar for each operation. */
export function OperationBars({ operations }: { operations: readonly ClientOperation[] }) {
  return (
    <figure class="my-3 max-w-2xl text-sm">
      <ul aria-label="Operations by client" class="border-t border-line">
        {layOutOperations(operations).map(({ node, bars }) => (
          <li key={node} class="flex items-center gap-2 border-b border-line py-1.5">
            <span class="w-12 shrink-0 leading-tight text-muted">
              Client of <strong class="font-mono text-ink">{node}</strong>
            </span>
            <ol class="min-w-0 flex-1 space-y-1 pr-1">
              {bars.map((bar, index) => <Operation key={index} bar={bar} />)}
            </ol>
          </li>
        ))}
      </ul>
      <figcaption class="mt-2 text-muted">
        Time runs to the right. Each operation must take effect at one moment inside its bar.
        {operations.some(({ answeredStep }) => answeredStep === undefined) &&
          " A dashed one is still open, and may never take effect."}
        {operations.some(({ retryStep }) => retryStep !== undefined) && " A ring marks a retry."}
      </figcaption>
    </figure>
  );
}

function Operation({ bar: { operation, start, end, retry } }: { bar: OperationBar }) {
  const { label, answeredStep, isCulprit } = operation;
  const isOpen = answeredStep === undefined;
  return (
    <li>
      <div class="flex">
        {/* Moves the label above its bar, and shrinks if the label needs the room. */}
        <svg aria-hidden="true" width={toPercent(start)} height="1" class="min-w-0" />
        <p class="max-w-full shrink-0 break-words">
          <span class="font-semibold">{label}</span>{" "}
          <span class="text-[0.8125rem] text-muted">({describeOperationSteps(operation)})</span>
        </p>
      </div>
      <svg
        aria-hidden="true"
        width="100%"
        height="12"
        stroke="currentColor"
        stroke-width="1.5"
        class={`overflow-visible ${isCulprit ? "text-bad" : "text-muted"}`}
      >
        <rect
          x={toPercent(start)}
          y="1"
          width={toPercent(end - start)}
          height="10"
          rx="2"
          fill={isOpen ? "none" : "currentColor"}
          fill-opacity={isCulprit ? 1 : 0.3}
          stroke-dasharray={isOpen ? "4 3" : undefined}
        />
        {retry !== undefined && <circle cx={toPercent(retry)} cy="6" r="4" class="fill-panel" />}
      </svg>
      {isCulprit && (
        <div class="mt-1 flex">
          <svg aria-hidden="true" width={toPercent(start)} height="1" class="-mr-2 min-w-0" />
          <CulpritMark text={UNEXPLAINED_TEXT} />
        </div>
      )}
    </li>
  );
}

function toPercent(share: number): string {
  return `${(100 * share).toFixed(1)}%`;
}
