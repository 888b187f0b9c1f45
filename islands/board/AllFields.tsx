import { DataText } from "@/components/DataText.tsx";
import { selectTypes } from "@/engine/world/data_types.ts";
import { isSameData } from "@/engine/world/to_json.ts";
import { listAllKeys, readPart } from "@/explanations/state/parts.ts";
import type { BoardPlan } from "@/explanations/board/plan_board.ts";
import { describeTimer } from "@/explanations/board/read_values.ts";
import { formatData } from "@/explanations/format_trace_data.ts";
import type { NodeView } from "@/explanations/state/cluster_state.ts";

/** A field, a key of the disk or a timer. */
interface Line {
  readonly name: string;
  /** Returns what counts for a change. */
  read(state: NodeView): unknown;
  format(state: NodeView): string;
}

interface AllFieldsProps {
  readonly plan: Pick<BoardPlan, "trace" | "histories">;
  readonly step: number;
  /** The fields to list first. */
  readonly first?: readonly string[];
}

/** Maximum length of values that stand side by side, for all nodes together. */
const LINE_CHARS_MAX = 70;

/** Everything that is recorded of the nodes after a step, in full. */
export function AllFields({ plan: { trace, histories }, step, first = [] }: AllFieldsProps) {
  const states = histories.map((history) => history[step]);
  const isFirst = ({ name }: Line) => Number(first.includes(name));
  const lines = listLines(states, trace.events[step - 1]?.timeMs ?? 0)
    .sort((one, other) => isFirst(other) - isFirst(one));
  const names = states.map(({ name, isRunning }) => isRunning ? name : `${name} (down)`);
  const listValues = ({ read, format }: Line): Value[] =>
    states.map((state, place) => ({
      text: read(state) === undefined ? "" : format(state),
      hasChanged: !isSameData(read(state), read(histories[place][Math.max(0, step - 1)])),
    }));
  if (lines.length === 0) return null;
  return (
    <table class="all-fields notranslate">
      <caption class="sr-only">All fields</caption>
      <thead>
        <tr>
          <td />
          {names.map((name) => <th key={name} scope="col">{name}</th>)}
        </tr>
      </thead>
      {lines.map((line) => (
        <FieldRows key={line.name} name={line.name} nodes={names} values={listValues(line)} />
      ))}
    </table>
  );
}

interface Value {
  readonly text: string;
  readonly hasChanged: boolean;
}

/** Short values stand side by side. Long ones get a row for each node. */
function FieldRows(
  { name, nodes, values }: { name: string; nodes: readonly string[]; values: readonly Value[] },
) {
  const isShort = values.length === 1 ||
    values.every(({ text }) => text.length * values.length <= LINE_CHARS_MAX);
  const renderCell = ({ text, hasChanged }: Value, place: number) => (
    <td
      key={place}
      colSpan={isShort ? 1 : values.length}
      data-change={hasChanged ? "set" : undefined}
    >
      {!isShort && <b>{`${nodes[place]} `}</b>}
      <DataText text={text} />
      {hasChanged && <span class="sr-only">, changed</span>}
    </td>
  );
  const rows = isShort
    ? [values.map(renderCell)]
    : values.map((value, place) => [renderCell(value, place)]);
  return (
    <tbody>
      {rows.map((cells, place) => (
        <tr key={place}>
          {place === 0 && <th scope="rowgroup" rowSpan={rows.length}>{name}</th>}
          {cells}
        </tr>
      ))}
    </tbody>
  );
}

function listLines(states: readonly NodeView[], nowMs: number): Line[] {
  const listNames = (place: "disk" | "timers") => [
    ...new Set(states.flatMap((state) => [...state[place].keys()])),
  ];
  return [
    ...listAllKeys(states.map(({ fields }) => fields)).map((name): Line => ({
      name,
      read: ({ fields }) => readPart(fields, [name]),
      format: ({ fields, fieldTypes }) => formatData(fields[name], selectTypes(fieldTypes, name)),
    })),
    ...listNames("disk").map((key): Line => ({
      name: `disk: ${key}`,
      read: ({ disk }) => disk.get(key)?.value,
      format({ disk }) {
        const { value, types, isDurable } = disk.get(key)!;
        return formatData(value, types) + (isDurable ? "" : " (not synced)");
      },
    })),
    ...listNames("timers").map((name): Line => ({
      name: `timer: ${name}`,
      read: ({ timers }) => timers.get(name),
      format: ({ timers }) => describeTimer(timers.get(name)!, nowMs),
    })),
  ];
}
