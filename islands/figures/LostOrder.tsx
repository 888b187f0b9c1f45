import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Database, DATABASE_HEIGHT, PLACES_WITH_ONE_STANDBY } from "./failover/Database.tsx";
import { describeDatabase } from "./failover/describe_database.ts";
import { createDatabaseSetup, listLostOrders } from "./failover/shop_database.ts";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "A primary that confirms right away",
  inWords:
    "Berlin is the primary, and Madrid is its standby. Berlin stores each of Ana's orders, sends her a receipt right away, and sends Madrid a copy. The reader cuts the link between the servers, and lets Ana order. She gets her receipt, but the copy never arrives. Then the reader crashes Berlin and promotes Madrid. Ana now has a receipt for an order that the new primary has never heard of.",
};

const SCENE_SETUP: SceneSetup = {
  ...createDatabaseSetup(["Berlin", "Madrid"], "asynchronous"),
  places: PLACES_WITH_ONE_STANDBY,
  isAboutTiming: true,
  goals: [
    {
      text: "Make the shop lose an order that it has confirmed.",
      isReached: ({ world }) => listLostOrders(world).length > 0,
    },
    { text: "The failover lost a confirmed order, and nobody saw an error." },
  ],
  describe: ({ world }) => describeDatabase(world, "asynchronous"),
};

/** Figure: with asynchronous replication, a failover loses a confirmed write. */
export default function LostOrder() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-lost-order" about={about} scene={scene} height={DATABASE_HEIGHT}>
      <Database scene={scene} />
    </SceneFrame>
  );
}
