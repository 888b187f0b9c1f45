import type { Place } from "@/lib/scene/places.ts";

/** A message with its position and its label. */
interface LabeledMessage {
  readonly at: Place;
  readonly name?: string;
  /** Default: the label is above the message. */
  readonly isLabelBelow?: boolean;
  /** True if another message is on its link. Only their labels tell the two apart. */
  readonly sharesLink?: boolean;
}

/** A rectangle around a place. */
export interface Box extends Place {
  readonly halfWidth: number;
  readonly halfHeight: number;
}

const [LETTER_WIDTH, LETTER_HEIGHT] = [5.8, 10];
/** Distance from a message to the middle of its label. */
const LABEL_OFFSET = 13.5;
/** Half the size of a message's dot. */
const MESSAGE_RADIUS = 4;
/** Room around a message on a shared link. No label is then nearer to it than its own. */
const SHARED_LINK_RADIUS = 8;

/** Returns a square around a place. */
export function createSquare({ x, y }: Place, half: number): Box {
  return { x, y, halfWidth: half, halfHeight: half };
}

/** Returns the box of a small, centered text, by the middle of its baseline. */
export function createTextBox({ x, y }: Place, length: number): Box {
  return { x, y: y - 4, halfWidth: length * LETTER_WIDTH / 2, halfHeight: LETTER_HEIGHT / 2 + 1 };
}

/**
 * Places labels where they cover no obstacle, no message, and no label of an earlier message. Returns
 * the middle of each label that has room, relative to its message.
 */
export function placeLabels<Message extends LabeledMessage>(
  messages: readonly Message[],
  obstacles: readonly Box[],
): Map<Message, Place> {
  const coveredBoxes = [
    ...obstacles,
    ...messages.map(({ at, sharesLink }) =>
      createSquare(at, sharesLink ? SHARED_LINK_RADIUS : MESSAGE_RADIUS)
    ),
  ];
  const offsets = new Map<Message, Place>();
  for (const message of messages) {
    const { at, name } = message;
    if (name === undefined) continue;
    const halfWidth = name.length * LETTER_WIDTH / 2;
    const createLabel = ({ x, y }: Place): Box => (
      { x: at.x + x, y: at.y + y, halfWidth, halfHeight: LETTER_HEIGHT / 2 }
    );
    const offset = listOffsets(message, halfWidth).find((each) =>
      coveredBoxes.every((box) => !doBoxesOverlap(createLabel(each), box))
    );
    if (offset === undefined) continue;
    coveredBoxes.push(createLabel(offset));
    offsets.set(message, offset);
  }
  return offsets;
}

/** Lists the places to try: the usual one, and on a shared link the others around the message. */
function listOffsets({ isLabelBelow, sharesLink }: LabeledMessage, halfWidth: number): Place[] {
  const y = isLabelBelow ? LABEL_OFFSET : -LABEL_OFFSET;
  if (!sharesLink) return [{ x: 0, y }];
  const [beside, corner] = [Math.round(halfWidth) + 9, Math.round(halfWidth)];
  return [
    [0, y],
    [0, -y],
    [beside, 0],
    [-beside, 0],
    [corner, y],
    [-corner, y],
    [corner, -y],
    [-corner, -y],
  ]
    .map(([x, y]) => ({ x, y }));
}

function doBoxesOverlap(one: Box, other: Box): boolean {
  return Math.abs(one.x - other.x) < one.halfWidth + other.halfWidth &&
    Math.abs(one.y - other.y) < one.halfHeight + other.halfHeight;
}
