import { useMemo } from "preact/hooks";
import type { Point } from "@/components/Arrow.tsx";
import { describeEvent, isStayingDown } from "@/explanations/story/describe_event.ts";
import type { LoggedValues } from "@/engine/counterexamples/replay_request.ts";
import { describeWait, listExplainedSteps } from "@/engine/counterexamples/kept_steps.ts";
import type { Counterexample, NodeId, Trace, TraceEvent } from "@/engine/types.ts";
import type { NodeView } from "./cluster_state.ts";
import type { MessagePath } from "@/components/story/collect_messages.ts";
import type { RoleLanes } from "./collect_role_lanes.ts";
import { formatOutput, labelEvent, labelNetworkEvent } from "./label_event.ts";
import { createLaneGrid, type LaneGrid, STEP_COLUMN_WIDTH } from "./lane_grid.ts";
import { type DiagramLayout, insertSpace, stretchRows } from "./lay_out_rows.ts";
import {
  LOST_ARROW_SHARE,
  OPEN_ARROW_HEIGHT,
  placeArrows,
  type PlacedArrow,
} from "./place_arrows.ts";
import {
  createCenteredText,
  type EventText,
  listPointsAlongText,
  measureOverhang,
  measureUnderhang,
  placeEventLabel,
} from "./place_event_label.ts";
import { selectProgramChanges } from "./select_program_state.ts";

/** Space below the last event, in pixels. */
export const BOTTOM_SPACE = 8;
/** Height of the line with the console output of the start, in pixels. */
const START_OUTPUT_HEIGHT = 18;
/** Height of the line that says how much time has passed, in pixels. */
const WAIT_HEIGHT = 20;
/** Space that an event's label can use above the event's mark, in pixels. */
const SPACE_ABOVE_MARK = 28;
/** Space that it can use below the mark, if a flat arrow has made room there. */
const SPACE_BELOW_MARK = 40;
/** Width that is enough for most labels, in pixels. */
const USUAL_LABEL_WIDTH = 130;

/** Data for placing everything in the diagram. */
export interface PlacesOptions {
  readonly counterexample: Counterexample;
  /** Label of the event that broke the property. */
  readonly failureLabel: string;
  readonly messages: readonly MessagePath[];
  /** Console output of the program by step; empty if unknown. */
  readonly logs: readonly (readonly LoggedValues[])[];
  readonly lanes: RoleLanes;
  readonly nodes: readonly NodeView[];
  /** Rows at their minimum height. */
  readonly layout: DiagramLayout;
}

export interface DiagramPlaces {
  readonly layout: DiagramLayout;
  readonly grid: LaneGrid;
  /** Labels by row. Hidden events have none. */
  readonly texts: readonly (readonly EventText[])[];
  readonly arrows: readonly PlacedArrow[];
}

/**
 * Places rows, lanes, labels and arrows in a diagram. The available width and height are in pixels.
 */
export function usePlaces(
  options: PlacesOptions,
  availableWidth: number,
  availableHeight: number,
): DiagramPlaces {
  const { counterexample, failureLabel, messages, logs, lanes } = options;
  const { trace, trace: { events, nodes } } = counterexample;
  const grid = useMemo(() => createLaneGrid(nodes, availableWidth), [trace, availableWidth]);
  const layoutWithLabelSpace = useMemo(
    () => addLabelSpace(options, grid),
    [counterexample, failureLabel, logs, lanes, options.layout, grid],
  );
  const layout = useMemo(() => stretchRows(layoutWithLabelSpace, availableHeight), [
    layoutWithLabelSpace,
    availableHeight,
  ]);
  const texts = useMemo(() => placeEventLabels({ ...options, layout }, grid), [layout, grid, logs]);
  const arrows = useMemo(() => {
    const occupiedPoints = [
      ...texts.flat().flatMap(listPointsAlongText),
      ...listMarks(events, layout, grid),
    ];
    const namedRows = listNamedRows(counterexample);
    return placeArrows({ messages, events, nodes, grid, layout, occupiedPoints, namedRows });
  }, [messages, texts]);
  return { layout, grid, texts, arrows };
}

function listNamedRows(counterexample: Counterexample): Set<number> {
  const steps = counterexample.culprit === 0 ? [] : listExplainedSteps(counterexample);
  return new Set(steps.map((step) => step - 1));
}

/**
 * Returns a layout with space for labels that have more lines than fit between two events, for long
 * waits, and for the arrows of named steps that end nowhere.
 */
function addLabelSpace(options: PlacesOptions, grid: LaneGrid): DiagramLayout {
  const { counterexample, layout, logs } = options;
  const { events } = counterexample.trace;
  const openRows = new Set(listOpenMessages(options).map(({ sentRow }) => sentRow));
  // The diagram grows below a last row with flat arrows, so its edge must not push that label up.
  const height = openRows.has(events.length - 1) ? Infinity : layout.height;
  const labels = placeEventLabels({ ...options, layout: { ...layout, height } }, grid);
  const measureSpaceBelow = (row: number) =>
    openRows.has(row)
      ? OPEN_ARROW_HEIGHT +
        measureUnderhang(labels[row] ?? [], layout.eventYs[row] + SPACE_BELOW_MARK)
      : 0;
  const spaceAbove = new Map<number, number>();
  labels.forEach((texts, row) => {
    const room = openRows.has(row - 1) ? SPACE_ABOVE_MARK / 2 : SPACE_ABOVE_MARK;
    const space = measureOverhang(texts, layout.eventYs[row] - room) +
      (layout.isShown[row] && describeWait(events, row) !== "" ? WAIT_HEIGHT : 0) +
      measureSpaceBelow(row - 1);
    if (space > 0) spaceAbove.set(row, space);
  });
  const hasStartOutput = (logs[0] ?? []).length > 0;
  const spaced = insertSpace(layout, spaceAbove, hasStartOutput ? START_OUTPUT_HEIGHT : 0);
  return { ...spaced, height: spaced.height + 1.5 * measureSpaceBelow(events.length - 1) };
}

