import { styleRaftMessage } from "@/lib/raft_lab/raft_cluster.ts";
import { readRaftState } from "@/lib/raft_lab/raft_state.ts";
import { Links } from "../kit/scene/Links.tsx";
import { Messages } from "../kit/scene/Messages.tsx";
import { Pill } from "../kit/scene/Pill.tsx";
import { RaftServer } from "../kit/scene/RaftServer.tsx";
import type { Scene } from "../kit/scene/use_scene.ts";
import {
  hasNewList,
  isSplit,
  OLD_MEMBERS,
  planSplitOrMend,
  planSwitchOfList,
  readMembers,
} from "./growing_cluster.ts";

/** Places of n1 to n5. */
export const MEMBER_PLACES = [
  { x: 45, y: 62 },
  { x: 45, y: 222 },
  { x: 225, y: 142 },
  { x: 315, y: 62 },
  { x: 315, y: 222 },
];
export const CLUSTER_HEIGHT = 290;
/** Position of the line along which the network can be split. */
const SPLIT_X = 156;

/** A Raft cluster in which each server has the old or the new list of members. */
export function GrowingCluster({ scene }: { scene: Scene }) {
  const { world } = scene.simulation;
  const { nodes } = world;
  const workingLinks = nodes.flatMap((_, to) =>
    nodes.slice(0, to).map((_, from) => [from, to] as const)
  ).filter(([from, to]) => !world.isCut(from, to));
  return (
    <>
      <Links scene={scene} pairs={workingLinks} />
      <Split scene={scene} />
      {nodes.map((id, node) => <Member key={id} scene={scene} node={node} />)}
      <text x={180} y={CLUSTER_HEIGHT - 10} class="scene-aside text-[11px]">
        Old list: {OLD_MEMBERS.join(", ")}. New list: {nodes.join(", ")}.
      </text>
      <Messages scene={scene} look={styleRaftMessage} />
    </>
  );
}

/** The line along which the network can be split, with its button. */
function Split({ scene: { simulation: { world }, act } }: { scene: Scene }) {
  const isCut = isSplit(world);
  return (
    <>
      <path
        d={`M${SPLIT_X} 36V255`}
        class={isCut ? "stroke-bad" : "stroke-muted"}
        stroke-width={isCut ? 3 : 1}
        stroke-dasharray={isCut ? undefined : "3 5"}
      />
      <Pill
        at={{ x: SPLIT_X, y: 24 }}
        text={isCut ? "Mend" : "Split"}
        label={isCut ? "Mend the network" : "Split the network: cut off n1 and n2"}
        tone={isCut ? "bad" : "ink"}
        onPress={() => planSplitOrMend(world).forEach(act)}
      />
    </>
  );
}

/** A server. A click restarts an old one with the other list. */
function Member({ scene, node }: { scene: Scene; node: number }) {
  const { simulation: { world }, act } = scene;
  const id = world.nodes[node];
  const [list, otherList] = hasNewList(world, id) ? ["new", "old"] : ["old", "new"];
  return (
    <RaftServer
      scene={scene}
      node={node}
      size={readMembers(world, id).length}
      note={`${list} list`}
      secondNote={`term ${readRaftState(world, id)!.term}`}
      action={OLD_MEMBERS.includes(id)
        ? {
          verb: "Switch",
          label: `Restart it with the ${otherList} list`,
          onPress: () => planSwitchOfList(world, node).forEach(act),
        }
        : null}
    />
  );
}
