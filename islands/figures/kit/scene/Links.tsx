import { interpolatePlaces, type Place } from "@/lib/scene/places.ts";
import { nameLink } from "@/lib/scene/simulation.ts";
import { LINK_BUTTON_RADIUS } from "./avoid_link_buttons.ts";
import { createSvgButtonProps } from "./button_props.ts";
import type { Scene } from "./use_scene.ts";

/** Draws the links between the nodes, which the reader may cut or slow down if allowed. */
export function Links({ scene, pairs = listPairs(scene), canCut = false, canSlow = false }: {
  scene: Scene;
  /** Default: every node is linked to every other. */
  pairs?: readonly Pair[];
  /** True if the reader can cut and restore links. */
  canCut?: boolean;
  /** True if the reader can make links slow, and fast again. */
  canSlow?: boolean;
}) {
  const Link = canCut ? LinkToCut : canSlow ? LinkToSlow : LinkLine;
  return (
    <g>
      {pairs.map((pair) => (
        <Link
          key={pair.join()}
          scene={scene}
          from={pair[0]}
          to={pair[1]}
          buttonPosition={findButtonPosition(pair, pairs, scene.places)}
        />
      ))}
    </g>
  );
}

type Pair = readonly [from: number, to: number];

/**
 * Returns the position of a link's button, from 0 to 1: the middle, unless the middle of another
 * link is there.
 */
function findButtonPosition(pair: Pair, pairs: readonly Pair[], places: readonly Place[]): number {
  const middleOf = ([from, to]: Pair) => interpolatePlaces(places[from], places[to], 0.5);
  const { x, y } = middleOf(pair);
  const isMiddleTaken = pairs.some((other) => {
    const middle = middleOf(other);
    return other !== pair && Math.hypot(middle.x - x, middle.y - y) < 20;
  });
  return isMiddleTaken ? 0.36 : 0.5;
}

interface LinkProps {
  readonly scene: Scene;
  readonly from: number;
  readonly to: number;
  /** Position of the link's button, from 0 to 1. */
  readonly buttonPosition: number;
}

function LinkLine({ scene: { places }, from, to }: LinkProps) {
  return <path class="scene-line" d={linePath(places[from], places[to])} />;
}

/** A link that can be cut. Its button cuts or restores it, and a cut link has a gap. */
function LinkToCut({ scene, from, to, buttonPosition }: LinkProps) {
  const isCut = scene.simulation.world.isCut(from, to);
  return (
    <LinkButton
      scene={scene}
      from={from}
      to={to}
      buttonPosition={buttonPosition}
      verb={isCut ? "Mend" : "Cut"}
      icon={isCut ? MEND_PATH : SCISSORS_PATH}
      linkClass={isCut ? "scene-cut" : ""}
      onPress={() => scene.act({ kind: isCut ? "heal" : "cut", from, to })}
    />
  );
}

/** A link with a button that makes it slow, or fast again. */
function LinkToSlow({ scene, from, to, buttonPosition }: LinkProps) {
  const isSlow = scene.simulation.isLinkSlow(from, to);
  return (
    <LinkButton
      scene={scene}
      from={from}
      to={to}
      buttonPosition={buttonPosition}
      verb={isSlow ? "Speed up" : "Slow down"}
      icon={HOURGLASS_PATH}
      linkClass={isSlow ? "scene-slow" : ""}
      onPress={() => scene.act({ kind: "slow", from, to, isSlow: !isSlow })}
    />
  );
}

function LinkButton(
  { scene, from, to, buttonPosition, verb, icon, linkClass, onPress }: LinkProps & {
    verb: string;
    icon: string;
    /** Additional CSS class of the link. */
    linkClass: string;
    onPress: () => void;
  },
) {
  const { simulation: { world: { nodes } }, places } = scene;
  const middle = interpolatePlaces(places[from], places[to], buttonPosition);
  scene.linkButtons.set(nameLink(from, to), middle);
  return (
    <g
      {...createSvgButtonProps(`${verb} the link between ${nodes[from]} and ${nodes[to]}`, onPress)}
      class={`scene-link ${linkClass}`}
    >
      <path class="grip" d={linePath(places[from], places[to])} />
      <path class="scene-line" pathLength={100} d={linePath(places[from], middle)} />
      <path class="scene-line" pathLength={100} d={linePath(places[to], middle)} />
      <g class="handle" transform={`translate(${middle.x} ${middle.y})`}>
        <circle r={LINK_BUTTON_RADIUS} />
        <path d={icon} />
      </g>
    </g>
  );
}

/** Icon of the button that cuts a link: scissors. */
const SCISSORS_PATH =
  "M-3.6 -4.6L3 4M3.6 -4.6L-3 4M-2.2 4.6a1.6 1.6 0 1 1 -3.2 0a1.6 1.6 0 1 1 3.2 0" +
  "M5.4 4.6a1.6 1.6 0 1 1 -3.2 0a1.6 1.6 0 1 1 3.2 0";
const HOURGLASS_PATH =
  "M-3.5 -5h7M-3.5 5h7M-2.8 -5c0 3.5 5.6 6.5 5.6 10M2.8 -5c0 3.5 -5.6 6.5 -5.6 10";
/** Icon of the button that restores a link: a plus sign. */
const MEND_PATH = "M0 -4.5v9M-4.5 0h9";

function linePath(from: Place, to: Place): string {
  return `M${from.x} ${from.y}L${to.x} ${to.y}`;
}

function listPairs({ places }: Scene): [number, number][] {
  return places.flatMap((_, from) =>
    places.slice(from + 1).map((_, index): [number, number] => [from, from + 1 + index])
  );
}
