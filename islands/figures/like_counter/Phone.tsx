import type { Place } from "@/lib/scene/places.ts";
import { createSvgButtonProps } from "../kit/scene/button_props.ts";
import type { Box } from "../kit/scene/place_labels.ts";
import type { Scene } from "../kit/scene/use_scene.ts";
import { abbreviateNumber, formatLikes, PHONES } from "./counts.ts";
import { listPhones } from "./phone.ts";

const HEART_PATH =
  "M0 22C-34 0 -27 -24 -12 -24C-5 -24 0 -19 0 -14C0 -19 5 -24 12 -24C27 -24 34 0 0 22Z";
const SLOT_WIDTH = 29;
const CARD = { x: -48, y: -52, width: 96, height: 118 };

/** Returns the box of a phone with counts. */
export function createPhoneBox({ x, y }: Place): Box {
  const [halfWidth, halfHeight] = [CARD.width / 2, CARD.height / 2];
  return { x, y: y + CARD.y + halfHeight, halfWidth, halfHeight };
}

/** A phone with its total in a heart, and its counts below. A click on the heart likes the photo. */
export function Phone({ scene, node }: { scene: Scene; node: number }) {
  const { simulation: { world }, places: { [node]: { x, y } }, act } = scene;
  const { name, isWrong, counter: { total, counts } } = listPhones(world)[node];
  const height = counts === undefined ? 92 : CARD.height;
  return (
    <g transform={`translate(${x} ${y})`} class="scene-likes">
      <rect class="card" {...CARD} height={height} rx={12} />
      <text y={-35} class="text-[12px]">{isWrong ? `${name}: wrong` : name}</text>
      <g
        {...createSvgButtonProps(
          `${name}'s phone: ${formatLikes(total)}. Like the photo`,
          () => act({ kind: "command", node, body: "like" }),
        )}
        class={`heart ${isWrong ? "tone-bad on" : total === 0 ? "" : "tone-accent on"}`}
      >
        <rect class="grip" x={-40} y={-30} width={80} height={56} />
        <path d={HEART_PATH} />
        <text y={1} class="text-[14px]">{abbreviateNumber(total)}</text>
      </g>
      {counts !== undefined &&
        PHONES.map((id, index) => (
          <g key={id} transform={`translate(${(index - 1) * SLOT_WIDTH} 37)`} aria-hidden="true">
            <rect
              class={`slot ${id === name ? "own" : ""}`}
              x={1 - SLOT_WIDTH / 2}
              y={-9}
              width={SLOT_WIDTH - 2}
              height={18}
              rx={4}
            />
            <text y={4} class="text-[11px]">
              {id in counts ? abbreviateNumber(counts[id]) : "–"}
            </text>
            <text y={21} class="scene-note">{id}</text>
          </g>
        ))}
    </g>
  );
}
