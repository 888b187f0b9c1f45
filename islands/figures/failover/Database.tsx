import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import type { Place } from "@/lib/scene/places.ts";
import { Links } from "../kit/scene/Links.tsx";
import { Log } from "../kit/scene/Log.tsx";
import { Messages } from "../kit/scene/Messages.tsx";
import { NodeDisk } from "../kit/scene/NodeDisk.tsx";
import type { Scene } from "../kit/scene/use_scene.ts";
import {
  CUSTOMER,
  type DatabaseMessage,
  findPrimary,
  listLostOrders,
  listServers,
  readCustomer,
  readOrders,
} from "./shop_database.ts";

/** Places of a primary, its standby and the customer. */
export const PLACES_WITH_ONE_STANDBY = [{ x: 70, y: 84 }, { x: 290, y: 84 }, { x: 180, y: 190 }];
/** Height of a picture with one standby. */
export const DATABASE_HEIGHT = 270;

/** Database servers with their orders, and a customer with her receipts. */
export function Database({ scene }: { scene: Scene }) {
  const { world } = scene.simulation;
  const servers = listServers(world);
  const serverPairs = servers.flatMap((_, one) =>
    servers.slice(one + 1).map((other) => [one, world.indexOf(other)] as const)
  );
  const customersServer = findPrimary(world) ?? readCustomer(world).server;
  return (
    <>
      <Links scene={scene} pairs={[[world.indexOf(customersServer), world.indexOf(CUSTOMER)]]} />
      <Links scene={scene} pairs={serverPairs} canCut />
      {servers.map((id, node) => <Server key={id} scene={scene} node={node} />)}
      <Customer scene={scene} node={world.indexOf(CUSTOMER)} />
      <Messages scene={scene} look={styleMessage} />
    </>
  );
}

/** A server. A click crashes or starts it, or promotes it while there is no primary. */
function Server({ scene, node }: { scene: Scene; node: number }) {
  const { simulation: { world }, act, places } = scene;
  const id = world.nodes[node];
  const primary = findPrimary(world);
  const role = id === primary ? "primary" : "standby";
  const canPromote = primary === undefined && world.isRunning(node);
  const promote = { verb: "Promote", onPress: () => act({ kind: "command", node, body: null }) };
  return (
    <>
      <NodeDisk
        scene={scene}
        node={node}
        state={role}
        note={canPromote ? promote.verb : role}
        tone={canPromote ? "warn" : id === primary ? "accent" : "ink"}
        isFilled={id === primary}
        action={canPromote ? promote : undefined}
      />
      <Orders
        scene={scene}
        title={`${id}'s disk`}
        orders={readOrders(world, id)}
        of={places[node]}
      />
    </>
  );
}

function Customer({ scene, node }: { scene: Scene; node: number }) {
  const { simulation: { world }, act, places } = scene;
  const { openOrder, receipts } = readCustomer(world);
  const canOrder = openOrder === undefined;
  const order = { verb: "Order", label: "Place an order" };
  return (
    <>
      <NodeDisk
        scene={scene}
        node={node}
        state={canOrder ? "customer" : "waiting"}
        note={canOrder ? order.verb : "waiting"}
        tone={canOrder ? "accent" : "warn"}
        isFilled={canOrder}
        isSquare
        action={canOrder
          ? { ...order, onPress: () => act({ kind: "command", node, body: null }) }
          : null}
      />
      <Orders
        scene={scene}
        title={`${CUSTOMER}'s receipts`}
        orders={receipts.map(({ order }) => order)}
        of={places[node]}
      />
    </>
  );
}

/** The orders of a node, on its outer side: green if they are confirmed, and red if they are lost. */
function Orders({ scene, title, orders, of: { x, y } }: {
  scene: Scene;
  title: string;
  orders: readonly number[];
  /** Place of the node. */
  of: Place;
}) {
  const { world } = scene.simulation;
  const { receipts } = readCustomer(world);
  const lostOrders = listLostOrders(world);
  const entries = orders.map((order) => ({
    text: `#${order}`,
    isCommitted: receipts.some((receipt) => receipt.order === order),
    isWrong: lostOrders.includes(order),
  }));
  const words = entries.map(({ text, isCommitted, isWrong }) =>
    `${text} ${isWrong ? "lost" : isCommitted ? "confirmed" : "not confirmed"}`
  );
  const side = y < DATABASE_HEIGHT / 2 ? -1 : 1;
  return (
    <>
      <Log
        scene={scene}
        name={title}
        entries={entries}
        at={{ x, y: y + side * 45 }}
        label={`${title}: ${words.join(", ") || "empty"}`}
      />
      <text x={x} y={y + 4 + side * 66} class="scene-aside text-[11px]" aria-hidden="true">
        {title}
      </text>
    </>
  );
}

/** Returns the look of a message. A copy has a label only if its receiver lacks the last order. */
function styleMessage({ payload, node }: PendingEvent, world: World): MessageLook {
  const message = payload as DatabaseMessage;
  switch (message.type) {
    case "order":
      return { name: `order #${message.order}`, tone: "ink" };
    case "receipt":
      return { name: "receipt", tone: "good" };
    case "copy": {
      const order = message.orders.at(-1);
      const isNew = order !== undefined && !readOrders(world, world.nodes[node]).includes(order);
      return { name: isNew ? `copy #${order}` : undefined, tone: "accent" };
    }
    case "stored": {
      const isAwaited = message.orders.some((order) => order === readCustomer(world).openOrder);
      return isAwaited ? { name: "stored", tone: "good" } : { tone: "muted" };
    }
    case "promoted":
      return { name: "new primary", tone: "warn" };
  }
}
