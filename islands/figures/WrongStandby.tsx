import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Database } from "./failover/Database.tsx";
import { describeDatabase } from "./failover/describe_database.ts";
import {
  createDatabaseSetup,
  listLostOrders,
  listMissingOrders,
} from "./failover/shop_database.ts";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "A primary with two standbys",
  inWords:
    "Berlin, the primary, has two standbys, and confirms an order as soon as one of them has stored it. The reader cuts the link to Madrid and lets Ana order. She gets her receipt, because Paris has a copy. Then the reader crashes Berlin and promotes Madrid, the standby without the order. Madrid's list replaces Paris's, and the order is lost although it was on two disks. Promoting Paris would have kept it.",
};

const SERVERS = ["Berlin", "Madrid", "Paris"];

const SCENE_SETUP: SceneSetup = {
  ...createDatabaseSetup(SERVERS, "synchronous"),
  places: [{ x: 70, y: 84 }, { x: 290, y: 84 }, { x: 290, y: 224 }, { x: 70, y: 224 }],
  isAboutTiming: true,
  goals: [
    {
      text: "Cut off one standby, and let Ana order.",
      isReached: ({ world }) => SERVERS.some((id) => listMissingOrders(world, id).length > 0),
    },
    {
      text: "Two of three were enough. Can you still lose a confirmed order?",
      isReached: ({ world }) => listLostOrders(world).length > 0,
    },
    { text: "The order was on two disks, but you promoted the third server." },
  ],
  describe: ({ world }) => describeDatabase(world, "synchronous"),
};

/** Figure: with two standbys, a failover must choose the one that has every confirmed write. */
export default function WrongStandby() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-wrong-standby" about={about} scene={scene} height={304}>
      <Database scene={scene} />
    </SceneFrame>
  );
}
