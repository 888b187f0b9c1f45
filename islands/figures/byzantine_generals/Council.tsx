import type { PendingEvent } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { interpolatePlaces, type Place } from "@/lib/scene/places.ts";
import { Links } from "../kit/scene/Links.tsx";
import { Messages } from "../kit/scene/Messages.tsx";
import { NodeDisk } from "../kit/scene/NodeDisk.tsx";
import { Pill } from "../kit/scene/Pill.tsx";
import type { Scene } from "../kit/scene/use_scene.ts";
import { listGenerals, readCommanderOrders } from "./council.ts";
import { getOppositeOrder, type OrderMessage } from "./generals.ts";

/** Neither order is red or green: the generals succeed with either, if they all follow it. */
const ORDER_TONES = { attack: "warn", retreat: "accent" } as const;

/** The traitor, whose orders the reader can change, and the loyal generals. */
export function Council({ scene }: { scene: Scene }) {
  const { simulation: { world }, places, act } = scene;
  const orders = readCommanderOrders(world);
  return (
    <>
      <Links scene={scene} />
      <Messages scene={scene} look={styleMessage} />
      <NodeDisk scene={scene} node={0} state="the traitor" note="traitor" isSquare action={null} />
      {listGenerals(world).map(({ decision }, index) => (
        <NodeDisk
          key={index}
          scene={scene}
          node={index + 1}
          state={decision === undefined ? "has not decided" : `${decision}s`}
          note={decision === undefined ? "…" : `${decision}s`}
          tone={decision === undefined ? "ink" : ORDER_TONES[decision]}
          isFilled={decision !== undefined}
          action={null}
        />
      ))}
      {Object.entries(orders).map(([general, order], index) => (
        <Pill
          key={general}
          at={placeOrderButton(places[0], places[index + 1])}
          text={order}
          label={`You tell ${general} to ${order}. Tell ${general} to ${getOppositeOrder(order)}`}
          tone={ORDER_TONES[order]}
          onPress={() => act({ kind: "command", node: 0, body: general })}
        />
      ))}
    </>
  );
}

/** Distance between the commander and the buttons with his orders. */
const BUTTON_DISTANCE_FROM_COMMANDER = 88;

function placeOrderButton(commander: Place, general: Place): Place {
  const distance = Math.hypot(general.x - commander.x, general.y - commander.y);
  return interpolatePlaces(commander, general, BUTTON_DISTANCE_FROM_COMMANDER / distance);
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const { type, order } = payload as OrderMessage;
  return { name: type === "order" ? undefined : `"${order}"`, tone: ORDER_TONES[order] };
}
