import type { RefObject } from "preact";
import { useEffect, useLayoutEffect, useMemo, useState } from "preact/hooks";
import { DataText } from "@/components/DataText.tsx";
import { describeWait } from "@/engine/counterexamples/kept_steps.ts";
import type { MessagePath } from "@/components/story/collect_messages.ts";
import { describeMessage, describeStep } from "./describe_step.ts";
import { HiddenEventsRow, NetworkEvent, RowBackground, StartOutput } from "./DiagramRows.tsx";
import { EventMark } from "./EventMark.tsx";
import type { LaneGrid } from "./lane_grid.ts";
import { labelNetworkEvent } from "./label_event.ts";
import { readEngineFields } from "@/explanations/engine_names.ts";
import { assignFamilyColors, labelMessage } from "./label_message.ts";
import type { DiagramLayout, DiagramRow } from "./lay_out_rows.ts";
import { MessageArrow, type MessageArrowProps } from "./MessageArrow.tsx";
import { NodeHeads } from "./NodeHeads.tsx";
import type { PlacedArrow } from "./place_arrows.ts";
import type { EventText } from "./place_event_label.ts";
import type { LaneSection } from "./collect_role_lanes.ts";
import { BOTTOM_SPACE, getNetworkMarkX, type PlacesOptions, usePlaces } from "./use_places.ts";
import type { StepSelection } from "./use_steps.ts";
import { scrollToEvent, useViewport, VIEWPORT_MARGIN } from "./use_viewport.ts";

export interface SpaceTimeDiagramProps extends PlacesOptions {
  /**
   * Indexes of the events that stay bright while all others are dimmed. Undefined if no event is
   * dimmed.
   */
  readonly causes: ReadonlySet<number> | undefined;
  readonly steps: StepSelection;
  /** True if the initial state of the nodes is not known yet. */
  readonly isLoading: boolean;
  readonly unfold: (diagramRow: DiagramRow) => void;
  readonly onKey: (key: KeyboardEvent) => void;
}

/**
 * Space-time diagram of a run: time runs downwards, each node has a lane, and messages are arrows.
 */
export function SpaceTimeDiagram(props: SpaceTimeDiagramProps) {
  const { counterexample, failureLabel, messages, causes, steps, nodes } = props;
  const { isLoading, unfold, onKey } = props;
  const { scroller, width, height, top, bottom } = useViewport();
  const { layout, grid, texts, arrows } = usePlaces(props, width, height - BOTTOM_SPACE);
  const { pointed, point } = usePointedMessage(scroller);
  // The lanes of a short run continue to the lower edge. `height` may be rounded up.
  const endY = Math.max(layout.height + BOTTOM_SPACE, height - 1);
  useSelectionInView(props, { scroller, layout, grid, height });
  const isNearViewport = (from: number, to: number) =>
    to > top - VIEWPORT_MARGIN && from < bottom + VIEWPORT_MARGIN;
  const visibleRows = layout.rows.filter(({ y, height }) => isNearViewport(y, y + height));
  return (
    <div class="trace-diagram">
      <div
        ref={scroller}
        tabindex={0}
        role="group"
        aria-label="Space-time diagram, time runs downwards. Arrow keys step through the events."
        class={`trace-scroller ${grid.width <= width ? "trace-fits" : ""}`}
        onKeyDown={onKey}
      >
        <NodeHeads
          nodes={nodes}
          grid={grid}
          expectsLogs={isLoading && messages.some(mentionsLog)}
        />
        <svg width={grid.width} height={endY} role="group" aria-label="Events and messages">
          <Background
            {...props}
            visibleRows={visibleRows}
            layout={layout}
            grid={grid}
            endY={endY}
          />
          <Arrows
            {...props}
            arrows={arrows.filter(({ from, to }) => isNearViewport(from.y, to.y))}
            onPoint={point}
          />
          <Events
            counterexample={counterexample}
            failureLabel={failureLabel}
            causes={causes}
            steps={steps}
            visibleRows={visibleRows}
            layout={layout}
            grid={grid}
            texts={texts}
            unfold={(diagramRow) => {
              unfold(diagramRow);
              // The pressed row, which had the focus, has disappeared. Keep the focus in the
              // diagram.
              scroller.current!.focus({ preventScroll: true });
            }}
          />
          <StartOutput logs={props.logs[0] ?? []} width={grid.width} />
        </svg>
      </div>
      {pointed !== undefined && (
        <p class={`trace-pointed ${pointed.isLow ? "trace-pointed-above" : ""}`}>
          <DataText text={describeMessage(pointed.message, counterexample.trace)} />
        </p>
      )}
    </div>
  );
}

