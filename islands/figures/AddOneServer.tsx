import type { World } from "@/engine/world/world.ts";
import { readRaftState } from "@/lib/raft_lab/raft_state.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";
import {
  createGrowingClusterSetup,
  describeCluster,
  hasNewList,
  isSplit,
} from "./members/growing_cluster.ts";
import { CLUSTER_HEIGHT, GrowingCluster, MEMBER_PLACES } from "./members/GrowingCluster.tsx";

export const about: FigureDescription = {
  title: "From three servers to four",
  inWords:
    "The old list of members has n1, n2 and n3. The new list adds only n4. The reader splits the network, with n1 and n2 on one side, and restarts n3 with the new list. n1 wins an election with two votes of three. n3 needs three votes of four, and gets only its own and n4's. A third vote would have to come from n1 or n2, so every majority of the new list shares a server with every majority of the old one.",
};

const SCENE_SETUP: SceneSetup = {
  ...createGrowingClusterSetup(4),
  places: MEMBER_PLACES.slice(0, 4),
  goals: [
    {
      text: "Try it again: split the network, and give n3 the new list.",
      isReached: ({ world }) => haveTriedToElect(world),
    },
    { text: "Two of three and three of four always share a server." },
  ],
  describe: ({ world }) => describeCluster(world),
};

/** True if n3 and n4 are on their own with the new list, and have held an election. */
function haveTriedToElect(world: World): boolean {
  return isSplit(world) && hasNewList(world, "n3") && readRaftState(world, "n4")!.votedFor !== null;
}

/** Figure: if one server is added, all majorities of the two lists overlap. */
export default function AddOneServer() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-add-one-server" about={about} scene={scene} height={CLUSTER_HEIGHT}>
      <GrowingCluster scene={scene} />
    </SceneFrame>
  );
}
