import { useId } from "preact/hooks";
import type { Trace } from "@/engine/types.ts";
import type { StoryRow } from "@/explanations/story/story.ts";
import { readNonce } from "../read_nonce.ts";
import {
  placeArrows,
  type PlacedArrow,
  placeSections,
  type RowSpan,
  toLaneX,
} from "./lay_out_lanes.ts";

/** How far before its receiver an arrow ends if the message does not arrive, in lanes. */
const SHORTFALL = 0.3;
/** How far the arrow of a node's message to itself swings out, in lanes. */
const LOOP_WIDTH = 0.45;
/** Distance between an arrow's tip and the middle of the mark that it points at, in pixels. */
const TIP_GAP = 5;

/**
 * The lanes and arrows beside a story. Each one is an SVG that spans its rows of the story's grid,
 * so it follows sentences of any height, and nothing has to be measured.
 */
export function Lanes({ trace, rows }: { trace: Trace; rows: readonly StoryRow[] }) {
  const laneCount = trace.nodes.length;
  return (
    <div class="story-lanes" aria-hidden="true">
      <style nonce={readNonce()}>{writeGridRules(rows.length, laneCount)}</style>
      {placeSections(trace, rows).map((section, index) => {
        const x = toLaneX(section.lane, laneCount);
        return (
          <svg key={index} class={`story-lane story-${section.status} ${toClasses(section)}`}>
            <line x1={x} x2={x} y2="100%" />
          </svg>
        );
      })}
      {placeArrows(trace, rows).map((arrow, index) => (
        <MessageArrow key={index} arrow={arrow} laneCount={laneCount} />
      ))}
    </div>
  );
}

function MessageArrow({ arrow, laneCount }: { arrow: PlacedArrow; laneCount: number }) {
  const { fromLane, toLane, fate, color, isReply } = arrow;
  // Two islands can get the same id. With the rest, equal ids at least stand for equal tips.
  const tipId = `${useId()}-${color}-${fate.replace(" ", "-")}`;
  const isLoop = fromLane === toLane;
  const turnLane = isLoop ? fromLane + LOOP_WIDTH : fromLane;
  const endLane = fate === "delivered" ? toLane : toLane - Math.sign(toLane - turnLane) * SHORTFALL;
  const [startX, turnX, endX] = [fromLane, turnLane, endLane].map((at) => toLaneX(at, laneCount));
  return (
    <svg class={`story-arrow story-color-${color} ${toClasses(arrow)}`} data-fate={fate}>
      <marker
        id={tipId}
        orient={fate === "lost" ? "0" : "auto"}
        markerUnits="userSpaceOnUse"
        refX={fate === "delivered" ? TIP_GAP : 0}
      >
        <path d={fate === "lost" ? "M-3.5 -3.5l7 7m0 -7l-7 7" : "M-1 0l-5 -2.2v4.4z"} />
      </marker>
      <g stroke-dasharray={isReply ? "3 2.5" : undefined}>
        {isLoop && <line x1={startX} x2={turnX} y2="50%" />}
        <line
          x1={turnX}
          y1={isLoop ? "50%" : 0}
          x2={endX}
          y2="100%"
          marker-end={`url(#${tipId})`}
        />
      </g>
    </svg>
  );
}

function toClasses({ fromRow, toRow }: RowSpan): string {
  return `story-from-${fromRow} story-to-${toRow}`;
}

/** Defines the classes with numbers. The Content Security Policy allows no `style` attribute. */
function writeGridRules(rowCount: number, laneCount: number): string {
  const rowRules = Array.from(
    { length: rowCount + 2 },
    (_, row) => `.story-from-${row}{--from:${row + 1}}.story-to-${row}{--to:${row + 1}}`,
  );
  return `.story-of-${laneCount}{--lane-count:${laneCount}}${rowRules.join("")}`;
}
