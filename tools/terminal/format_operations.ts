import {
  layOutOperations,
  type OperationBar,
  UNEXPLAINED_TEXT,
} from "@/explanations/results/lay_out_operations.ts";
import type { ClientOperation } from "@/engine/types.ts";
import { escapeControlCharacters } from "@/lib/control_characters.ts";
import { type Screen, wrapText } from "./wrap_text.ts";

/** Position of the last character of the time axis. */
const AXIS_END = 24;

/**
 * Draws a history that is not linearizable, with a line for each operation. Time runs to the right.
 *
 *     client of n1  [----]       wrote "Ana"
 *     client of n2    [.......>  wrote "Ben" (no answer)
 *                          [==]  read null <- impossible answer
 */
export function formatOperations(operations: readonly ClientOperation[], screen: Screen): string {
  const width = Math.max(...operations.map(({ node }) => `client of ${node}`.length));
  const lines = layOutOperations(operations).flatMap(({ node, bars }) =>
    bars.map((bar, index) => {
      const client = (index === 0 ? `client of ${node}` : "").padEnd(width);
      const head = `  ${escapeControlCharacters(client)}  ${drawBar(bar)}  `;
      return wrapText(describe(bar.operation), screen, { head });
    })
  );
  return lines.join("\n");
}

function drawBar({ operation: { answeredStep, isCulprit }, start, end, retry }: OperationBar) {
  const toColumn = (share: number) => Math.round(share * AXIS_END);
  const isOpen = answeredStep === undefined;
  const cells = Array<string>(AXIS_END + 1).fill(" ")
    .fill(isOpen ? "." : isCulprit ? "=" : "-", toColumn(start), toColumn(end));
  if (retry !== undefined) cells[toColumn(retry)] = "o";
  cells[toColumn(start)] = "[";
  cells[toColumn(end)] = isOpen ? ">" : "]";
  return cells.join("");
}

function describe({ label, answeredStep, retryStep, isCulprit }: ClientOperation): string {
  return [
    label,
    answeredStep === undefined && "(no answer)",
    retryStep !== undefined && "(o: sent again)",
    isCulprit && `<- ${UNEXPLAINED_TEXT}`,
  ].filter(Boolean).join(" ");
}
