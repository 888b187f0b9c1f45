import type { World } from "@/engine/world/world.ts";
import { findLeader } from "@/lib/raft_lab/raft_cluster.ts";
import { RaftNode } from "@/lib/raft_lab/raft_node.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";
import { ServersWithLogs } from "./old_entry/ServersWithLogs.tsx";
import {
  areEntriesCommitted,
  createSetupAfterCrashes,
  hasEntryA,
  N1,
  N2,
  N3,
} from "./old_entry/setup.ts";

export const about: FigureDescription = {
  title: "An entry of its own term protects the old one",
  inWords:
    "Again, n1 leads term 4 and has the entry A of term 2. This time it also adds C, an entry of term 4, and copies both to n2. Now both are committed. The reader crashes n1 and starts n3, whose last entry is of term 3. n2 refuses to vote for n3, because its own last entry is of term 4. n2 is elected instead, and n3 takes over A and C.",
};

const BASE_SETUP = createSetupAfterCrashes(RaftNode, "n2");

const SCENE_SETUP: SceneSetup = {
  ...BASE_SETUP,
  opening: [
    ...BASE_SETUP.opening,
    { atMs: 52, action: { kind: "command", node: N1, body: "C" } },
  ],
  goals: [
    {
      text: "This time, n1 adds C, an entry of its own term.",
      isReached: ({ world }) => areEntriesCommitted(world, N1),
    },
    {
      text: "n1 has added C in its own term. Lose A again: crash n1.",
      isReached: ({ world }) => !world.isRunning(N1),
      nodeToClick: () => N1,
    },
    {
      text: "Start n3. Can it still win?",
      isReached: ({ world }) => hasEntryA(world, N3),
      nodeToClick: (world) => world.isRunning(N3) ? undefined : N3,
    },
    { text: "n3 lost the election, and A is safe. C protects it." },
  ],
  describe: ({ world }) => describeScene(world),
};

function describeScene(world: World): string {
  if (hasEntryA(world, N3)) return "n3 has taken over A and C. No server can forget them any more.";
  if (findLeader(world) === N2) return "n2 leads, with n3's vote.";
  if (world.isRunning(N3)) {
    return "n3's last entry is of term 3, and n2's is of term 4. So n2 refuses its vote.";
  }
  if (!world.isRunning(N1)) return "n2 has A and C.";
  return areEntriesCommitted(world, N1)
    ? "Two of three logs have C, so C is committed, and A with it."
    : "n1 leads term 4, and copies A and C to n2.";
}

/** Figure: how an entry of the leader's own term keeps older entries from being lost. */
export default function OwnEntry() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-own-entry" about={about} scene={scene} height={302}>
      <ServersWithLogs scene={scene} logSize={2} />
    </SceneFrame>
  );
}
