import type { ComponentChildren } from "preact";
import { DataText } from "@/components/DataText.tsx";
import { LogCell, toTermClass } from "@/components/log/LogCell.tsx";
import type { Trace, TraceEvent } from "@/engine/types.ts";
import type { Header } from "@/explanations/board/board.ts";
import {
  type ArrivingEntries,
  findLibrary,
  type InputPart,
  readArrivingEntries,
  readInput,
} from "@/explanations/board/read_input.ts";
import type { BoardProps } from "./Board.tsx";

/** Widths that a message's type needs with its first field, and with all its fields. */
const WORDS_PX = { first: 170, all: 380 };

type Asking = Pick<BoardProps, "onField">;

/** The board's last row: what reaches a node in this step. Entries stand below their indices. */
export function InputRow({ event, trace, headers, onField: ask }: Asking & {
  event: TraceEvent | undefined;
  trace: Trace;
  headers: readonly Header[];
}) {
  const input = event && readInput(event, trace);
  const columnCount = headers.length + 2;
  if (input === undefined) {
    return (
      <tr class="board-input">
        <td colSpan={columnCount}>
          {findLibrary(trace)
            ? "No call is recorded in this step."
            : "Nothing arrives in this step."}
        </td>
      </tr>
    );
  }
  const onField = input.isOwn ? ask : undefined;
  const slots = headers.filter(({ index }) => index !== undefined);
  const arriving = slots.length > 0 ? readArrivingEntries(event!) : undefined;
  const parts = input.parts.filter(({ isInLog }) => !(isInLog && arriving));
  const firstSlot = 1 + headers.indexOf(slots[0]);
  const beforePx = headers.slice(0, firstSlot - 1).reduce((sum, { widthPx }) => sum + widthPx, 0);
  // Without room before the log, all words but the sender's name stand after it.
  const isCramped = arriving !== undefined && beforePx < WORDS_PX.first;
  const hasRoom = arriving === undefined || beforePx >= WORDS_PX.all;
  const countBefore = hasRoom ? parts.length : Number(!isCramped);
  const renderWords = (parts: readonly InputPart[], hasType: boolean, way?: string) => (
    <div>
      {way && <b>{way}</b>} {hasType && input.type && <span>{input.type}</span>}{" "}
      {parts.map(({ name, text, field = name }, place) => (
        <Field key={place} field={field} onField={onField}>
          {name && `${name} `}
          <code>
            <DataText text={text} />
          </code>
        </Field>
      ))}
    </div>
  );
  return (
    <tr class="board-input">
      <td colSpan={arriving ? firstSlot : columnCount}>
        {renderWords(parts.slice(0, countBefore), !isCramped, input.way)}
      </td>
      {arriving && (
        <>
          {slots.map(({ index }) => (
            <Slot key={index} index={index!} arriving={arriving} onField={onField} />
          ))}
          <td colSpan={columnCount - firstSlot - slots.length}>
            {renderWords(
              [...describePlace(arriving, slots), ...parts.slice(countBefore)],
              isCramped,
            )}
          </td>
        </>
      )}
    </tr>
  );
}

function Field(
  { field, onField, children }: Asking & { field: string; children: ComponentChildren },
) {
  if (onField === undefined) return <span>{children}</span>;
  return <button type="button" onClick={() => onField(field)}>{children}</button>;
}

function Slot({ index, arriving, onField }: Asking & { index: number; arriving: ArrivingEntries }) {
  const { previous, entries } = arriving;
  const entry = entries.find((each) => each.index === index);
  return (
    <td class="board-slot">
      {entry && (
        <Field field="entries" onField={onField}>
          <LogCell label={entry.label} term={entry.term} />
        </Field>
      )}
      {index === previous.index && (
        <Field field="prevLogTerm" onField={onField}>
          <span
            class={`log-cell board-previous ${toTermClass(previous.term)}`}
            title={`The sender expects an entry of term ${previous.term} here`}
          >
            <span class="sr-only">expects an entry of term</span> <b>{previous.term}?</b>
          </span>
        </Field>
      )}
    </td>
  );
}

/** Tells in words what the visible indices do not show. */
function describePlace(
  { previous, entries }: ArrivingEntries,
  slots: readonly Header[],
): InputPart[] {
  const isShown = (at: number) => at === 0 || slots.some(({ index }) => index === at);
  if ([previous, ...entries].every(({ index }) => isShown(index))) return [];
  const text = `${previous.index} of term ${previous.term}`;
  const after = { name: "after entry", text, field: "prevLogIndex" };
  const last = entries.at(-1);
  if (last === undefined) return [after];
  return [after, { name: "up to entry", text: String(last.index), field: "entries" }];
}
