import { describeOperationSteps } from "@/engine/linearizability/client_operations.ts";
import type { ClientOperation } from "@/engine/types.ts";
import {
  layOutOperations,
  type OperationBar,
  placeStep,
  UNEXPLAINED_TEXT,
} from "@/explanations/results/lay_out_operations.ts";

/** A history of reads and writes: a row for each operation, with a bar from its call to its answer. */
export function OperationBars({ operations, step }: {
  operations: readonly ClientOperation[];
  /** The step that a line across the bars marks. */
  step?: number;
}) {
  const cursor = step === undefined ? undefined : placeStep(operations, step);
  return (
    <figure class="operations">
      <table>
        <caption class="sr-only">Operations by client</caption>
        {layOutOperations(operations).map(({ node, bars }) => (
          <tbody key={node}>
            {bars.map((bar, index) => (
              <tr key={index} data-culprit={bar.operation.isCulprit}>
                <th scope="row">
                  <span class={index === 0 ? "" : "sr-only"}>
                    Client of <b>{node}</b>
                  </span>
                </th>
                <td>
                  {bar.operation.label} <small>({describeOperationSteps(bar.operation)})</small>
                  {bar.operation.isCulprit && <strong>{` ${UNEXPLAINED_TEXT}`}</strong>}
                </td>
                <td>
                  <Bar bar={bar} cursor={cursor} />
                </td>
              </tr>
            ))}
          </tbody>
        ))}
      </table>
      <figcaption>
        Time runs to the right. Each operation must take effect at one moment inside its bar.
        {operations.some(({ answeredStep }) => answeredStep === undefined) &&
          " A dashed one is still open, and may never take effect."}
        {operations.some(({ retryStep }) => retryStep !== undefined) && " A ring marks a retry."}
      </figcaption>
    </figure>
  );
}

function Bar({ bar, cursor }: { bar: OperationBar; cursor: number | undefined }) {
  const { operation, start, end, retry } = bar;
  return (
    <svg aria-hidden="true" data-open={operation.answeredStep === undefined || undefined}>
      <rect x={toPercent(start)} y="6" width={toPercent(end - start)} height="10" rx="2" />
      {retry !== undefined && <circle cx={toPercent(retry)} cy="11" r="4" />}
      {cursor !== undefined && <line x1={toPercent(cursor)} x2={toPercent(cursor)} y2="100%" />}
    </svg>
  );
}

function toPercent(share: number): string {
  return `${(100 * share).toFixed(1)}%`;
}
