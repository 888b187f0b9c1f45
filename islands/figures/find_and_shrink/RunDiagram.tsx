import { roundCoordinate } from "@/lib/scene/places.ts";
import type { Experiment } from "./experiments.ts";
import type { Step } from "./list_steps.ts";

const LANE_Y = { shop: 34, bank: 112 };
const [START_X, END_X] = [14, 344];
const RADIUS_MAX = 12;
const CHARGE_TONES = { first: "tone-good", second: "tone-bad" };

/** A run with time from left to right, or the number of runs or states if none has failed. */
export function RunDiagram({ experiment: { kind, count, steps } }: { experiment: Experiment }) {
  return (
    // The caption and the list of steps say the same.
    <svg viewBox="0 0 360 150" aria-hidden="true">
      {steps.length > 0 ? <Lanes steps={steps} /> : (
        <g class="tone-good">
          <text class="scene-toned" x={180} y={78} font-size={44}>
            {count.toLocaleString("en")}
          </text>
          <text x={180} y={104} font-size={14}>
            {kind === "search" ? "states" : "runs"}, and no double charge
          </text>
        </g>
      )}
    </svg>
  );
}

function Lanes({ steps }: { steps: readonly Step[] }) {
  const stepWidth = (END_X - START_X - RADIUS_MAX) / steps.length;
  const xOf = (step: number) => roundCoordinate(START_X + step * stepWidth);
  const radius = roundCoordinate(Math.min(RADIUS_MAX, stepWidth / 2 - 0.5));
  return (
    <>
      <path
        class="scene-line"
        d={`M${START_X} ${LANE_Y.shop}H${END_X}M${START_X} ${LANE_Y.bank}H${END_X}`}
      />
      <text x={28} y={LANE_Y.shop - 18} font-size={12}>Shop</text>
      <text x={28} y={LANE_Y.bank + 28} font-size={12}>Bank</text>
      <text class="scene-aside" x={222} y={LANE_Y.bank + 28} font-size={11}>
        ! timeout · × crash · ↑ restart · filled: charge
      </text>
      {steps.map(({ node, sentAt, charge }, index) =>
        sentAt !== undefined && (
          <line
            key={index}
            class={charge === "second" ? "stroke-bad" : "stroke-muted"}
            stroke-width={charge === "second" ? 2.5 : 1.25}
            x1={xOf(sentAt)}
            y1={LANE_Y[node === "shop" ? "bank" : "shop"]}
            x2={xOf(index + 1)}
            y2={LANE_Y[node]}
          />
        )
      )}
      {steps.map((step, index) => (
        <StepDisk key={index} step={step} x={xOf(index + 1)} radius={radius} />
      ))}
    </>
  );
}

function StepDisk({ step, x, radius }: { step: Step; x: number; radius: number }) {
  const { node, mark, sentAt, charge } = step;
  const look = charge !== undefined
    ? `scene-filled ${CHARGE_TONES[charge]}`
    : sentAt === undefined
    ? "tone-warn"
    : "tone-muted";
  return (
    <g class={`scene-pill scene-fixed ${look}`} transform={`translate(${x} ${LANE_Y[node]})`}>
      <g transform={`scale(${(radius / RADIUS_MAX).toFixed(2)})`}>
        <circle class="disk" r={RADIUS_MAX} />
        <text y={3.5} transform="scale(1.2)">{mark}</text>
      </g>
    </g>
  );
}
