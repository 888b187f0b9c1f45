import type { Tone } from "@/lib/scene/looks.ts";
import { useIsHydrated } from "../kit/use_is_hydrated.ts";
import { FIRST_VALUE, isExplained, type PlacedOperation, TICK_COUNT } from "./histories.ts";

const MARGIN = 12;
const TICK_WIDTH = (360 - 2 * MARGIN) / TICK_COUNT;
/** Top of the single copy's strip. The operations share the room above it. */
const COPY_Y = 184;
const COPY_HEIGHT = 22;
const DOT_RADIUS = 9;
const TICKS_BY_KEY: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowUp: 1,
  ArrowLeft: -1,
  ArrowDown: -1,
  Home: -TICK_COUNT,
  End: TICK_COUNT,
};

/** A bar with a movable instant for each operation, above the values of a single copy. */
export function HistoryPicture({ order, isUntouched, onMove }: {
  order: readonly PlacedOperation[];
  isUntouched: boolean;
  onMove: (row: number, tick: number) => void;
}) {
  const rows = order.toSorted((one, other) => one.row - other.row);
  const findY = (row: number): number => (row + 0.68) * COPY_Y / rows.length;
  return (
    <svg viewBox="0 0 360 232" role="group" aria-label="Picture" class="scene-instants">
      <SingleCopy writes={order.filter(({ kind }) => kind === "write")} />
      {rows.map((each) => (
        <path
          key={each.row}
          class={`guide tone-${chooseTone(each)}`}
          d={`M${findX(each.instant)} ${findY(each.row)}V${COPY_Y}`}
        />
      ))}
      {rows.map((each) => (
        <g key={each.row} transform={`translate(0 ${findY(each.row)})`}>
          <InstantSlider
            operation={each}
            position={`number ${order.indexOf(each) + 1} in the order`}
            isHighlighted={isUntouched && each.row === 0}
            onMove={(tick) => onMove(each.row, tick)}
          />
        </g>
      ))}
    </svg>
  );
}

function InstantSlider({ operation, position, isHighlighted, onMove }: {
  operation: PlacedOperation;
  position: string;
  isHighlighted: boolean;
  onMove: (tick: number) => void;
}) {
  const { client, kind, value, calledAt, returnedAt, instant } = operation;
  const isOpen = returnedAt === Infinity;
  const end = Math.min(returnedAt, TICK_COUNT);
  const tick = Math.floor(instant);
  const [x, width] = [findX(calledAt), (end - calledAt) * TICK_WIDTH];
  const label = `${client} ${kind}s ${value}${isOpen ? ", no answer" : ""}`;
  const moveTo = (wanted: number): void => onMove(Math.max(calledAt, Math.min(end - 1, wanted)));
  return (
    <g
      role="slider"
      tabindex={0}
      aria-label={label}
      aria-disabled={!useIsHydrated()}
      aria-valuemin={calledAt}
      aria-valuemax={end - 1}
      aria-valuenow={tick}
      aria-valuetext={`time ${tick} of ${calledAt} to ${end - 1}, ${position}`}
      class={`tone-${chooseTone(operation)}`}
      onKeyDown={(event) => {
        if (!(event.key in TICKS_BY_KEY)) return;
        event.preventDefault();
        moveTo(tick + TICKS_BY_KEY[event.key]);
      }}
      onPointerDown={(event) => event.currentTarget.setPointerCapture(event.pointerId)}
      onPointerMove={(event) => {
        if (event.currentTarget.hasPointerCapture(event.pointerId)) moveTo(findTick(event));
      }}
      onClick={(event) => moveTo(findTick(event))}
    >
      <rect class="grip" x={x - MARGIN} y={-26} width={width + 2 * MARGIN} height={46} />
      <rect class={`bar ${isOpen ? "open" : ""}`} x={x} y={-6} width={width} height={12} rx={3} />
      <text x={x + width / 2} y={-14}>{label}</text>
      <g transform={`translate(${findX(instant)} 0)`}>
        {isHighlighted && <circle class="scene-target" r={DOT_RADIUS + 3} />}
        <circle class="dot" r={DOT_RADIUS} />
        <path class="icon" d={ICON_BY_TONE[chooseTone(operation)]} />
      </g>
    </g>
  );
}

/** Arrows for a write, and a check mark or a cross for a read. */
const ICON_BY_TONE: Partial<Record<Tone, string>> = {
  accent: "M-2.5 -3l-3 3l3 3M2.5 -3l3 3l-3 3",
  good: "M-4 0.5l2.8 2.8L4.3 -2.5",
  bad: "M-3 -3l6 6M3 -3l-6 6",
};

function SingleCopy({ writes }: { writes: readonly PlacedOperation[] }) {
  const changes = [{ instant: 0, value: FIRST_VALUE }, ...writes];
  return (
    <g transform={`translate(0 ${COPY_Y})`} aria-hidden="true">
      {changes.map(({ instant, value }, index) => {
        const x = findX(instant);
        const width = findX(changes[index + 1]?.instant ?? TICK_COUNT) - x;
        return (
          <g key={index}>
            <rect class="copy" x={x} width={width} height={COPY_HEIGHT} />
            {width > DOT_RADIUS && <text x={x + width / 2} y={15}>{value}</text>}
          </g>
        );
      })}
      <text class="scene-aside" x={180} y={COPY_HEIGHT + 15}>
        the value of a single copy, over time →
      </text>
    </g>
  );
}

function chooseTone(operation: PlacedOperation): Tone {
  if (operation.kind === "write") return "accent";
  return isExplained(operation) ? "good" : "bad";
}

function findX(time: number): number {
  return MARGIN + time * TICK_WIDTH;
}

/** Returns the tick under the pointer. */
function findTick({ currentTarget, clientX }: MouseEvent): number {
  const screenToPicture = (currentTarget as SVGGElement).getScreenCTM()!.inverse();
  const { x } = new DOMPoint(clientX).matrixTransform(screenToPicture);
  return Math.floor((x - MARGIN) / TICK_WIDTH);
}
