import { DataText } from "@/components/DataText.tsx";
import { selectTypes } from "@/engine/world/data_types.ts";
import { isSameData, listAllKeys, readPart } from "@/explanations/board/parts.ts";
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

/** Everything that is recorded of the nodes after a step, in full. */
export function AllFields(
  { plan, step }: { plan: Pick<BoardPlan, "trace" | "histories">; step: number },
) {
  const { trace, histories } = plan;
  const states = histories.map((history) => history[step]);
  const lines = listLines(states, trace.events[step - 1]?.timeMs ?? 0);
  if (lines.length === 0) return null;
  const hasChanged = (line: Line, place: number) =>
    !isSameData(line.read(states[place]), line.read(histories[place][Math.max(0, step - 1)]));
  return (
    <table class="all-fields">
      <caption class="sr-only">All fields</caption>
      <thead>
        <tr>
          <td />
          {states.map(({ name, isRunning }) => (
            <th key={name} scope="col">{isRunning ? name : `${name}, until its crash`}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {lines.map((line) => (
          <tr key={line.name}>
            <th scope="row">{line.name}</th>
            {states.map((state, place) => (
              <td key={place} data-change={hasChanged(line, place) ? "set" : undefined}>
                <DataText text={line.read(state) === undefined ? "" : line.format(state)} />
                {hasChanged(line, place) && <span class="sr-only">{" (changed)"}</span>}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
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
