import type { Place } from "@/lib/scene/places.ts";
import type { Scene } from "./use_scene.ts";
import { useClockSlider } from "./use_clock_slider.ts";

/** Duration of an hour on the clock's face, in virtual time. */
const SHOWN_HOUR_MS = 240;
/** Hour that the clocks show at the virtual time 0. */
const FIRST_HOUR = 9;
/** Maximum offset of a clock, forward or back. */
const OFFSET_MS_MAX = 120;

/** Formats a time on a node's clock as the clock shows it: 9:05. */
export function formatTimeOfDay(timeMs: number): string {
  const minutes = Math.floor((FIRST_HOUR + timeMs / SHOWN_HOUR_MS) * 60);
  return `${Math.floor(minutes / 60) % 24}:${String(minutes % 60).padStart(2, "0")}`;
}

/** Formats a duration as the clocks show it: "5 minutes". */
function formatMinutes(ms: number): string {
  const minutes = Math.round(ms / SHOWN_HOUR_MS * 60);
  return minutes === 1 ? "1 minute" : `${minutes} minutes`;
}

/** A node's local clock. Dragging it to the right sets it forward, to the left back. */
export function NodeClock({ scene, node, at }: { scene: Scene; node: number; at: Place }) {
  const slider = useClockSlider(scene, node, {
    maxMs: OFFSET_MS_MAX,
    formatDuration: formatMinutes,
  });
  const { simulation: { world, nowMs } } = scene;
  const { clockOffsetMs, clockRate } = world.states[node];
  const hours = FIRST_HOUR + (clockOffsetMs + clockRate * nowMs) / SHOWN_HOUR_MS;
  return (
    <g {...slider} class="scene-clock" transform={`translate(${at.x} ${at.y})`}>
      <rect class="grip" x={-44} y={-26} width={88} height={52} />
      <path class="arrows" d="M-31 -5l-6 5l6 5M31 -5l6 5l-6 5" />
      <circle r={21} />
      <path class="marks" d="M0 -18v3M18 0h-3M0 18v-3M-18 0h3" />
      <path class="hour" d="M0 0V-8" transform={`rotate(${Math.round(hours * 30)})`} />
      <path class="hand" d="M0 0V-13" transform={`rotate(${Math.round(hours * 360)})`} />
    </g>
  );
}
