import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";
import {
  createGrowingClusterSetup,
  describeCluster,
  listWorkingLeaders,
} from "./members/growing_cluster.ts";
import { CLUSTER_HEIGHT, GrowingCluster, MEMBER_PLACES } from "./members/GrowingCluster.tsx";

export const about: FigureDescription = {
  title: "From three servers to five",
  inWords:
    "The old list of members has n1, n2 and n3. The new list adds n4 and n5. The reader splits the network, with n1 and n2 on one side, and restarts n3 with the new list. n1 wins an election with two votes, a majority of the old list. n3 wins the same term with three votes, a majority of the new list. The two majorities share no server, so both leaders can commit entries.",
};

const SCENE_SETUP: SceneSetup = {
  ...createGrowingClusterSetup(5),
  places: MEMBER_PLACES,
  goals: [
    {
      text: "Get two leaders, each with a majority of its own list.",
      isReached: ({ world }) => listWorkingLeaders(world).length === 2,
    },
    { text: "Two of three and three of five don't have to share a server." },
  ],
  describe: ({ world }) => describeCluster(world),
};

/** Figure: adding two servers at once allows two majorities that do not overlap. */
export default function AddTwoServers() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-add-two-servers" about={about} scene={scene} height={CLUSTER_HEIGHT}>
      <GrowingCluster scene={scene} />
    </SceneFrame>
  );
}
