import type { ComponentChildren } from "preact";
import type { Tone } from "@/lib/scene/looks.ts";
import { createSvgButtonProps } from "./button_props.ts";
import type { Scene } from "./use_scene.ts";

export const NODE_RADIUS = 27;
const BUTTON_SIZE_MIN = 48;

interface NodeAction {
  /** Verb that the node shows when the pointer is on it: "crash". */
  readonly verb: string;
  /** Describes the action for screen readers. Default: the verb and "it". */
  readonly label?: string;
  readonly onPress: () => void;
}

export interface NodeDiskProps {
  readonly scene: Scene;
  readonly node: number;
  /** The node's state for screen readers: "leader in term 2". */
  readonly state: string;
  /** Short text below the node's name. */
  readonly note?: string;
  /** Shorter text below the note. */
  readonly secondNote?: string;
  readonly tone?: Tone;
  readonly isFilled?: boolean;
  /** True for clients and people, which are squares; servers are round. */
  readonly isSquare?: boolean;
  /** Action of a click. Default: crash or restart the node. null: the node is no button. */
  readonly action?: NodeAction | null;
  /** Further SVG elements, relative to the node's center. */
  readonly children?: ComponentChildren;
}

/** A node as a disk, and as a button that shows its action on hover. */
export function NodeDisk(props: NodeDiskProps) {
  const { scene, node, state, note = "", secondNote, tone = "ink", isFilled = false } = props;
  const { isSquare, children } = props;
  const { simulation: { world, goal }, places } = scene;
  const isUp = world.isRunning(node);
  const { action = createDefaultAction(scene, node) }: { readonly action?: NodeAction | null } =
    props;
  const name = world.nodes[node];
  const lines = !isUp ? ["down"] : secondNote === undefined ? [note] : [note, secondNote];
  /** With two notes, the texts start higher: the disk is too narrow further below. */
  const topY = lines.length > 1 ? -9 : 2;
  const label = `${name}: ${isUp ? state : "down"}`;
  const button = action === null
    // `tabindex` lets the node keep the focus if it was a button until the reader clicked it.
    ? { role: "img", tabindex: -1, "aria-label": label } as const
    : createSvgButtonProps(`${label}. ${action.label ?? `${action.verb} it`}`, action.onPress);
  return (
    <g transform={`translate(${places[node].x} ${places[node].y})`} class={`tone-${tone}`}>
      {goal.nodeToClick?.(world) === node && <circle class="scene-target" r={NODE_RADIUS + 4} />}
      <g
        {...button}
        class={`scene-node ${action === null ? "scene-fixed" : ""} ${
          isFilled ? "scene-filled" : ""
        } ${isUp ? "" : "scene-down"}`}
      >
        {isSquare
          ? (
            <rect
              class="disk"
              x={-BUTTON_SIZE_MIN / 2}
              y={-BUTTON_SIZE_MIN / 2}
              width={BUTTON_SIZE_MIN}
              height={BUTTON_SIZE_MIN}
              rx={10}
            />
          )
          : <circle class="disk" r={NODE_RADIUS} />}
        {children}
        <text y={topY} class={name.length > 3 ? "long" : ""}>{name}</text>
      </g>
      {lines.map((line, index) => (
        <text key={index} class="scene-note" y={topY + 13 + index * 10.5} aria-hidden="true">
          {line}
        </text>
      ))}
      {action !== null && (
        <text class="scene-verb" y={topY + 13} aria-hidden="true">{action.verb}</text>
      )}
    </g>
  );
}

function createDefaultAction({ simulation: { world }, act }: Scene, node: number) {
  return world.isRunning(node)
    ? { verb: "Crash", onPress: () => act({ kind: "crash", node }) }
    : { verb: "Start", onPress: () => act({ kind: "restart", node }) };
}
