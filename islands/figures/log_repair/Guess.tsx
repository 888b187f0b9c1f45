import type { Place } from "@/lib/scene/places.ts";
import { LOG_CELL_WIDTH } from "../kit/scene/Log.tsx";
import { createSvgButtonProps } from "../kit/scene/button_props.ts";

const CLICK_AREA_HEIGHT = 44;

/** A log entry that the reader can choose as their guess. */
export function LogEntryButton({ label, at, onPress }: {
  label: string;
  at: Place;
  onPress: () => void;
}) {
  return (
    <g
      {...createSvgButtonProps(label, onPress)}
      transform={`translate(${at.x} ${at.y})`}
      class="scene-choice"
    >
      <rect
        class="grip"
        x={-LOG_CELL_WIDTH / 2}
        y={-CLICK_AREA_HEIGHT / 2}
        width={LOG_CELL_WIDTH}
        height={CLICK_AREA_HEIGHT}
      />
      <rect x={1.5 - LOG_CELL_WIDTH / 2} y={-10.5} width={LOG_CELL_WIDTH - 3} height={21} rx={4} />
    </g>
  );
}

/** Marks the log entry that the reader has guessed, and whether the guess was right. */
export function Guess({ at, isRight, reason }: {
  at: Place;
  isRight: boolean | undefined;
  /** Explains why the guess was wrong. */
  reason: string;
}) {
  const tone = isRight === undefined ? "accent" : isRight ? "good" : "bad";
  return (
    <g transform={`translate(${at.x} ${at.y})`} class={`tone-${tone}`}>
      <path d="M0 0l5 8h-10z" class="scene-toned" />
      <text y={20} class="scene-toned text-[11px]">
        {isRight === undefined ? "your guess" : isRight ? "you were right" : "your guess was wrong"}
      </text>
      {isRight === false && <text x={180 - at.x} y={36} class="text-[11px]">{reason}</text>}
    </g>
  );
}