/** Opens the hidden events if one of them is selected, and scrolls to the selected event. */
function useSelectionInView(
  { counterexample, steps, unfold, layout: { rows } }: SpaceTimeDiagramProps,
  { scroller, layout, grid, height }: {
    readonly scroller: RefObject<HTMLElement>;
    readonly layout: DiagramLayout;
    readonly grid: LaneGrid;
    readonly height: number;
  },
) {
  useLayoutEffect(() => {
    const foldedRow = rows.find(({ isFolded, from, to }) =>
      isFolded && from <= steps.row && steps.row < to
    );
    if (foldedRow !== undefined) unfold(foldedRow);
  }, [steps.row, rows]);
  useEffect(() => {
    const { node } = counterexample.trace.events[steps.row];
    const x = node === null ? undefined : grid.xOf(node);
    scrollToEvent(scroller.current!, layout.eventYs[steps.row], x);
  }, [steps.row, layout, grid, height]);
}

interface PointedMessage {
  readonly message: MessagePath;
  /** True if its arrow is in the lower half of the diagram. */
  readonly isLow: boolean;
}

/** Stores the message that the reader points at, and where in the diagram. */
function usePointedMessage(scroller: RefObject<HTMLElement>) {
  const [pointed, setPointed] = useState<PointedMessage>();
  const point: MessageArrowProps["onPoint"] = (message, y = 0) => {
    const { top, bottom } = scroller.current!.getBoundingClientRect();
    const isLow = y > (top + bottom) / 2;
    setPointed((previous) =>
      message === undefined || previous?.message === message && previous.isLow === isLow
        ? message && previous
        : { message, isLow }
    );
  };
  return { pointed, point };
}

/** Returns whether a message of Raft says that its sender's log has entries. */
function mentionsLog({ payload }: MessagePath): boolean {
  const { lastLogIndex, prevLogIndex } = readEngineFields(payload);
  return Number(lastLogIndex) > 0 || Number(prevLogIndex) > 0;
}

interface BackgroundProps
  extends Pick<SpaceTimeDiagramProps, "counterexample" | "lanes" | "steps" | "layout"> {
  readonly visibleRows: readonly DiagramRow[];
  readonly grid: LaneGrid;
  /** Lower edge of the diagram, in pixels. */
  readonly endY: number;
}

/** The rows and lanes behind the arrows and events. */
function Background(props: BackgroundProps) {
  const { counterexample, lanes, steps, layout, visibleRows, grid, endY } = props;
  const { culprit, trace: { events } } = counterexample;
  return (
    <>
      {visibleRows.map((diagramRow) => (
        <RowBackground
          key={diagramRow.from}
          diagramRow={diagramRow}
          width={grid.width}
          step={events[diagramRow.from].step}
          stepY={layout.eventYs[diagramRow.from]}
          wait={diagramRow.isFolded ? "" : describeWait(events, diagramRow.from)}
          isSelected={diagramRow.from === steps.row}
          isCulprit={events[diagramRow.from].step === culprit}
          onSelect={() => steps.go(diagramRow.from)}
        />
      ))}
      {lanes.sections.map((section) => (
        <LaneLine
          key={`${section.node} ${section.from}`}
          section={section}
          grid={grid}
          layout={layout}
          endY={endY}
        />
      ))}
    </>
  );
}

