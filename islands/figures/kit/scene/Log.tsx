import { useRef } from "preact/hooks";
import { SVG_CELL_HEIGHT, SvgLogCell } from "@/components/log/SvgLogCell.tsx";
import type { LogEntry } from "@/lib/scene/looks.ts";
import { type Place, roundCoordinate } from "@/lib/scene/places.ts";
import type { Scene } from "./use_scene.ts";

export const LOG_CELL_WIDTH = 30;
const CELL_GAP = 3;

interface LogProps {
  readonly scene: Scene;
  /** Name of the log's node. */
  readonly name: string;
  readonly entries: readonly LogEntry[];
  /** Center of the row. */
  readonly at: Place;
  /** Number of cells. Default: 4. */
  readonly size?: number;
  /** Number of entries before the first cell. Default: a long log shows its last entries. */
  readonly skipped?: number;
  /** Default: `LOG_CELL_WIDTH`. */
  readonly cellWidth?: number;
  /** True to show the indices above the cells. */
  readonly hasIndices?: boolean;
  /** Description for screen readers. Default: which entries are committed. */
  readonly label?: string;
}

/** A log as a row of cells: outlined if the entry may still change, solid if it is committed. */
export function Log(props: LogProps) {
  const { scene, name, entries, at, size = 4, cellWidth = LOG_CELL_WIDTH, label } = props;
  const { skipped = Math.max(0, entries.length - size), hasIndices = false } = props;
  const removedEntries = useRemovedEntries(scene, entries).filter(({ index }) => index >= skipped);
  const width = cellWidth - CELL_GAP;
  const centers = Array.from({ length: size }, (_, slot) => (slot + 0.5) * cellWidth);
  return (
    <g
      class="scene-log"
      transform={`translate(${at.x - size * cellWidth / 2} ${at.y})`}
      role="img"
      aria-label={label ?? describeLog(name, entries.slice(-size))}
    >
      {centers.map((x) => <LogSlot key={x} x={x} width={width} />)}
      {hasIndices &&
        centers.map((x, slot) => (
          <text key={x} class="scene-aside text-[10px]" x={x} y={-14}>
            {skipped + slot + 1}
          </text>
        ))}
      {entries.slice(skipped, skipped + size).map((entry, slot) => (
        <SvgLogCell
          key={skipped + slot + entry.text}
          x={centers[slot]}
          width={width}
          label={entry.text}
          term={entry.term}
          subscript={entry.subscript}
          isSolid={looksCommitted(entry)}
          isWrong={entry.isWrong}
        />
      ))}
      {removedEntries.map(({ index, progress }) => (
        <g
          key={index}
          transform={`translate(${(index - skipped) * cellWidth} ${-SVG_CELL_HEIGHT / 2})`}
        >
          <DissolvingCell progress={progress} />
        </g>
      ))}
    </g>
  );
}

/** The place for a cell, with its center at (x, 0). */
export function LogSlot({ x, width }: { x: number; width: number }) {
  const height = SVG_CELL_HEIGHT;
  return (
    <rect class="slot" x={x - width / 2} y={-height / 2} width={width} height={height} rx={4} />
  );
}

/** Duration of the animation of a removed entry, in virtual time. */
const REMOVAL_ANIMATION_MS = 90;

/**
 * Returns the positions of recently removed or replaced entries, with the progress of their
 * animation.
 */
function useRemovedEntries(
  { simulation: { nowMs }, prefersReducedMotion, isPaused }: Scene,
  entries: readonly LogEntry[],
) {
  const previousRender = useRef({
    nowMs,
    entries,
    removed: [] as { index: number; atMs: number }[],
  });
  const { removed } = previousRender.current;
  // After the reader went back in time, entries are missing that were never removed.
  if (nowMs < previousRender.current.nowMs) removed.length = 0;
  else {
    previousRender.current.entries.forEach(({ text }, index) => {
      if (entries[index]?.text !== text) removed.push({ index, atMs: nowMs });
    });
  }
  previousRender.current = {
    nowMs,
    entries,
    removed: removed.filter(({ atMs }) => nowMs < atMs + REMOVAL_ANIMATION_MS),
  };
  // While time stands still, the animation would never end.
  return prefersReducedMotion || isPaused
    ? []
    : previousRender.current.removed.map(({ index, atMs }) => ({
      index,
      progress: (nowMs - atMs) / REMOVAL_ANIMATION_MS,
    }));
}

const DUST_GRAIN_SIZE = 3.4;

/** Animation of a removed cell: it dissolves into grains, the upper right ones first. */
function DissolvingCell({ progress }: { progress: number }) {
  const grains = [];
  for (let column = 0; column < 8; column++) {
    for (let row = 0; row < 6; row++) {
      const delay = (7 - column + row) / 24;
      const drift = Math.max(0, progress - delay) / (1 - delay);
      const scatter = (column * 7 + row * 13) % 5;
      grains.push(
        <rect
          key={`${column} ${row}`}
          class="dust"
          x={roundCoordinate(1.5 + column * DUST_GRAIN_SIZE + drift * (14 + 6 * scatter))}
          y={roundCoordinate(row * DUST_GRAIN_SIZE - drift * drift * (10 + 5 * scatter))}
          width={DUST_GRAIN_SIZE}
          height={DUST_GRAIN_SIZE}
          opacity={roundCoordinate(1 - drift)}
        />,
      );
    }
  }
  return <g>{grains}</g>;
}

function looksCommitted({ isCommitted, wasCommitted = false }: LogEntry): boolean {
  return isCommitted || wasCommitted;
}

function describeLog(name: string, entries: readonly LogEntry[]): string {
  if (entries.length === 0) return `Log of ${name}: empty`;
  const words = entries.map((entry) =>
    `${entry.text} ${looksCommitted(entry) ? "committed" : "not committed"}`
  );
  return `Log of ${name}: ${words.join(", ")}`;
}
