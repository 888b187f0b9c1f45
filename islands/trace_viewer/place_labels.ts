import type { Point } from "@/components/Arrow.tsx";
import { type ArrowCurve, listPointsAlong, pointAt, slopeAt } from "./arrow_curve.ts";
import { shortenLabel } from "./label_message.ts";
import { LineMap } from "./line_map.ts";
import { PointMap } from "./point_map.ts";
import { estimateTextWidth } from "./text_width.ts";

/** Text and position of an arrow's label. */
export interface PlacedLabel {
  readonly text: string;
  /** Middle of the text's baseline. */
  readonly at: Point;
  /** Slope in degrees; 0 for a label beside a steep arrow. */
  readonly slope: number;
}

/** An arrow with the complete text of its label, or "" for none. */
export interface LabeledArrow extends ArrowCurve {
  readonly text: string;
  /** True if its label comes before those of other arrows, and may cover something if it must. */
  readonly isRequired?: boolean;
}

const FONT_SIZE = 12;
/** Maximum widths to try if the complete label would cover another one, in pixels. */
const SHORT_LABEL_WIDTHS = [110, 60, 32];
/** Space at each end of an arrow that stays free, for the mark and the tip, in pixels. */
const ARROW_END_SPACE = 16;
/** Maximum slope of a label in degrees; steeper ones are hard to read. */
const SLOPE_MAX = 58;
/** Distance from an arrow to the baseline of its label, in pixels. */
const ARROW_TO_BASELINE = 5;
/** Distance from an arrow to a label beside it, in pixels. */
const ARROW_TO_LABEL_BESIDE = 9;
/** Distance from the baseline of a text to its middle, in pixels. */
const BASELINE_TO_MIDDLE = 4;
/**
 * Possible positions of a label, as shares of the arrow's length, the best first. They avoid the
 * middle, where arrows often cross.
 */
const LABEL_POSITIONS = [0.58, 0.7, 0.36, 0.8, 0.26, 0.48, 0.88, 0.16];
/** Minimum distance between the middle lines of two texts, in pixels. */
const TEXT_DISTANCE_MIN = 12.5;
/** Distance up to which the line of a lane makes a text less legible, in pixels. */
const LANE_TO_TEXT_MIN = 6;
/** Distance between the points that stand for a text, in pixels. */
const TEXT_POINT_SPACING = 10;
/** Distance between the points that stand for an arrow, in pixels. */
const ARROW_POINT_SPACING = 6;
/** Maximum share of a label that may be close to other arrows. */
const SHARE_NEAR_OTHERS_MAX = 0.6;
/**
 * Cost of each shortening of a text. A shorter text is preferred if this much less of its length is
 * close to other arrows.
 */
const SHORTENING_COST = 0.3;
/** Shortenings beyond this cost nothing more, so that even the shortest text has a chance. */
const SHORTENING_COST_MAX = 0.4;
/**
 * Cost of a label below its arrow, or to the left of a steep one. It is preferred if this much less
 * of its length is close to other arrows.
 */
const BELOW_OR_LEFT_COST = 0.15;
/** Cost of a required label that covers a text with all of its length, or leaves the diagram. */
const COVERING_COST = 10;
/** Room for a required label, or one beside a node's arrow to itself, on any arrow, in pixels. */
const SHORT_ARROW_LABEL_WIDTH = 110;

/**
 * Places the label of each arrow so that it covers no other text and is not beside another arrow.
 * Returns undefined for a label without room.
 */
export function placeLabels(
  arrows: readonly LabeledArrow[],
  { occupiedPoints = [], laneXs = [], width = Infinity }: LabelObstacles = {},
): (PlacedLabel | undefined)[] {
  const textMap = new PointMap<LabeledArrow | undefined>(TEXT_DISTANCE_MIN);
  textMap.add(occupiedPoints, undefined);
  const arrowMap = new LineMap(
    arrows.map((arrow) => arrow.text === "" ? [] : listPointsAlong(arrow, ARROW_POINT_SPACING)),
  );
  const isNearLane = ({ x }: Point) => laneXs.some((lane) => Math.abs(lane - x) < LANE_TO_TEXT_MIN);
  const placeLabel = (arrow: LabeledArrow, index: number) => {
    let bestLabel: PlacedLabel | undefined;
    let costMin = arrow.isRequired ? Infinity : SHARE_NEAR_OTHERS_MAX;
    for (const { label, cost } of listPossibleLabels(arrow)) {
      if (cost >= costMin) continue;
      const points = listPointsAlongLabel(label);
      const arrowCount = points.filter((point) => arrowMap.isNear(point, index)).length;
      const laneCount = points.filter(isNearLane).length;
      const nearCost = cost + (arrowCount + laneCount / 2) / points.length;
      if (nearCost >= costMin) continue;
      const covered = points.filter((at) => at.x < 0 || at.x > width || textMap.isNear(at, arrow));
      const totalCost = nearCost +
        (covered.length && 1 + COVERING_COST * covered.length / points.length);
      if (totalCost < costMin) [bestLabel, costMin] = [label, totalCost];
    }
    if (bestLabel !== undefined) textMap.add(listPointsAlongLabel(bestLabel), arrow);
    return bestLabel;
  };
  const required = arrows.map((arrow, index) => arrow.isRequired && placeLabel(arrow, index));
  return arrows.map((arrow, index) => required[index] || placeLabel(arrow, index));
}

