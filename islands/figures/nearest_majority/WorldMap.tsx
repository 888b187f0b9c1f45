import { interpolatePlaces } from "@/lib/scene/places.ts";
import { createSvgButtonProps } from "../kit/scene/button_props.ts";
import type { Scene } from "../kit/scene/use_scene.ts";
import { findLeaderNode } from "./group.ts";
import { LEADER_REGION, projectToMap } from "./regions.ts";

/** Simplified coastlines as SVG paths, from longitudes and latitudes. */
const LAND_PATHS = [
  "-140,60 -128,70 -95,72 -82,64 -94,58 -79,52 -64,60 -55,52 -66,44 -75,38 -81,30 -81,25 -90,30 -97,26 -97,20 -88,21 -83,10 -78,8 -86,12 -105,20 -115,31 -124,40 -125,49 -135,58",
  "-78,8 -60,10 -50,0 -35,-6 -40,-22 -50,-28 -58,-38 -66,-48 -74,-48 -71,-20 -81,-5",
  "-10,37 -9,43 -2,44 -4,48 8,54 8,57 6,62 20,70 40,67 70,73 110,74 175,70 175,66 160,60 155,52 140,54 132,43 128,35 122,40 121,28 108,20 106,10 101,3 98,16 90,22 80,8 73,20 60,25 57,18 45,13 35,29 36,36 27,37 23,37 16,40 12,45 3,43 -2,37",
  "-17,15 -10,30 -5,36 10,37 20,31 33,31 43,11 51,11 40,-5 40,-16 32,-28 20,-35 12,-18 9,3 -7,5",
  "114,-22 130,-12 136,-12 142,-11 153,-27 150,-38 140,-38 131,-32 116,-35",
  "-50,61 -40,66 -22,70 -30,74 -60,74 -54,66",
  "-5,50 1,52 -2,57 -6,57",
  "131,32 136,34 141,37 142,43 145,44 141,45 139,38 132,35",
  "95,5 106,-6 118,-8 119,0 109,2 104,0",
].map((coast) =>
  `M${
    coast.split(" ").map((point) => {
      const [longitude, latitude] = point.split(",").map(Number);
      const { x, y } = projectToMap(latitude, longitude);
      return `${x} ${y}`;
    }).join("L")
  }z`
);

/** The map, the leader's links to the voters, and the writes and answers on them. */
export function WorldMap({ scene: { simulation, places } }: { scene: Scene }) {
  const { world, nowMs } = simulation;
  const { voters, write } = findLeaderNode(world);
  const leader = places[0];
  return (
    <g aria-hidden="true">
      {LAND_PATHS.map((coast) => <path key={coast} d={coast} class="fill-sunken" />)}
      {voters.slice(1).map((voter) => {
        const { x, y } = places[world.indexOf(voter)];
        return <path key={voter} class="scene-line" d={`M${leader.x} ${leader.y}L${x} ${y}`} />;
      })}
      {simulation.messages().filter(({ payload }) => payload === write.number).map((message) => {
        const { from, node, atMs } = message;
        const startMs = simulation.findStartMs(message);
        const share = Math.min(1, (nowMs - startMs) / (atMs - startMs));
        const { x, y } = interpolatePlaces(places[from], places[node], share);
        return (
          <circle
            key={`${from} ${node}`}
            cx={x}
            cy={y}
            r={5}
            class={from === 0 ? "fill-accent" : "fill-good"}
          />
        );
      })}
    </g>
  );
}

/** A region, which the reader can make a voter. Later, the reader can make voters fail. */
export function Region({ scene, node, canFail }: {
  scene: Scene;
  node: number;
  canFail: boolean;
}) {
  const { simulation: { world }, places, act } = scene;
  const { voters, write } = findLeaderNode(world);
  const name = world.nodes[node];
  const isVoter = voters.includes(name);
  const isUp = world.isRunning(node);
  const hasWrite = write.storedBy.includes(name);
  const verb = !canFail ? (isVoter ? "remove" : "add") : isUp ? "crash" : "start";
  const state = name === LEADER_REGION ? "leader" : !isUp ? "down" : isVoter ? "voter" : "no voter";
  const isButton = name !== LEADER_REGION && (isVoter || !canFail);
  const onPress = () =>
    canFail
      ? act({ kind: isUp ? "crash" : "restart", node })
      : act({ kind: "command", node: 0, body: name });
  return (
    <g
      transform={`translate(${places[node].x} ${places[node].y})`}
      class={`tone-${
        name === LEADER_REGION ? "accent" : hasWrite ? "good" : isVoter ? "ink" : "muted"
      }`}
    >
      <g
        {...isButton
          ? createSvgButtonProps(`${name}: ${state}. ${verb} it`, onPress)
          : { role: "img", tabindex: -1, "aria-label": `${name}: ${state}` }}
        class={`scene-node ${isButton ? "" : "scene-fixed"} ${
          isUp && hasWrite ? "scene-filled" : ""
        } ${isUp && isVoter ? "" : "scene-down"}`}
      >
        <circle r={22} class="fill-transparent" />
        <circle class="disk" r={name === LEADER_REGION ? 12 : 9} />
        {!isUp && <path d="M-5 -5l10 10m0 -10l-10 10" class="stroke-bad" stroke-width={2.5} />}
      </g>
      <text y={23} class="scene-region text-[11px]">{name}</text>
      <text y={34} class="scene-region scene-note" aria-hidden="true">
        {state === "no voter" ? isButton && verb : state}
      </text>
      {isButton && <text y={34} class="scene-region scene-verb" aria-hidden="true">{verb}</text>}
    </g>
  );
}
