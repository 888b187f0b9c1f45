import type { Tone } from "@/lib/scene/looks.ts";
import type { Place } from "@/lib/scene/places.ts";
import { createSvgButtonProps } from "./button_props.ts";

const PILL_HEIGHT = 26;

/** A small button with a text, inside the picture. */
export function Pill({ at, text, label, width = 66, tone = "ink", isFilled = false, onPress }: {
  at: Place;
  text: string;
  /** Description of the action, for screen readers. */
  label: string;
  width?: number;
  tone?: Tone;
  isFilled?: boolean;
  /** Action of a click. Without an action, the pill is not a button. */
  onPress?: () => void;
}) {
  return (
    <g
      {...onPress === undefined
        ? { role: "img", tabindex: -1, "aria-label": label }
        : createSvgButtonProps(label, onPress)}
      class={`scene-pill tone-${tone} ${isFilled ? "scene-filled" : ""} ${
        onPress === undefined ? "scene-fixed" : ""
      }`}
      transform={`translate(${at.x} ${at.y})`}
    >
      <rect class="grip" x={-width / 2} y={-22} width={width} height={44} />
      <rect
        class="disk"
        x={-width / 2}
        y={-PILL_HEIGHT / 2}
        width={width}
        height={PILL_HEIGHT}
        rx={PILL_HEIGHT / 2}
      />
      <text y={4}>{text}</text>
    </g>
  );
}
