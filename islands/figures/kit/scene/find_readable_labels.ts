import type { Place } from "@/lib/scene/places.ts";

/** A message with its position and its label. */
interface LabeledMessage {
  readonly at: Place;
  readonly name?: string;
  /** Default: the label is above the message. */
  readonly isLabelBelow?: boolean;
}

/** A rectangle around a place. */
export interface Box extends Place {
  readonly halfWidth: number;
  readonly halfHeight: number;
}

const [LETTER_WIDTH, LETTER_HEIGHT] = [5.8, 10];
/** Distance from a message to the middle of its label. */
export const LABEL_OFFSET = 13.5;
/** Half the size of a message's dot. */
const MESSAGE_RADIUS = 4;

/** Returns a square around a place. */
export function createSquare({ x, y }: Place, half: number): Box {
  return { x, y, halfWidth: half, halfHeight: half };
}

/** Returns the box of a small, centered text, by the middle of its baseline. */
export function createTextBox({ x, y }: Place, length: number): Box {
  return { x, y: y - 4, halfWidth: length * LETTER_WIDTH / 2, halfHeight: LETTER_HEIGHT / 2 + 1 };
}

/**
 * Returns the messages whose labels cover no obstacle, no other message, and no label of an earlier
 * message.
 */
export function findReadableLabels<Message extends LabeledMessage>(
  messages: readonly Message[],
  obstacles: readonly Box[],
): Set<Message> {
  const coveredBoxes = [
    ...obstacles,
    ...messages.map(({ at }) => createSquare(at, MESSAGE_RADIUS)),
  ];
  return new Set(messages.filter(({ at, name, isLabelBelow }) => {
    if (name === undefined) return false;
    const label = {
      x: at.x,
      y: at.y + (isLabelBelow ? LABEL_OFFSET : -LABEL_OFFSET),
      halfWidth: name.length * LETTER_WIDTH / 2,
      halfHeight: LETTER_HEIGHT / 2,
    };
    const isClear = !coveredBoxes.some((other) => doBoxesOverlap(label, other));
    if (isClear) coveredBoxes.push(label);
    return isClear;
  }));
}

function doBoxesOverlap(one: Box, other: Box): boolean {
  return Math.abs(one.x - other.x) < one.halfWidth + other.halfWidth &&
    Math.abs(one.y - other.y) < one.halfHeight + other.halfHeight;
}
