import type { LoggedValues } from "@/engine/counterexamples/replay_request.ts";
import type { TraceEvent } from "@/engine/types.ts";
import { formatOutput } from "./label_event.ts";
import { STEP_COLUMN_WIDTH } from "./lane_grid.ts";
import type { DiagramRow } from "./lay_out_rows.ts";
import { shortenOutput } from "./place_event_label.ts";
import { estimateTextWidth } from "./text_width.ts";

/** Height of a line in a row for hidden events, and the space beside it, in pixels. */
const FOLD_LINE_HEIGHT = 16;
const FOLD_PADDING = 24;

/** Position of the note on a long wait in its row, in pixels. */
const WAIT_X = 8;
const WAIT_Y = 15;

/** Vertical position of the console output from the nodes' start, in pixels. */
const START_OUTPUT_Y = 18;

/**
 * Background of a row, with the number of its step. A click anywhere in the row selects the event.
 */
export function RowBackground(
  {
    diagramRow: { isFolded, y, height },
    step,
    stepY,
    wait,
    width,
    isSelected,
    isCulprit,
    onSelect,
  }: {
    diagramRow: DiagramRow;
    step: number;
    /** Vertical position of the event's mark. */
    stepY: number;
    /** Says how much time has passed before the event, or is "". */
    wait: string;
    width: number;
    isSelected: boolean;
    isCulprit: boolean;
    onSelect: () => void;
  },
) {
  return (
    <g
      class={`trace-band ${isSelected && !isFolded ? "trace-now" : ""} ${
        isCulprit ? "trace-culprit" : ""
      }`}
      aria-hidden="true"
      onClick={isFolded ? undefined : onSelect}
    >
      <rect x="0" y={y} width={width} height={height} />
      {!isFolded && <text x={STEP_COLUMN_WIDTH - 6} y={stepY + 4}>{step}</text>}
      {wait !== "" && <text class="trace-wait" x={WAIT_X} y={y + WAIT_Y}>{wait}</text>}
    </g>
  );
}

/** A row that stands for hidden events. Clicking it shows them. */
export function HiddenEventsRow(
  { diagramRow: { from, to, y, height, description }, width, unfold }: {
    diagramRow: DiagramRow;
    width: number;
    unfold: () => void;
  },
) {
  const text = description ?? `Show ${to - from} more events`;
  const lines = breakAtComma(text, width - STEP_COLUMN_WIDTH - FOLD_PADDING);
  return (
    <g
      role="button"
      tabindex={0}
      aria-label={text}
      class="trace-fold"
      onClick={unfold}
      onKeyDown={(key) => {
        if (key.key !== "Enter" && key.key !== " ") return;
        key.preventDefault();
        key.stopPropagation();
        unfold();
      }}
    >
      <rect
        x={STEP_COLUMN_WIDTH}
        y={y + 3}
        width={width - STEP_COLUMN_WIDTH - 8}
        height={height - 6}
        rx="6"
      />
      {lines.map((line, index) => (
        <text
          key={index}
          x={STEP_COLUMN_WIDTH + (width - STEP_COLUMN_WIDTH) / 2}
          y={y + height / 2 + 4 + (index - (lines.length - 1) / 2) * FOLD_LINE_HEIGHT}
        >
          {line}
        </text>
      ))}
    </g>
  );
}

/** Breaks a text that is too wide into two lines, at the comma or colon closest to its middle. */
function breakAtComma(text: string, width: number): string[] {
  const [end] = [...text.matchAll(/[,:] /g)].map(({ index }) => index + 1)
    .sort((one, other) => Math.abs(2 * one - text.length) - Math.abs(2 * other - text.length));
  const fits = end === undefined || estimateTextWidth(text) <= width;
  return fits ? [text] : [text.slice(0, end), text.slice(end + 1)];
}

/** Console output from the start of the nodes, in one line above the first event. */
export function StartOutput({ logs, width }: { logs: readonly LoggedValues[]; width: number }) {
  if (logs.length === 0) return null;
  const output = formatOutput(logs);
  return (
    <g class="trace-start">
      <title>{output}</title>
      <text class="trace-step" x={STEP_COLUMN_WIDTH - 6} y={START_OUTPUT_Y}>0</text>
      <text class="trace-logged" x={STEP_COLUMN_WIDTH} y={START_OUTPUT_Y}>
        {shortenOutput(output, width - STEP_COLUMN_WIDTH)}
      </text>
    </g>
  );
}

/**
 * Mark of a network event: a line across all lanes for an event that concerns links, otherwise a
 * symbol next to the message.
 */
export function NetworkEvent(
  { event, label, failureLabel, width, x, y, title, isSelected, fadeClass, onSelect }: {
    event: TraceEvent;
    label: string;
    /** Label of the event that broke the property; "" for all other events. */
    failureLabel: string;
    width: number;
    /** Position of the message that the event concerns, if any. */
    x: number | undefined;
    y: number;
    title: string;
    isSelected: boolean;
    /** CSS class that dims the mark, or "". */
    fadeClass: string;
    onSelect: () => void;
  },
) {
  const isDisruption = event.kind === "cut" || event.kind === "drop";
  return (
    <g
      class={`trace-network ${isDisruption ? "trace-bad" : "trace-good"} ${fadeClass}`}
      onClick={onSelect}
    >
      <g
        role="button"
        tabindex={-1}
        aria-label={title}
        aria-current={isSelected ? "step" : undefined}
      >
        <rect
          x={x === undefined ? STEP_COLUMN_WIDTH : x - 10}
          y={y - 10}
          width={x === undefined ? width - STEP_COLUMN_WIDTH : 20}
          height="20"
          fill="transparent"
        />
        {x === undefined && <path d={`M${STEP_COLUMN_WIDTH} ${y}H${width}`} />}
      </g>
      <text
        aria-hidden="true"
        x={x === undefined ? STEP_COLUMN_WIDTH + (width - STEP_COLUMN_WIDTH) / 2 : x + 12}
        y={y + 4}
        text-anchor={x === undefined ? "middle" : "start"}
      >
        {label}
        {failureLabel !== "" && <tspan class="trace-fails">{` · ${failureLabel}`}</tspan>}
      </text>
    </g>
  );
}
