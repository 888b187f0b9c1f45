import type { Place } from "@/lib/scene/places.ts";

/** The lamp, with the names of all customers who have a receipt for it. */
export function Lamp({ at, owners }: { at: Place; owners: readonly string[] }) {
  const label = owners.length === 0
    ? "the last lamp"
    : owners.map((name) => `${name}'s`).join(" and ");
  return (
    <g transform={`translate(${at.x} ${at.y})`} role="img" aria-label={`The lamp: ${label}`}>
      <g class={owners.length > 1 ? "scene-clash" : ""}>
        <circle cy={-8} r={30} class="fill-warn/20" />
        <path d="M0 -6v24M-10 20h20" class="stroke-ink" stroke-width={2.5} stroke-linecap="round" />
        <path
          d="M-8 -26h16l8 20h-32z"
          class="fill-warn stroke-warn"
          stroke-width={2}
          stroke-linejoin="round"
        />
      </g>
      <text y={37} class={`text-[11px] ${owners.length > 1 ? "scene-bad" : ""}`}>{label}</text>
    </g>
  );
}
