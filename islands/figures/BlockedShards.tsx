import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";
import { Accounts, ACCOUNTS_HEIGHT, ACCOUNTS_PLACES } from "./two_phase_commit/Accounts.tsx";
import { describeTransfer } from "./two_phase_commit/describe_transfer.ts";
import { createTransferSetup, listParticipants } from "./two_phase_commit/transfers.ts";

export const about: FigureDescription = {
  title: "Two-phase commit with shards that ask each other",
  inWords:
    "Paris coordinates transfers between Berlin and Madrid. A shard that has voted yes never gives up. If the outcome doesn't come in time, it asks the other shard. That helps if the other one knows the outcome, or hasn't voted. The reader crashes Paris after it has asked for votes, and before it has decided. Both shards vote yes and ask each other, and neither knows. Both accounts stay locked until the reader starts Paris again.",
};

const SCENE_SETUP: SceneSetup = {
  ...createTransferSetup("ask"),
  startMs: 10,
  places: ACCOUNTS_PLACES,
  isAboutTiming: true,
  goals: [
    {
      text: "Keep both accounts locked, even after the shards have talked.",
      isReached: ({ world }) => listParticipants(world).every(({ isBlocked }) => isBlocked),
    },
    {
      text: "Two healthy shards, and both are stuck. Get them unlocked.",
      isReached: ({ world }) => listParticipants(world).every(({ isBlocked }) => !isBlocked),
      nodeToClick: (world) => world.isRunning(0) ? undefined : 0,
    },
    { text: "No money was lost, but only the coordinator could end the wait." },
  ],
  describe: ({ world }) => describeTransfer(world),
};

/** Figure: two-phase commit blocks, even if the participants ask each other. */
export default function BlockedShards() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-blocked-shards" about={about} scene={scene} height={ACCOUNTS_HEIGHT}>
      <Accounts scene={scene} canAsk />
    </SceneFrame>
  );
}
