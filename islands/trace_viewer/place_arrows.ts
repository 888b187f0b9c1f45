import type { Point } from "@/components/Arrow.tsx";
import type { NodeId, TraceEvent } from "@/engine/types.ts";
import { chooseBend, type LaneMarks } from "./choose_bend.ts";
import type { MessagePath } from "./collect_messages.ts";
import type { LaneGrid } from "./lane_grid.ts";
import { labelMessage } from "./label_message.ts";
import type { DiagramLayout } from "./lay_out_rows.ts";
import { type PlacedLabel, placeLabels } from "./place_labels.ts";

/** Position of a message's arrow in the diagram. */
export interface PlacedArrow {
  readonly message: MessagePath;
  readonly from: Point;
  /** Where the arrow ends. A lost message does not reach its receiver's lane. */
  readonly to: Point;
  /** How far the arrow bends to avoid the marks of other nodes, in pixels. */
  readonly bend: number;
  /** The arrow's label; undefined if there is no room for it. */
  readonly label: PlacedLabel | undefined;
}

/** Share of the way after which a lost message's arrow ends. */
export const LOST_ARROW_SHARE = 0.72;
/** Length of the arrow of a message in flight, in pixels. */
const IN_FLIGHT_ARROW_LENGTH = 34;

export interface ArrowOptions {
  readonly messages: readonly MessagePath[];
  readonly events: readonly TraceEvent[];
  readonly nodes: readonly NodeId[];
  readonly grid: LaneGrid;
  readonly layout: DiagramLayout;
  /** Points on the marks and labels of events. */
  readonly occupiedPoints: readonly Point[];
}

/**
 * Returns the arrows of all messages whose end is visible, and of those in flight whose start is.
 */
export function placeArrows(options: ArrowOptions): PlacedArrow[] {
  const { messages, grid: { laneOf, xOf }, layout: { eventYs: rowYs, isShown }, occupiedPoints } =
    options;
  const lanes = collectMarks(options);
  const arrows = messages.flatMap((message) => {
    const { from, to, sentRow, endRow, fate, payload } = message;
    const [fromLane, toLane] = [laneOf(from), laneOf(to)];
    if (fromLane < 0 || toLane < 0 || !isShown[endRow ?? sentRow]) return [];
    const start = { x: xOf(from), y: sentRow < 0 ? 0 : rowYs[sentRow] };
    if (endRow === undefined) {
      // The arrow of a message in flight is short and only shows its direction.
      const length = IN_FLIGHT_ARROW_LENGTH * Math.SQRT1_2;
      const end = { x: start.x + Math.sign(toLane - fromLane) * length, y: start.y + length };
      return [{ message, from: start, to: end, bend: 0, text: "" }];
    }
    const share = fate === "lost" ? LOST_ARROW_SHARE : 1;
    const end = { x: start.x + (xOf(to) - start.x) * share, y: rowYs[endRow] };
    const passedLanes = lanes.slice(Math.min(fromLane, toLane) + 1, Math.max(fromLane, toLane))
      .filter(({ x }) => (x - start.x) / (end.x - start.x) < 1);
    const bend = chooseBend(start, end, passedLanes);
    return [{ message, from: start, to: end, bend, text: labelMessage(payload).text }];
  });
  const labels = placeLabels(arrows, {
    occupiedPoints,
    laneXs: lanes.map(({ x }) => x),
    width: options.grid.width,
  });
  return arrows.map(({ text: _, ...arrow }, index) => ({ ...arrow, label: labels[index] }));
}

/** Returns the marks on each lane. */
function collectMarks({ events, nodes, grid, layout }: ArrowOptions): LaneMarks[] {
  const lanes = nodes.map((node) => ({ x: grid.xOf(node), ys: [] as number[] }));
  events.forEach(({ node }, row) => {
    if (node !== null && layout.isShown[row]) {
      lanes[grid.laneOf(node)]?.ys.push(layout.eventYs[row]);
    }
  });
  return lanes;
}
