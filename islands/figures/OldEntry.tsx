import type { World } from "@/engine/world/world.ts";
import { findLeader } from "@/lib/raft_lab/raft_cluster.ts";
import { UnsafeCommitNode } from "@/lib/raft_lab/unsafe_commit_node.ts";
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
  title: "A majority has it, and it is lost",
  inWords:
    "n1 leads term 4. Its log has the entry A of term 2, which it copies to n2. Now two of three logs have A, and n1 calls it committed. The reader crashes n1 and starts n3, whose log has the entry B of term 3. n2 must vote for n3, because n3's last entry is of a later term. n3 leads term 5, and replaces A with B in all logs.",
};

const SCENE_SETUP: SceneSetup = {
  ...createSetupAfterCrashes(UnsafeCommitNode, "n3"),
  goals: [
    {
      text: "n1 copies A to n2. When is A safe?",
      isReached: ({ world }) => areEntriesCommitted(world, N1),
    },
    {
      text: "Two of three logs have A, so n1 calls it committed. Crash n1.",
      isReached: ({ world }) => !world.isRunning(N1),
      nodeToClick: () => N1,
    },
    {
      text: "Now start n3. It has another entry in the same place.",
      isReached: ({ world }) => !hasEntryA(world, N2),
      nodeToClick: (world) => world.isRunning(N3) ? undefined : N3,
    },
    {
      text: "n3 has replaced A on n2. Start n1, which still has it.",
      isReached: ({ world }) => !hasEntryA(world, N1),
      nodeToClick: (world) => world.isRunning(N1) ? undefined : N1,
    },
    { text: "n1 called A committed, and it is lost. Two copies were not enough." },
  ],
  describe: ({ world }) => describeScene(world),
};

function describeScene(world: World): string {
  if (!hasEntryA(world, N1)) return "All three logs have B. Every vote followed the rules.";
  if (!hasEntryA(world, N2) && world.isRunning(N3)) {
    return "n3 has made n2's log like its own. Only n1's disk still has A.";
  }
  if (findLeader(world) === N3) return "n3 leads, with n2's vote.";
  if (world.isRunning(N3)) {
    return "n3's last entry is of term 3, and n2's is of term 2. So n2 must vote for n3.";
  }
  if (!world.isRunning(N1)) return "n2 still has A. But alone, it cannot win an election.";
  return areEntriesCommitted(world, N1)
    ? "n1 tells the client that A is saved."
    : "n1 leads term 4. It has found A, an entry of term 2, in its log.";
}

/**
 * Figure: why a Raft leader must not commit entries of earlier terms by counting their copies
 * (figure 8 of the Raft paper).
 */
export default function OldEntry() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-old-entry" about={about} scene={scene} height={302}>
      <ServersWithLogs scene={scene} logSize={1} />
    </SceneFrame>
  );
}
