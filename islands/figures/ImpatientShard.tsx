import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";
import { Accounts, ACCOUNTS_HEIGHT, ACCOUNTS_PLACES } from "./two_phase_commit/Accounts.tsx";
import { describeTransfer } from "./two_phase_commit/describe_transfer.ts";
import { createTransferSetup, isTotalWrong } from "./two_phase_commit/transfers.ts";

export const about: FigureDescription = {
  title: "Two-phase commit with shards that give up",
  inWords:
    "Paris coordinates transfers between Ana's account in Berlin and Ben's in Madrid, which hold €100 together. A shard that votes yes locks its account. If the outcome doesn't come in time, it gives up and aborts. The reader cuts the link to Madrid just after its vote has passed. Paris has both votes and commits, so Berlin takes €10 from Ana. Madrid hears nothing and aborts, so Ben never gets the money.",
};

const SCENE_SETUP: SceneSetup = {
  ...createTransferSetup("give up"),
  startMs: 10,
  places: ACCOUNTS_PLACES,
  isAboutTiming: true,
  goals: [
    {
      text: "Cut a link so that the accounts no longer add up to €100.",
      isReached: ({ world }) => isTotalWrong(world),
    },
    { text: "One shard committed, and the other broke its promise." },
  ],
  describe: ({ world }) => describeTransfer(world),
};

/** Figure: a participant that aborts after it has voted yes breaks the transaction in two. */
export default function ImpatientShard() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-impatient-shard" about={about} scene={scene} height={ACCOUNTS_HEIGHT}>
      <Accounts scene={scene} />
    </SceneFrame>
  );
}
