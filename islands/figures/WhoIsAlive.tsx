import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Log } from "./kit/scene/Log.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";
import { findMember, type MemberMessage, MEMBERS } from "./who_is_alive/member_node.ts";
import { MEMBERSHIP_SCENE } from "./who_is_alive/membership_scene.ts";

export const about: FigureDescription = {
  title: "Four nodes find out who is alive",
  inWords:
    "Four nodes each keep a list of all members, and ping one other node in every period. The reader cuts a link, and nobody is suspected, because the other nodes pass the ping along. Then the reader crashes a node, and the suspicion spreads from list to list. Started again, the node hears of it and raises its incarnation number, which clears the suspicion everywhere. Finally the reader cuts off one node completely. It lists the other three as dead, and they list it as dead, although all four are running.",
};

const HEIGHT = 338;

/** Figure: SWIM's indirect pings, suspicion and refutation, and its lists during a partition. */
export default function WhoIsAlive() {
  const scene = useScene(MEMBERSHIP_SCENE);
  return (
    <SceneFrame id="figure-who-is-alive" about={about} scene={scene} height={HEIGHT}>
      <Links scene={scene} canCut />
      {MEMBERS.map((id, node) => <Member key={id} scene={scene} node={node} />)}
      <Messages scene={scene} look={styleMessage} />
    </SceneFrame>
  );
}

/** A member, with its list on its outer side. */
function Member({ scene, node }: { scene: Scene; node: number }) {
  const id = MEMBERS[node];
  const list = Object.entries(findMember(scene.simulation.world, id)?.list ?? {});
  const { x, y } = scene.places[node];
  const side = y < HEIGHT / 2 ? -1 : 1;
  const words = list.map(([member, { status, incarnation }]) =>
    `${member} ${status} in incarnation ${incarnation}`
  );
  return (
    <>
      <NodeDisk scene={scene} node={node} state="running" note="running" />
      <Log
        scene={scene}
        name={id}
        entries={list.map(([member, { status, incarnation }]) =>
          status === "dead"
            ? { text: `${member}×`, isCommitted: false, isWrong: true }
            : { text: member, subscript: incarnation, isCommitted: status === "alive" }
        )}
        at={{ x, y: y + side * 45 }}
        label={`${id}'s list: ${words.join(", ") || "empty"}`}
      />
      <text x={x} y={y + 4 + side * 66} class="scene-aside text-[11px]" aria-hidden="true">
        {id}'s list
      </text>
    </>
  );
}

function styleMessage({ payload, from, node }: PendingEvent, world: World): MessageLook {
  const { type, origin, target } = payload as MemberMessage;
  const ends = [world.nodes[from], world.nodes[node]];
  if (ends.includes(origin) && ends.includes(target)) {
    return { name: type, tone: type === "ack" ? "good" : "ink" };
  }
  const names = {
    "ping-req": `ping ${target} for me`,
    "ping": `ping for ${origin}`,
    "ack": `${target}'s ack`,
  };
  return { name: names[type], tone: "accent" };
}
