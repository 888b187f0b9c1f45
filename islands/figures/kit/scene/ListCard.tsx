import type { Place } from "@/lib/scene/places.ts";
import { createSvgButtonProps } from "./button_props.ts";

const CARD_WIDTH = 104;
const ROW_HEIGHT = 30;
const TAG_WIDTH = 23;

export interface ListRow {
  readonly text: string;
  readonly look: "on" | "off" | "doubtful";
  /** Short texts at the end of the row. */
  readonly tags?: readonly string[];
  /** State and action, for screen readers. */
  readonly label: string;
  readonly onPress: () => void;
}

/** A phone with a list, whose rows are buttons. */
export function ListCard({ title, at, rows }: {
  title: string;
  /** Center of the rows. */
  at: Place;
  rows: readonly ListRow[];
}) {
  const height = rows.length * ROW_HEIGHT;
  return (
    <g transform={`translate(${at.x - CARD_WIDTH / 2} ${at.y - height / 2})`} class="scene-list">
      <rect class="card" x={-6} y={-28} width={CARD_WIDTH + 12} height={height + 34} rx={12} />
      <text x={CARD_WIDTH / 2} y={-9} class="text-[13px]">{title}</text>
      {rows.map(({ text, look, tags = [], label, onPress }, row) => (
        <g
          key={row}
          {...createSvgButtonProps(label, onPress)}
          class={`row ${look}`}
          transform={`translate(0 ${row * ROW_HEIGHT})`}
        >
          <rect x={0} y={2} width={CARD_WIDTH} height={ROW_HEIGHT - 4} rx={7} />
          <text x={(CARD_WIDTH - tags.length * TAG_WIDTH) / 2} y={ROW_HEIGHT / 2 + 4.5}>
            {text}
          </text>
          {tags.map((tag, index) => (
            <g
              key={tag}
              class="tag"
              transform={`translate(${CARD_WIDTH - 14 - index * TAG_WIDTH} ${ROW_HEIGHT / 2})`}
            >
              <rect x={1 - TAG_WIDTH / 2} y={-8} width={TAG_WIDTH - 2} height={16} rx={4} />
              <text y={4}>{` ${tag}`}</text>
            </g>
          ))}
        </g>
      ))}
    </g>
  );
}
