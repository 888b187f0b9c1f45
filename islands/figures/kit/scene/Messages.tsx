import type { PendingEvent, World } from "@/engine/world/world.ts";
import { createSquare, findReadableLabels } from "./find_readable_labels.ts";
import { placeLinkButtons } from "./Links.tsx";
import { NODE_RADIUS } from "./NodeDisk.tsx";
import { interpolatePlaces } from "./places.ts";
import { createSvgButtonProps } from "./button_props.ts";
import type { Place, Scene } from "./use_scene.ts";

/** Color of something in a scene, named after its meaning. */
export type Tone = "ink" | "muted" | "accent" | "warn" | "good" | "bad";

/** Appearance of a message. */
export interface MessageLook {
  /**
   * Label beside the message, left out where it would cover something. Without a name, the message
   * is a smaller dot.
   */
  readonly name?: string;
  readonly tone: Tone;
  /** True if the reader can drop the message by clicking it. */
  readonly canLose?: boolean;
}

/** Distance of messages from the middle of their link, so that opposite ones do not overlap. */
const DISTANCE_FROM_LINK = 3.5;
/** Duration of a lost message's fading, in virtual time. */
const FADE_MS = 14;

/**
 * All messages in flight, each at its current position on the link, and those lost a moment ago.
 */
export function Messages({ scene, look, hasLinkButtons = false }: {
  scene: Scene;
  look: (message: PendingEvent, world: World) => MessageLook;
  /** True if all nodes are linked, and labels must not cover the buttons on the links. */
  hasLinkButtons?: boolean;
}) {
  const { simulation, prefersReducedMotion, places } = scene;
  const { nowMs, world } = simulation;
  const progressAt = (message: PendingEvent, timeMs: number) => {
    const startMs = simulation.findStartMs(message);
    const share = Math.min(1, (timeMs - startMs) / Math.max(1, message.atMs - startMs));
    // In a still picture, messages stay away from the ends of their links, where nodes would cover
    // them.
    return prefersReducedMotion ? 0.3 + 0.4 * share : share;
  };
  const placeMessage = (message: PendingEvent, timeMs: number, fadeProgress?: number) => ({
    message,
    fadeProgress,
    at: messagePosition(message, progressAt(message, timeMs), places),
    ...look(message, world),
  });
  const placedMessages = [
    ...simulation.messages().map((message) => placeMessage(message, nowMs)),
    ...simulation.lostMessages.filter(({ lostMs }) => nowMs - lostMs < FADE_MS)
      .map(({ message, lostMs }) => placeMessage(message, lostMs, (nowMs - lostMs) / FADE_MS)),
  ];
  const readableLabels = findReadableLabels(placedMessages, [
    ...places.map((node) => createSquare(node, NODE_RADIUS - 3)),
    ...hasLinkButtons ? placeLinkButtons(places).map((button) => createSquare(button, 8)) : [],
  ]);
  return (
    <g>
      {placedMessages.map((each) => (
        <Message
          // A lost message gets a new element, which is no button. The focus then moves to the
          // nearest button.
          key={`${messageKey(each.message)} ${each.fadeProgress !== undefined}`}
          scene={scene}
          {...each}
          hasLabel={readableLabels.has(each)}
        />
      ))}
    </g>
  );
}

/**
 * Returns the place of a message in the picture.
 *
 * @param share Position on the link, from 0 (sender) to 1 (receiver).
 */
function messagePosition(
  { from, node }: PendingEvent,
  share: number,
  places: readonly Place[],
): Place {
  const [start, end] = [places[from], places[node]];
  const edgeShare = (NODE_RADIUS + 12) / Math.hypot(end.x - start.x, end.y - start.y);
  return interpolatePlaces(start, end, edgeShare + (1 - 2 * edgeShare) * share, DISTANCE_FROM_LINK);
}

function messageKey({ from, node, ordinal }: PendingEvent): string {
  return `${from} ${node} ${ordinal}`;
}

interface MessageProps extends MessageLook {
  readonly scene: Scene;
  readonly message: PendingEvent;
  readonly at: Place;
  readonly hasLabel: boolean;
  /** Progress of a lost message's fading, from 0 to 1. */
  readonly fadeProgress?: number;
}

function Message(props: MessageProps) {
  const {
    scene: { act, simulation },
    message,
    at,
    name,
    hasLabel,
    tone,
    canLose,
    fadeProgress = 0,
  } = props;
  const { from, node: to, ordinal } = message;
  const { nodes } = simulation.world;
  const button = canLose && fadeProgress === 0
    ? createSvgButtonProps(
      `${name}, from ${nodes[from]} to ${nodes[to]}. Lose it`,
      () => act({ kind: "drop", from, to, ordinal }),
    )
    : { "aria-hidden": true };
  return (
    <g
      {...button}
      class={`scene-message tone-${tone} ${"role" in button ? "scene-catch" : ""}`}
      transform={`translate(${at.x} ${at.y + 18 * fadeProgress * fadeProgress})`}
      opacity={fadeProgress > 0 ? 1 - fadeProgress : undefined}
    >
      {"role" in button && <circle class="grip" r={22} />}
      <circle r={(name === undefined ? 3.5 : 5.5) * (1 + fadeProgress)} />
      {hasLabel && <text y={-10}>{name}</text>}
    </g>
  );
}
