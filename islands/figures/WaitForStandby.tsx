import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Database, DATABASE_HEIGHT, PLACES_WITH_ONE_STANDBY } from "./failover/Database.tsx";
import { describeDatabase } from "./failover/describe_database.ts";
import { createDatabaseSetup, findPrimary, readCustomer } from "./failover/shop_database.ts";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "A primary that waits for its standby",
  inWords:
    "Berlin, the primary, now confirms an order only after Madrid has stored a copy. The reader cuts the link and lets Ana order. She gets no receipt, so no confirmed order is lost when the reader crashes Berlin and promotes Madrid. But Madrid can't confirm anything either, because it has no standby. Ana has to wait until the reader starts Berlin and mends the link. The shop can sell only while both servers and their link work.",
};

const SCENE_SETUP: SceneSetup = {
  ...createDatabaseSetup(["Berlin", "Madrid"], "synchronous"),
  places: PLACES_WITH_ONE_STANDBY,
  goals: [
    {
      text: "Try it again: cut the link, order, crash Berlin and promote Madrid.",
      isReached: ({ world }) => findPrimary(world) === "Madrid",
    },
    {
      text: "No confirmed order was lost. Now get Madrid to confirm one.",
      isReached: ({ world }) =>
        readCustomer(world).receipts.some(({ server }) => server === "Madrid"),
    },
    { text: "Every receipt takes both servers. If either one fails, sales stop." },
  ],
  describe: ({ world }) => describeDatabase(world, "synchronous"),
};

/** Figure: synchronous replication keeps confirmed writes, but needs both servers. */
export default function WaitForStandby() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-wait-for-standby" about={about} scene={scene} height={DATABASE_HEIGHT}>
      <Database scene={scene} />
    </SceneFrame>
  );
}
