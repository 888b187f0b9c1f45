import type { PendingEvent } from "@/engine/world/world.ts";
import { readLogEntries, styleRaftMessage } from "@/lib/raft_lab/raft_cluster.ts";
import { readRaftState } from "@/lib/raft_lab/raft_state.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import type { Place } from "@/lib/scene/places.ts";
import { Customer } from "../kit/lamp_sale/Customer.tsx";
import { CUSTOMERS, listReceiptHolders } from "../kit/lamp_sale/customer_node.ts";
import { Lamp } from "../kit/lamp_sale/Lamp.tsx";
import { Links } from "../kit/scene/Links.tsx";
import { Log } from "../kit/scene/Log.tsx";
import { Messages } from "../kit/scene/Messages.tsx";
import { RaftServer } from "../kit/scene/RaftServer.tsx";
import type { Scene } from "../kit/scene/use_scene.ts";
import type { ShopMessage } from "./shop.ts";

/** Shops with their lists of sales, their customers, and the lamp. */
export function Shops({ scene, lampAt }: { scene: Scene; lampAt: Place }) {
  const { simulation: { world }, places } = scene;
  const shops = world.nodes.filter((id) => !CUSTOMERS.includes(id));
  const shopPairs = shops.flatMap((_, one) =>
    shops.slice(one + 1).map((_, index) => [one, one + 1 + index] as const)
  );
  return (
    <>
      <Links scene={scene} pairs={CUSTOMERS.map((_, index) => [index, shops.length + index])} />
      <Links scene={scene} pairs={shopPairs} canCut />
      {shops.map((id, node) => {
        const { x, y } = places[node];
        return (
          <g key={id}>
            <RaftServer
              scene={scene}
              node={node}
              size={shops.length}
              note={readRaftState(world, id)?.role === "leader" ? "leads" : ""}
              action={null}
            />
            <Log
              scene={scene}
              name={id}
              entries={readLogEntries(world, id).slice(0, 1).map((entry) => ({
                ...entry,
                term: undefined,
              }))}
              at={{ x: x + (x < 180 ? -52 : 52), y }}
              size={1}
            />
          </g>
        );
      })}
      {CUSTOMERS.map((name, index) => (
        <Customer key={name} scene={scene} node={shops.length + index} />
      ))}
      <Lamp at={lampAt} owners={listReceiptHolders(world)} />
      <Messages scene={scene} look={styleMessage} />
    </>
  );
}

function styleMessage(pending: PendingEvent): MessageLook {
  const message = pending.payload as ShopMessage;
  switch (message.type) {
    case "buy":
      return { name: "buy", tone: "ink" };
    case "sold":
      return { name: "sold", tone: "good" };
    case "sold out":
      return { name: "sold out", tone: "bad" };
    case "AppendEntries":
      // Heartbeats have no label, so that sales stand out.
      return message.entries.length === 0 ? { tone: "accent" } : styleRaftMessage(pending);
    default:
      return styleRaftMessage(pending);
  }
}
