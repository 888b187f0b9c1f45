import type { StepSelection } from "./use_steps.ts";

interface ControlsProps {
  readonly steps: StepSelection;
  readonly eventCount: number;
}

const BACK_ICON_PATH = "M13 5l-7 5 7 5z";
const NEXT_ICON_PATH = "M7 5l7 5-7 5z";
const PLAY_ICON_PATH = "M6 4l10 6-10 6z";
const PAUSE_ICON_PATH = "M7 5v10M13 5v10";

/** Buttons to step through the run and to play it. */
export function PlaybackControls({ steps, eventCount }: ControlsProps) {
  const { row, isPlaying, step, togglePlayback } = steps;
  return (
    <div class="trace-controls" onKeyDown={steps.handleKey}>
      <IconButton
        label="Back"
        path={BACK_ICON_PATH}
        isDisabled={row === 0}
        onClick={() => step(-1)}
      />
      <IconButton
        label={isPlaying ? "Pause" : "Play"}
        path={isPlaying ? PAUSE_ICON_PATH : PLAY_ICON_PATH}
        onClick={togglePlayback}
      />
      <IconButton
        label="Next"
        path={NEXT_ICON_PATH}
        isDisabled={row === eventCount - 1}
        onClick={() => step(1)}
      />
      <span class="trace-count">{row + 1} of {eventCount}</span>
    </div>
  );
}

function IconButton({ label, path, isDisabled = false, onClick }: {
  label: string;
  path: string;
  isDisabled?: boolean;
  onClick: () => void;
}) {
  return (
    <button
      type="button"
      aria-label={label}
      title={label}
      aria-disabled={isDisabled}
      onClick={onClick}
    >
      <svg viewBox="0 0 20 20" aria-hidden="true">
        <path d={path} />
      </svg>
    </button>
  );
}
