import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { NodeId } from "@/engine/types.ts";
import type { BoardTable as Table, Cell, Header, Row } from "@/explanations/board/board.ts";
import type { BoardProps } from "./Board.tsx";
import { moveFocusByArrowKey, offerOneTabStop } from "./board_keys.ts";
import { BoardValue } from "./BoardValue.tsx";

type Actions = Pick<BoardProps, "onOrigin" | "showAllFields">;

interface BoardTableProps extends Actions {
  readonly table: Table;
  readonly caption: string;
  /** The node at which the step happens. */
  readonly actor: NodeId | null | undefined;
  readonly namesPx: number;
  /** A last row. */
  readonly children?: ComponentChildren;
}

/** A row for each node, and a column for each field. */
export function BoardTable(
  { table, caption, actor, namesPx, children, ...actions }: BoardTableProps,
) {
  const { headers, rows } = table;
  const element = useRef<HTMLTableElement>(null);
  useLayoutEffect(() => offerOneTabStop(element.current!));
  return (
    <table
      ref={element}
      class="board-table notranslate"
      data-lines={table.lineCount}
      onKeyDown={moveFocusByArrowKey}
    >
      <caption class="sr-only">{caption}</caption>
      <colgroup>
        <col width={namesPx} />
        {headers.map(({ widthPx }, place) => <col key={place} width={widthPx} />)}
        <col />
      </colgroup>
      <thead>
        <tr>
          <th scope="col">
            <span class="sr-only">Node</span>
          </th>
          {headers.map((_, place) => <ColumnHeader key={place} headers={headers} place={place} />)}
          <td />
        </tr>
      </thead>
      <tbody>
        {rows.map((row, place) => (
          <NodeRow
            key={place}
            row={row}
            headers={headers}
            isActor={row.node === actor}
            {...actions}
          />
        ))}
      </tbody>
      {children && <tfoot>{children}</tfoot>}
    </table>
  );
}

function ColumnHeader({ headers, place }: { headers: readonly Header[]; place: number }) {
  const [previous, { group, name, mark, index, isMargin }, next] = [-1, 0, 1].map((by) =>
    headers[place + by]
  );
  // A field with several columns has its name above the first, and a line above all of them.
  const hasLine = group !== "" && !mark && index === undefined &&
    [previous, next].some((other) => other?.group === group);
  const lineClass = next?.group === group ? "board-line board-line-goes-on" : "board-line";
  const startsGroup = group !== previous?.group || mark !== undefined;
  return (
    <th
      scope="col"
      title={`${group} ${name}`.trim()}
      class={index === undefined ? "" : "board-slot"}
    >
      <span class={startsGroup ? "board-group" : "sr-only"}>
        {mark && <i aria-hidden="true">{mark}</i>}
        {group}
      </span>{" "}
      <span class={isMargin ? "sr-only" : `board-name ${hasLine ? lineClass : ""}`}>{name}</span>
    </th>
  );
}

function NodeRow({ row, headers, isActor, ...actions }: Actions & {
  row: Row;
  headers: readonly Header[];
  isActor: boolean;
}) {
  const { name, isDisk, isOneCell, status, cells } = row;
  return (
    <tr data-status={status} data-disk={isDisk || undefined} data-actor={isActor || undefined}>
      <th scope="row" title={isDisk ? undefined : name}>
        {isDisk
          ? (
            <>
              <span class="sr-only">{`${name}’s `}</span>disk
            </>
          )
          : name}
        {status !== "running" && <i aria-hidden="true">{status === "down" ? "✕" : "‖"}</i>}
        {status !== "running" && <span class="sr-only">, {status}</span>}
        {status === "down" && <span class="sr-only">, with the memory that it has lost</span>}
      </th>
      {cells.map((cell, place) => (
        <td
          key={place}
          colSpan={isOneCell ? headers.length + 1 : undefined}
          class={isOneCell ? "" : chooseCellClass(headers[place])}
        >
          <CellContent cell={cell} field={isOneCell ? "" : headers[place].field} {...actions} />
        </td>
      ))}
      {!isOneCell && <td />}
    </tr>
  );
}

function chooseCellClass({ index, isMargin }: Header): string {
  if (index !== undefined) return "board-slot";
  return isMargin ? "board-margin" : "";
}

function CellContent(
  { cell, field, onOrigin, showAllFields }: Actions & { cell: Cell; field: string },
) {
  const { values, moreCount = 0, marks } = cell;
  return (
    <div>
      {moreCount > 0 && (
        <button
          type="button"
          class="board-more"
          title="Show all"
          aria-label={`+${moreCount} more`}
          onClick={() => showAllFields([field])}
        >
          +{moreCount}
        </button>
      )}
      {values.map((value, place) => <BoardValue key={place} value={value} onOrigin={onOrigin} />)}
      {marks && <i class="board-marks" aria-hidden="true">{marks}</i>}
    </div>
  );
}
