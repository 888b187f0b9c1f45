import type { ComponentChildren } from "preact";
import { useRef } from "preact/hooks";
import type { Scene } from "./use_scene.ts";

/** Initial length of the timeline. It grows with the run. */
const TIMELINE_MS_MIN = 600;

const PLAY_ICON_PATH = "M5 3.5v13l11-6.5z";
const PAUSE_ICON_PATH = "M5 4h3.5v12H5zM11.5 4H15v12h-3.5z";
const NEXT_ICON_PATH = "M4 4v12l9-6zM13.5 4H16v12h-2.5z";
const RESTART_ICON_PATH = "M4.5 10a5.5 5.5 0 1 0 1.8-4.1M6.6 2.2v4h4";

/** Buttons to pause, step and restart, and a slider to go back in time. */
export function Timeline({ scene, children }: {
  scene: Scene;
  /** Further controls in the timeline's row. */
  children?: ComponentChildren;
}) {
  const { simulation, isHydrated, prefersReducedMotion, isPaused, pause, step, restart } = scene;
  return (
    <div class="scene-timeline">
      {prefersReducedMotion
        ? (
          <button type="button" class="step" disabled={!isHydrated} onClick={step}>
            Next step
          </button>
        )
        : (
          <IconButton
            isHydrated={isHydrated}
            label={isPaused ? "Play" : "Pause"}
            path={isPaused ? PLAY_ICON_PATH : PAUSE_ICON_PATH}
            onClick={() => pause(!isPaused)}
          />
        )}
      {simulation.setup.isAboutTiming && (
        <IconButton
          isHydrated={isHydrated}
          label="Next message"
          path={NEXT_ICON_PATH}
          onClick={scene.stepToMessage}
        />
      )}
      <TimeSlider scene={scene} />
      {children}
      <IconButton
        isHydrated={isHydrated}
        label="Start again"
        path={RESTART_ICON_PATH}
        isLine
        isHighlighted={simulation.goal.isStuck?.(simulation)}
        onClick={restart}
      />
    </div>
  );
}

function TimeSlider(
  { scene: { simulation, isHydrated, isPaused, pause, seek } }: { scene: Scene },
) {
  const { nowMs, startMs, reachedMs } = simulation;
  const spanMs = Math.round(Math.max(TIMELINE_MS_MIN, reachedMs - startMs));
  const elapsedMs = Math.floor(nowMs - startMs);
  /** True while the reader drags the slider of a scene that was playing. It plays on afterwards. */
  const resumesAfterDrag = useRef(false);
  const markedTimes = new Set([...simulation.actionTimes, ...simulation.goalTimes]);
  return (
    <div>
      <svg viewBox={`${startMs} 0 ${spanMs} 1`} preserveAspectRatio="none" aria-hidden="true">
        {[...markedTimes].map((atMs) => <path key={atMs} d={`M${atMs} 0v1`} />)}
      </svg>
      <input
        type="range"
        class="scene-time"
        aria-label="Time"
        aria-valuetext={`${elapsedMs} milliseconds`}
        disabled={!isHydrated}
        min={0}
        max={spanMs}
        step={10}
        value={elapsedMs}
        onPointerDown={() => resumesAfterDrag.current = !isPaused}
        onKeyDown={() => resumesAfterDrag.current = false}
        onInput={({ currentTarget }) => {
          pause(true);
          seek(startMs + Number(currentTarget.value));
        }}
        onChange={() => {
          if (resumesAfterDrag.current) pause(false);
          resumesAfterDrag.current = false;
        }}
      />
    </div>
  );
}

function IconButton({ label, path, isLine = false, isHighlighted = false, isHydrated, onClick }: {
  label: string;
  path: string;
  isLine?: boolean;
  /** True to highlight the button, because it is the only way to go on. */
  isHighlighted?: boolean;
  isHydrated: boolean;
  onClick: () => void;
}) {
  return (
    <button
      type="button"
      aria-label={label}
      title={label}
      class={`time-button ${isHighlighted ? "calling" : ""}`}
      disabled={!isHydrated}
      onClick={onClick}
    >
      <svg viewBox="0 0 20 20" aria-hidden="true">
        <path d={path} class={isLine ? "line" : ""} />
      </svg>
    </button>
  );
}
