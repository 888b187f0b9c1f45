import type { Point } from "@/components/Arrow.tsx";
import type { NodeId, TraceEvent } from "@/engine/types.ts";
import { chooseBend, type LaneMarks } from "./choose_bend.ts";
import type { MessagePath } from "@/components/story/collect_messages.ts";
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
  /** True if it is only drawn while its event is selected, to reduce clutter. */
  readonly isOptional: boolean;
}

/** Share of the way after which a lost message's arrow ends. */
export const LOST_ARROW_SHARE = 0.72;
/** Length of the arrow of a message in flight, in pixels. */
const IN_FLIGHT_ARROW_LENGTH = 34;
/** For a named step's message without a visible end: its arrow's share of the way, and its height. */
const OPEN_ARROW_SHARE = 0.85;
export const OPEN_ARROW_HEIGHT = 22;
/** Width of such an arrow if a node sends the message to itself, in pixels. */
const OPEN_LOOP_WIDTH = 40;

export interface ArrowOptions {
  readonly messages: readonly MessagePath[];
  readonly events: readonly TraceEvent[];
  readonly nodes: readonly NodeId[];
  readonly grid: LaneGrid;
  readonly layout: DiagramLayout;
  /** Points on the marks and labels of events. */
  readonly occupiedPoints: readonly Point[];
  /** Indexes of the events that the explanation names. All that they send is drawn and labeled. */
  readonly namedRows?: ReadonlySet<number>;
}

/**
 * Returns the arrows of all messages whose end is visible, of those in flight whose start is, and of
 * those that a named step sends.
 */
export function placeArrows(options: ArrowOptions): PlacedArrow[] {
  const { messages, grid, layout: { eventYs, isShown }, occupiedPoints, namedRows } = options;
  const { laneOf, xOf } = grid;
  const lanes = collectMarks(options);
  const openCounts = new Map<string, number>();
  const arrows = messages.flatMap((message) => {
    const { from, to, sentRow, endRow, fate, payload } = message;
    const [fromLane, toLane] = [laneOf(from), laneOf(to)];
    const isNamed = (namedRows?.has(sentRow) ?? false) && isShown[sentRow];
    if (fromLane < 0 || toLane < 0 || !(isNamed || isShown[endRow ?? sentRow])) return [];
    const start = { x: xOf(from), y: sentRow < 0 ? 0 : eventYs[sentRow] };
    const { text } = labelMessage(payload, message.types);
    const arrow = { message, from: start, bend: 0, text, isRequired: isNamed, isOptional: false };
    if (isNamed && (endRow === undefined || !isShown[endRow])) {
      // Arrows to the same side fan out.
      const side = `${sentRow} ${toLane < fromLane}`;
      openCounts.set(side, (openCounts.get(side) ?? 0) + 1);
      const width = from === to ? OPEN_LOOP_WIDTH : (xOf(to) - start.x) * OPEN_ARROW_SHARE;
      const height = OPEN_ARROW_HEIGHT * (openCounts.get(side) === 1 ? 1 : 2);
      return [{ ...arrow, to: { x: start.x + width, y: start.y + height } }];
    }
    if (endRow === undefined) {
      // The arrow of a message in flight is short and only shows its direction.
      const length = IN_FLIGHT_ARROW_LENGTH * Math.SQRT1_2;
      const end = { x: start.x + Math.sign(toLane - fromLane) * length, y: start.y + length };
      return [{ ...arrow, to: end, text: "", isOptional: true }];
    }
    const share = fate === "lost" ? LOST_ARROW_SHARE : 1;
    const end = { x: start.x + (xOf(to) - start.x) * share, y: eventYs[endRow] };
    const passedLanes = lanes.slice(Math.min(fromLane, toLane) + 1, Math.max(fromLane, toLane))
      .filter(({ x }) => (x - start.x) / (end.x - start.x) < 1);
    return [{ ...arrow, to: end, bend: chooseBend(start, end, passedLanes) }];
  });
  const labels = placeLabels(arrows, {
    occupiedPoints,
    laneXs: lanes.map(({ x }) => x),
    width: grid.width,
  });
  return arrows.map(({ text: _, isRequired: __, ...arrow }, index) => ({
    ...arrow,
    label: labels[index],
  }));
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
