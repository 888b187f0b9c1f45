import { roundCoordinate } from "@/lib/scene/places.ts";
import type { Scene } from "../kit/scene/use_scene.ts";
import { useClockSlider } from "../kit/scene/use_clock_slider.ts";
import { BANKS, CLOCK_ERROR_MS_MAX, isTooEarly, listPayments } from "./banks.ts";

const NOW_X = 226;
const PIXELS_PER_MS = 1.6;
const PAYMENTS_Y = 178;

/**
 * Timeline around the current moment: each bank's clock with its error bar, and the payments at
 * their timestamps.
 */
export function PaymentTimeline({ scene }: { scene: Scene }) {
  const { simulation: { world, nowMs } } = scene;
  const payments = listPayments(world);
  return (
    <g class="scene-strip">
      <path class="scene-line" d={`M0 ${PAYMENTS_Y}H360`} />
      <path class="now" d={`M${NOW_X} 20V${PAYMENTS_Y + 18}`} />
      <text class="scene-aside text-[11px]" x={NOW_X} y={12}>now</text>
      {BANKS.map((bank, node) => (
        <g key={bank}>
          <text class="text-[13px]" x={28} y={bankY(node) + 5}>{bank}</text>
          <ErrorBar scene={scene} node={node} />
        </g>
      ))}
      {payments.slice(-8).map((payment) => {
        const { number, bank, timestampMs, isConfirmed } = payment;
        const x = roundCoordinate(NOW_X + (timestampMs - nowMs) * PIXELS_PER_MS);
        const nextPayment = payments.find((each) => each.number === number + 1);
        const isWrong = isTooEarly(payments, payment) ||
          nextPayment !== undefined && isTooEarly(payments, nextPayment);
        const look = isWrong ? "tone-bad" : isConfirmed ? "tone-good" : "tone-ink";
        return x < -12
          ? null
          : (
            <g key={number} class={`payment ${look} ${isConfirmed ? "confirmed" : ""}`}>
              {!isConfirmed && <path d={`M${x} ${bankY(BANKS.indexOf(bank))}V${PAYMENTS_Y}`} />}
              <circle cx={x} cy={PAYMENTS_Y} r={12} />
              <text x={x} y={PAYMENTS_Y + 4.5} class="text-[13px]">{number}</text>
            </g>
          );
      })}
    </g>
  );
}

const bankY = (bank: number) => 52 + 56 * bank;

/**
 * Error bar of a bank's clock: the range in which the true time is. The reader can drag the clock
 * within its error.
 */
function ErrorBar({ scene, node }: { scene: Scene; node: number }) {
  const slider = useClockSlider(scene, node, { maxMs: CLOCK_ERROR_MS_MAX, msPerPixel: 0.5 });
  const { clockOffsetMs } = scene.simulation.world.states[node];
  const width = 2 * CLOCK_ERROR_MS_MAX * PIXELS_PER_MS;
  return (
    <g
      {...slider}
      class="bar"
      transform={`translate(${roundCoordinate(NOW_X + clockOffsetMs * PIXELS_PER_MS)} ${
        bankY(node)
      })`}
    >
      <rect class="grip" x={-width / 2} y={-24} width={width} height={48} />
      <rect class="range" x={-width / 2} y={-15} width={width} height={30} rx={6} />
      <path
        d={`M${8 - width / 2} 0l6 -5M${8 - width / 2} 0l6 5M${width / 2 - 8} 0l-6 -5M${
          width / 2 - 8
        } 0l-6 5`}
      />
    </g>
  );
}
