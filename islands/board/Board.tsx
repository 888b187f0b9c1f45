import type { RefObject } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { LogCell } from "@/components/log/LogCell.tsx";
import { OperationBars } from "@/components/OperationBars.tsx";
import type { ClientOperation } from "@/engine/types.ts";
import type { Board as FilledBoard, Origin } from "@/explanations/board/board.ts";
import { fillBoard } from "@/explanations/board/fill_board.ts";
import { fitBoard } from "@/explanations/board/fit_board.ts";
import type { BoardPlan } from "@/explanations/board/plan_board.ts";
import { BoardTable } from "./BoardTable.tsx";
import { InputRow } from "./InputRow.tsx";

export interface BoardProps {
  readonly plan: BoardPlan;
  readonly step: number;
  /** False if the run's first state is unknown, and is not being loaded. */
  readonly hasStart: boolean;
  /** A history of reads and writes. Its bars take the place of the tables at first. */
  readonly operations?: readonly ClientOperation[];
  readonly onOrigin: (origin: Origin) => void;
  /** Asks about a field of the arriving message. Absent if the run cannot be replayed. */
  readonly onField?: (field: string) => void;
  /** Shows all fields in full, beginning with these. */
  readonly showAllFields: (first: readonly string[]) => void;
}

/** Width of the board in a laptop's window. The server cannot measure it. */
const USUAL_WIDTH_PX = 720;

/** Shows all nodes after a step. */
export function Board(props: BoardProps) {
  const { plan, step, operations } = props;
  const frame = useRef<HTMLElement>(null);
  const widthPx = useWidth(frame);
  const layout = useMemo(() => fitBoard(plan, widthPx), [plan, widthPx]);
  const board = useMemo(() => fillBoard(layout, step), [layout, step]);
  const [showsBars, setShowsBars] = useState(operations !== undefined);
  const event = plan.trace.events[step - 1];
  const when = step === 0 ? "at the start" : `after step ${step}`;
  return (
    <section ref={frame} aria-label="Board" class="board">
      {showsBars && operations && <OperationBars operations={operations} step={step} />}
      {!showsBars && board.tables.map((table, place) => (
        <BoardTable
          {...props}
          key={place}
          table={table}
          caption={`The nodes ${when}. Arrow keys move between values, and Enter goes to the line behind a value.`}
          actor={event?.node}
          namesPx={layout.namesPx}
        >
          {place === board.tables.length - 1 && (
            <InputRow {...props} event={event} trace={plan.trace} headers={table.headers} />
          )}
        </BoardTable>
      ))}
      <div class="board-foot">
        {!showsBars && <Footnote {...props} board={board} />}
        {operations && (
          <button
            type="button"
            class="why-link"
            onClick={() => setShowsBars(!showsBars)}
          >
            {showsBars ? "Show the nodes" : "Show the operations"}
          </button>
        )}
      </div>
    </section>
  );
}

function Footnote({ plan, board, hasStart, showAllFields }: BoardProps & { board: FilledBoard }) {
  const { tables, hiddenFields, hasHiddenChange } = board;
  const hiddenCount = hiddenFields.length;
  const hasLog = tables.some(({ headers }) => headers.some(({ index }) => index !== undefined));
  const hasSnapshot = useMemo(
    () =>
      plan.histories.some((states) => states.some((state) => plan.readLog(state)?.snapshotIndex)),
    [plan],
  );
  return (
    <>
      {hasLog && (
        <span class="board-legend" aria-hidden="true">
          <span class="log-cell">
            entry<b>term</b>
          </span>
          <LogCell label="applied" isApplied />
          {hasSnapshot && (
            <>
              <span class="board-snapshot" />snapshot
            </>
          )}
        </span>
      )}
      <p>{describeGap(plan, hasStart)}</p>
      <button
        type="button"
        class="why-link"
        data-change={hasHiddenChange ? "set" : undefined}
        title={hasHiddenChange ? "This step changes a field that does not fit" : undefined}
        onClick={() => showAllFields(hiddenFields)}
      >
        {hiddenCount > 0 ? `${hiddenCount} more` : "All fields"}
        {hiddenCount > 0 && (
          <span class="sr-only">{` fields${hasHiddenChange ? ", with a change" : ""}`}</span>
        )}
      </button>
    </>
  );
}

/** Says why the board lacks something, or returns "". */
function describeGap({ histories, groups }: BoardPlan, hasStart: boolean): string {
  if (histories.length === 0) return "No node of this run has the program.";
  if (!hasStart) return "The first state is not recorded. A field appears once it changes.";
  const hasFields = histories.some((states) =>
    states.some(({ fields }) => Object.keys(fields).length > 0)
  );
  if (!hasFields) {
    return "No field is recorded. The board cannot see closures or top-level variables.";
  }
  return groups.every(({ columns }) => columns.length === 0)
    ? "The recorded fields have only the ids of the nodes."
    : "";
}

function useWidth(frame: RefObject<HTMLElement | null>): number {
  const [widthPx, setWidthPx] = useState(USUAL_WIDTH_PX);
  useLayoutEffect(() => {
    const element = frame.current!;
    // A hidden pane has no width.
    const measure = () => element.clientWidth > 0 && setWidthPx(element.clientWidth);
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return widthPx;
}