/** Returns the messages of named steps whose end is not shown. They get flat arrows. */
function listOpenMessages({ counterexample, layout, messages }: PlacesOptions): MessagePath[] {
  const namedRows = listNamedRows(counterexample);
  return messages.filter(({ sentRow, endRow }) =>
    namedRows.has(sentRow) && !layout.isShown[endRow ?? -1]
  );
}

/** Returns the centers of the events' marks, which the labels of arrows should not cover. */
function listMarks(
  events: readonly TraceEvent[],
  { eventYs: rowYs, isShown }: DiagramLayout,
  { xOf }: LaneGrid,
): Point[] {
  return events.flatMap(({ node }, row) =>
    node === null || !isShown[row] ? [] : [{ x: xOf(node), y: rowYs[row] }]
  );
}

/** Returns the label of each event, by row. Hidden events have none. */
function placeEventLabels(options: PlacesOptions, grid: LaneGrid): EventText[][] {
  const { counterexample, failureLabel, logs, lanes, nodes, layout } = options;
  const { culprit, trace: { events } } = counterexample;
  const openMessages = listOpenMessages(options);
  return events.map((event, row) => {
    const { node, from, kind, step } = event;
    if (!layout.isShown[row]) return [];
    const eventFailure = step === culprit ? failureLabel : "";
    if (node === null) {
      return [placeNetworkLabel(event, {
        text: [labelNetworkEvent(events, row), eventFailure].filter(Boolean).join(" · "),
        y: layout.eventYs[row] + 4,
        grid,
      })];
    }
    // A scripted peer sends the same message each time, which the arrow already shows.
    const isRepetition = kind === "fire" && nodes[grid.laneOf(node)]?.isScripted;
    return placeEventLabel({
      x: grid.xOf(node),
      y: layout.eventYs[row],
      width: grid.width,
      height: layout.height + BOTTOM_SPACE,
      side: chooseLabelSide(node, from, grid),
      isSending: kind !== "deliver",
      flatArrowSides: openMessages.filter(({ sentRow, to }) =>
        sentRow === row && grid.laneOf(to) >= 0
      )
        .map(({ to }) => grid.laneOf(to) < grid.laneOf(node) ? "left" : "right"),
      labels: isRepetition ? [] : labelOwnEvent(event, counterexample.trace),
      isTorn: event.torn,
      consoleOutput: formatOutput(logs[step] ?? []),
      newRole: lanes.newRoles.get(row) ?? "",
      failureLabel: eventFailure,
    });
  });
}

/** Labels an event with the changes of the learner's fields, and not those of a wrapper. */
function labelOwnEvent(event: TraceEvent, trace: Trace): string[] {
  if (isStayingDown(event, trace)) {
    return event.kind === "deliver" ? [] : [describeEvent(event, trace).action.text];
  }
  const changes = selectProgramChanges({ provided: trace.provided?.[event.node!] }, event.changes);
  return labelEvent({ ...event, changes });
}

/**
 * Returns a text at the place where `NetworkEvent` draws its label: beside the message, or in the
 * middle. `NetworkEvent` draws the label itself. This text only reserves the space, so that no
 * label of an arrow covers it.
 */
function placeNetworkLabel(
  event: TraceEvent,
  { text, y, grid }: { readonly text: string; readonly y: number; readonly grid: LaneGrid },
): EventText {
  const x = getNetworkMarkX(event, grid);
  return x === undefined
    ? createCenteredText(text, { x: (STEP_COLUMN_WIDTH + grid.width) / 2, y })
    : { text, cssClass: "", at: { x: x + 12, y }, side: "right" };
}

/** Returns the side of an event's label: the one without an arriving message. */
function chooseLabelSide(
  node: NodeId,
  sender: NodeId | undefined,
  grid: LaneGrid,
): "left" | "right" {
  const lane = grid.laneOf(node);
  const isLast = lane > 0 &&
    grid.width - grid.xOf(node) < Math.min(USUAL_LABEL_WIDTH, grid.laneWidth);
  if (sender === undefined) return isLast ? "left" : "right";
  return grid.laneOf(sender) > lane ? "left" : "right";
}

/**
 * Returns the horizontal position of the mark of a lost or duplicated message. Undefined for events
 * without a message, such as a cut link.
 */
export function getNetworkMarkX(
  { message, from = "" }: TraceEvent,
  { xOf }: LaneGrid,
): number | undefined {
  if (message === undefined) return undefined;
  const to = message.slice(message.indexOf(">") + 1, message.lastIndexOf("#"));
  return xOf(from) * (1 - LOST_ARROW_SHARE) + xOf(to) * LOST_ARROW_SHARE;
}
