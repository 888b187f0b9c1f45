import type { PendingEvent } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { interpolatePlaces, type Place } from "@/lib/scene/places.ts";
import type { Scene } from "../kit/scene/use_scene.ts";

/** Messages in flight as dots without labels, for links that are too short for `Messages`. */
export function Dots({ scene, findEnds, look }: {
  scene: Scene;
  findEnds: (message: PendingEvent) => readonly [from: Place, to: Place];
  look: (message: PendingEvent) => MessageLook;
}) {
  const { simulation, prefersReducedMotion } = scene;
  return (
    <g aria-hidden="true">
      {simulation.messages().map((message) => {
        const startMs = simulation.findStartMs(message);
        const share = (simulation.nowMs - startMs) / (message.atMs - startMs);
        const { x, y } = interpolatePlaces(
          ...findEnds(message),
          prefersReducedMotion ? 0.3 + 0.4 * share : share,
        );
        const { name, tone } = look(message);
        return (
          <g
            key={`${message.from} ${message.node} ${message.ordinal}`}
            class={`scene-message tone-${tone}`}
          >
            <circle cx={x} cy={y} r={name === undefined ? 3.5 : 6} />
          </g>
        );
      })}
    </g>
  );
}