/** Parts of the diagram that labels should not cover. */
export interface LabelObstacles {
  /** Points along the middle of texts, and on the marks of events. */
  readonly occupiedPoints?: readonly Point[];
  /** Horizontal positions of the lanes. */
  readonly laneXs?: readonly number[];
  /** Width of the diagram. Default: unlimited. */
  readonly width?: number;
}

interface PossibleLabel {
  readonly label: PlacedLabel;
  /**
   * Cost of a shortened text and of a position below or left of the arrow. A cost of 0.1 is as bad
   * as other arrows near a tenth of the label.
   */
  readonly cost: number;
}

/** Yields the labels that an arrow can have, the best first: shorter texts need less room. */
function* listPossibleLabels(arrow: LabeledArrow): Generator<PossibleLabel> {
  const { from, to, text, isRequired } = arrow;
  if (text === "") return;
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const widthMin = isRequired || from.x === to.x ? SHORT_ARROW_LABEL_WIDTH : 0;
  const roomForText = Math.max(length - 2 * ARROW_END_SPACE, widthMin);
  const texts = [roomForText, ...SHORT_LABEL_WIDTHS.filter((width) => width < roomForText)]
    .map((width) => shortenLabel(text, (each) => estimateTextWidth(each, FONT_SIZE) <= width));
  for (const [index, labelText] of [...new Set(texts)].entries()) {
    if (labelText.endsWith("…") && (index > 0 || labelText.length < 5)) continue;
    const width = estimateTextWidth(labelText, FONT_SIZE);
    const fractionMin = Math.min(1, (width / 2 + ARROW_END_SPACE) / length);
    for (const isBelowOrLeft of [false, true]) {
      const cost = Math.min(index * SHORTENING_COST, SHORTENING_COST_MAX) +
        (isBelowOrLeft ? BELOW_OR_LEFT_COST : 0);
      for (const position of LABEL_POSITIONS) {
        const fraction = Math.max(fractionMin, Math.min(1 - fractionMin, position));
        const placement = placeText(arrow, { fraction, width, isBelowOrLeft });
        yield { label: { text: labelText, ...placement }, cost };
      }
    }
  }
}

/**
 * Places a text above an arrow, or below it if `isBelowOrLeft` is true. Beside a steep arrow, the
 * text is horizontal, and to the right or left of the arrow.
 */
function placeText(arrow: ArrowCurve, { fraction, width, isBelowOrLeft }: {
  readonly fraction: number;
  readonly width: number;
  readonly isBelowOrLeft: boolean;
}): Omit<PlacedLabel, "text"> {
  const { from, to, bend } = arrow;
  const { x, y } = pointAt(arrow, fraction);
  const slope = slopeAt(arrow, fraction);
  if (Math.abs(slope) > SLOPE_MAX) {
    const distance = width / 2 + ARROW_TO_LABEL_BESIDE;
    return {
      at: { x: isBelowOrLeft ? x - distance : x + distance, y: y + BASELINE_TO_MIDDLE },
      slope: 0,
    };
  }
  // A bent arrow comes closer to the ends of a straight text than to its middle.
  const arcHeight = bend * width ** 2 / ((to.x - from.x) ** 2 + (to.y - from.y) ** 2);
  const heightAboveArrow = isBelowOrLeft
    ? Math.min(0, arcHeight) - ARROW_TO_BASELINE - 2 * BASELINE_TO_MIDDLE
    : Math.max(0, arcHeight) + ARROW_TO_BASELINE;
  const angle = slope * Math.PI / 180;
  return {
    at: { x: x + heightAboveArrow * Math.sin(angle), y: y - heightAboveArrow * Math.cos(angle) },
    slope,
  };
}

/** Returns points along the middle of a label. */
function listPointsAlongLabel({ text, at, slope }: PlacedLabel): Point[] {
  const width = estimateTextWidth(text, FONT_SIZE);
  const [sine, cosine] = [Math.sin(slope * Math.PI / 180), Math.cos(slope * Math.PI / 180)];
  const middle = { x: at.x + BASELINE_TO_MIDDLE * sine, y: at.y - BASELINE_TO_MIDDLE * cosine };
  const count = Math.ceil(width / TEXT_POINT_SPACING) + 1;
  return Array.from({ length: count }, (_, index) => {
    const offset = width * (index / (count - 1) - 0.5);
    return { x: middle.x + offset * cosine, y: middle.y + offset * sine };
  });
}
