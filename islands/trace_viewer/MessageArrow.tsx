import { DataText, useDataText } from "@/components/DataText.tsx";
import { Arrow, controlPointOf } from "@/components/Arrow.tsx";
import type { MessagePath } from "@/components/story/collect_messages.ts";
import { labelMessage } from "./label_message.ts";
import type { PlacedArrow } from "./place_arrows.ts";
import type { PlacedLabel } from "./place_labels.ts";

export interface MessageArrowProps extends PlacedArrow {
  readonly color: number;
  /** CSS class that dims the arrow, or "". */
  readonly fadeClass: string;
  /**
   * True if the selected event sent or received the message. Only then can the arrow have the
   * keyboard focus.
   */
  readonly isSelected: boolean;
  /** Description of the content, for screen readers. */
  readonly title: string;
  readonly onSelect: () => void;
  /**
   * Called with the message to show its content, and with undefined to hide it. `y` is the position
   * that the reader looks at, in pixels from the window's top edge.
   */
  readonly onPoint: (message: MessagePath | undefined, y?: number) => void;
}

/** Radius of the event marks at both ends, in pixels. */
const MARK_RADIUS = 9;

/** An arrow from the sender's lane to the receiver's, with the message's label. */
export function MessageArrow(props: MessageArrowProps) {
  const {
    message,
    from,
    to,
    bend,
    label,
    color,
    fadeClass,
    isSelected,
    title,
    onSelect,
    onPoint,
  } = props;
  const { fate, payload } = message;
  const { isReply } = labelMessage(payload);
  const controlPoint = controlPointOf({ from, to, bend });
  const colorClass = fate === "lost" ? "trace-bad" : `trace-family-${color}`;
  return (
    <g
      class={`trace-message ${colorClass} ${fadeClass} ${isSelected ? "trace-now" : ""}`}
      onMouseMove={({ movementX, movementY, clientY }) => {
        // Ignore events without a movement of the mouse: the arrow may have moved below it.
        if (movementX !== 0 || movementY !== 0) onPoint(message, clientY);
      }}
      onMouseLeave={() => onPoint(undefined)}
      onClick={onSelect}
    >
      <g
        role="button"
        // Tab only stops at messages of the selected event; a mouse reaches all.
        tabindex={isSelected ? 0 : -1}
        aria-label={useDataText(title)}
        onFocus={({ currentTarget }) => {
          if (!currentTarget.matches(":focus-visible")) return;
          const { top, bottom } = currentTarget.getBoundingClientRect();
          onPoint(message, (top + bottom) / 2);
        }}
        onBlur={() => onPoint(undefined)}
        onKeyDown={(key) => {
          if (key.key !== "Enter" && key.key !== " ") return;
          key.preventDefault();
          key.stopPropagation();
          onSelect();
        }}
      >
        <path
          class="trace-grip"
          d={`M${from.x} ${from.y}Q${controlPoint.x} ${controlPoint.y} ${to.x} ${to.y}`}
        />
        <Arrow
          from={from}
          to={to}
          bend={bend}
          gap={fate === "delivered" ? MARK_RADIUS + 1 : 0}
          width={isReply ? 1.4 : 2.2}
          isDashed={isReply || fate === "under way"}
          head={fate === "lost" ? "cross" : isReply ? "open" : "filled"}
        />
      </g>
      {label !== undefined && <Label {...label} />}
    </g>
  );
}

/** The label along the arrow, or beside it. */
function Label({ text, at, slope }: PlacedLabel) {
  return (
    <text
      aria-hidden="true"
      class="trace-name"
      text-anchor="middle"
      transform={`translate(${round(at.x)} ${round(at.y)}) rotate(${round(slope)})`}
    >
      <DataText text={text} />
    </text>
  );
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