interface ArrowsProps
  extends Pick<SpaceTimeDiagramProps, "counterexample" | "messages" | "causes" | "steps"> {
  readonly arrows: readonly PlacedArrow[];
  readonly onPoint: MessageArrowProps["onPoint"];
}

function Arrows({ counterexample, messages, causes, steps, arrows, onPoint }: ArrowsProps) {
  const colors = useMemo(
    () => assignFamilyColors(messages.map(({ payload }) => payload)),
    [messages],
  );
  return (
    <>
      {arrows.map((arrow) => {
        const { name, sentRow, endRow, payload } = arrow.message;
        const isSelected = sentRow === steps.row || endRow === steps.row;
        if (arrow.isOptional && !isSelected) return null;
        return (
          <MessageArrow
            key={`${name} ${endRow}`}
            {...arrow}
            isSelected={isSelected}
            onPoint={onPoint}
            color={colors.get(labelMessage(payload).family) ?? 0}
            fadeClass={chooseFadeClass(endRow ?? sentRow, {
              causes,
              steps,
              isLater: sentRow > steps.row,
            })}
            title={describeMessage(arrow.message, counterexample.trace)}
            onSelect={() =>
              steps.go(endRow === undefined || endRow === steps.row ? sentRow : endRow)}
          />
        );
      })}
    </>
  );
}

/** Returns the CSS class that dims an event or message, or "". */
function chooseFadeClass(row: number, { causes, steps, isLater }: {
  readonly isLater: boolean;
} & Pick<SpaceTimeDiagramProps, "causes" | "steps">): string {
  if (causes !== undefined) return causes.has(row) ? "" : "trace-unrelated";
  return steps.hasMoved && isLater ? "trace-later" : "";
}

interface EventsProps
  extends
    Pick<SpaceTimeDiagramProps, "counterexample" | "failureLabel" | "causes" | "steps" | "unfold"> {
  /** Rows in view. */
  readonly visibleRows: readonly DiagramRow[];
  readonly layout: DiagramLayout;
  readonly grid: LaneGrid;
  /** Labels by row. */
  readonly texts: readonly (readonly EventText[])[];
}

function Events(props: EventsProps) {
  const { counterexample, failureLabel, causes, steps, visibleRows, layout, grid, texts, unfold } =
    props;
  const { culprit, trace: { events } } = counterexample;
  const { width } = grid;
  return (
    <>
      {visibleRows.map((diagramRow) => {
        const { from: row, isFolded } = diagramRow;
        const event = events[row];
        const y = layout.eventYs[row];
        if (isFolded) {
          return (
            <HiddenEventsRow
              key={row}
              diagramRow={diagramRow}
              width={width}
              unfold={() => unfold(diagramRow)}
            />
          );
        }
        const selection = {
          title: describeStep(event, counterexample.trace),
          isSelected: row === steps.row,
          fadeClass: chooseFadeClass(row, { causes, steps, isLater: row > steps.row }),
          onSelect: () => steps.go(row),
        };
        if (event.node === null) {
          const x = getNetworkMarkX(event, grid);
          return (
            <NetworkEvent
              key={row}
              event={event}
              width={width}
              x={x}
              y={y}
              {...selection}
              label={labelNetworkEvent(events, row)}
              failureLabel={event.step === culprit ? failureLabel : ""}
            />
          );
        }
        return (
          <EventMark
            key={row}
            event={event}
            y={y}
            {...selection}
            x={grid.xOf(event.node)}
            texts={texts[row]}
            isCulprit={event.step === culprit}
          />
        );
      })}
    </>
  );
}

/** A section of a node's lane. Its color shows the node's role. */
function LaneLine({ section: { node, from, to, look }, grid, layout, endY }: {
  section: LaneSection;
  grid: LaneGrid;
  layout: DiagramLayout;
  endY: number;
}) {
  const y = from < 0 ? 0 : layout.eventYs[from];
  const toY = layout.eventYs[to] ?? endY;
  return <path class={`trace-lane trace-${look}`} d={`M${grid.xOf(node)} ${y}V${toY}`} />;
}
