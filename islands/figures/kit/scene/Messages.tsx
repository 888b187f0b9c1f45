import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import type { Place } from "@/lib/scene/places.ts";
import { nameLink } from "@/lib/scene/simulation.ts";
import { LINK_BUTTON_RADIUS, measureRoom, placeBesideLink } from "./avoid_link_buttons.ts";
import { type Box, createSquare, placeLabels } from "./place_labels.ts";
import { NODE_RADIUS } from "./NodeDisk.tsx";
import { createSvgButtonProps } from "./button_props.ts";
import { TrafficInWords } from "./TrafficInWords.tsx";
import type { Scene } from "./use_scene.ts";

/** Duration of a lost message's fading, in virtual time. */
const FADE_MS = 14;
/** Distance that a lost message falls while it fades. */
const FALL_DISTANCE = 18;
/** Least distance between two messages that travel the same way on a link, if the link has room. */
const MESSAGE_GAP = 18;

/**
 * All messages in flight, each at its current position on the link, and those lost a moment ago.
 * They cover no button of the `Links` before them.
 */
export function Messages({ scene, look, obstacles = [] }: {
  scene: Scene;
  look: (message: PendingEvent, world: World) => MessageLook;
  /** Further parts of the picture that no label may cover, such as texts beside nodes. */
  obstacles?: readonly Box[];
}) {
  const { simulation, places } = scene;
  const { nowMs, world } = simulation;
  const layOut = (message: PendingEvent, timeMs: number, fadeProgress?: number) => ({
    message,
    fadeProgress,
    ...placeMessage(scene, message, timeMs),
    ...look(message, world),
  });
  const placedMessages = [
    ...simulation.messages().map((message) => layOut(message, nowMs)),
    ...simulation.lostMessages.filter(({ lostMs }) => nowMs - lostMs < FADE_MS)
      .map(({ message, lostMs }) => layOut(message, lostMs, (nowMs - lostMs) / FADE_MS)),
  ];
  const buttons = [...scene.linkButtons.values()];
  const labels = placeLabels(placedMessages, [
    ...obstacles,
    ...places.map((node) => createSquare(node, NODE_RADIUS - 3)),
    ...buttons.map((button) => createSquare(button, LINK_BUTTON_RADIUS + 1)),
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
          labelOffset={labels.get(each)}
          room={measureRoom(each.at, buttons)}
        />
      ))}
      <TrafficInWords scene={scene} nameOf={(message) => look(message, world).name} />
    </g>
  );
}

/**
 * Returns the place of a message, and of its label: on the side away from the link's button.
 *
 * @param timeMs Time at which the message was lost, after which it falls. Default: it is in flight.
 */
export function placeMessage(
  { simulation, places, linkButtons, prefersReducedMotion }: Scene,
  message: PendingEvent,
  timeMs = simulation.nowMs,
): { readonly at: Place; readonly isLabelBelow: boolean; readonly sharesLink: boolean } {
  const { from, node } = message;
  const fadeProgress = (simulation.nowMs - timeMs) / FADE_MS;
  const [start, end] = [places[from], places[node]];
  const length = Math.hypot(end.x - start.x, end.y - start.y);
  const edgeShare = (NODE_RADIUS + 12) / length;
  const findShare = (each: PendingEvent) => {
    const startMs = simulation.findStartMs(each);
    const progress = Math.min(1, (timeMs - startMs) / Math.max(1, each.atMs - startMs));
    // In a still picture, messages stay away from the ends of their links, where nodes would cover
    // them.
    return prefersReducedMotion ? 0.3 + 0.4 * progress : progress;
  };
  const onLink = [...new Set([...simulation.messages(), message])]
    .filter((each) => nameLink(each.from, each.node) === nameLink(from, node));
  const column = onLink.filter((each) => each.from === from)
    .sort((one, other) => findShare(other) - findShare(one));
  const gap = MESSAGE_GAP / (length * Math.abs(1 - 2 * edgeShare));
  const share = keepApart(column.map(findShare), gap)[column.indexOf(message)];
  const button = linkButtons.get(nameLink(from, node));
  const { x, y } = placeBesideLink(start, end, edgeShare + (1 - 2 * edgeShare) * share, button);
  return {
    at: { x, y: y + FALL_DISTANCE * fadeProgress ** 2 },
    // Messages keep to the right, so one that travels to the right passes below the button.
    isLabelBelow: button !== undefined && end.x > start.x,
    sharesLink: onLink.length > 1,
  };
}

/** Moves positions from 0 to 1, the highest first, so that there is a gap between any two. */
function keepApart(shares: readonly number[], wantedGap: number): number[] {
  const gap = Math.min(wantedGap, 1 / Math.max(1, shares.length - 1));
  let ahead = Infinity;
  return shares.map((share, index) => {
    ahead = Math.min(share, ahead - gap);
    return Math.max(ahead, (shares.length - 1 - index) * gap);
  });
}

function messageKey({ from, node, ordinal }: PendingEvent): string {
  return `${from} ${node} ${ordinal}`;
}

interface MessageProps extends MessageLook {
  readonly scene: Scene;
  readonly message: PendingEvent;
  readonly at: Place;
  /** Middle of the label, relative to the message. Undefined if there is no room for one. */
  readonly labelOffset: Place | undefined;
  /** Largest radius with which the message covers no link's button. */
  readonly room: number;
  /** Progress of a lost message's fading, from 0 to 1. */
  readonly fadeProgress?: number;
}

function Message(props: MessageProps) {
  const {
    scene: { act, simulation },
    message,
    at,
    name,
    labelOffset,
    room,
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
      transform={`translate(${at.x} ${at.y})`}
      opacity={fadeProgress > 0 ? 1 - fadeProgress : undefined}
    >
      {"role" in button && <circle class="grip" r={Math.min(room, 22)} />}
      <circle r={Math.min(room, (name === undefined ? 3.5 : 5.5) * (1 + fadeProgress))} />
      {labelOffset !== undefined && <text {...labelOffset} dy={3.5}>{name}</text>}
    </g>
  );
}
