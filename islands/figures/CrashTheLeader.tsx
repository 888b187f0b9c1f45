import { Button } from "@/components/Button.tsx";
import {
  createFiveServersSetup,
  findLeader,
  hasMajority,
  listCrashedNodes,
  styleRaftMessage,
} from "@/lib/raft_lab/raft_cluster.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { RaftServer } from "./kit/scene/RaftServer.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "Five servers and their leader",
  inWords:
    "Five servers run Raft, and one of them is the leader. When the reader crashes it, its heartbeats stop, and the others elect a new one. That works a second time. After the third crash, the two servers that are left keep asking for votes, and neither can win: two of five is not a majority.",
};

const SCENE_SETUP: SceneSetup = {
  ...createFiveServersSetup(),
  startMs: 400,
  goals: [
    {
      text: "How many crashes can five servers survive?",
      isReached: ({ world }) => !hasMajority(world),
    },
    { text: "Two. Why not three? That's where the course begins." },
  ],
};

/** Figure: the live cluster on the home page. */
export default function CrashTheLeader() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame
      id="figure-crash-the-leader"
      about={about}
      scene={scene}
      height={254}
      progress={<CrashButton scene={scene} />}
    >
      <Links scene={scene} />
      {SCENE_SETUP.nodes.map((id, node) => <RaftServer key={id} scene={scene} node={node} />)}
      <Messages scene={scene} look={styleRaftMessage} />
    </SceneFrame>
  );
}

/** Stays one enabled element during an election, so that it keeps the focus. */
function CrashButton({ scene: { simulation: { world }, act, isHydrated } }: { scene: Scene }) {
  const leader = findLeader(world);
  const isElecting = hasMajority(world) && leader === undefined;
  const press = () => {
    if (!hasMajority(world)) {
      for (const node of listCrashedNodes(world)) act({ kind: "restart", node });
    } else if (leader !== undefined) act({ kind: "crash", node: leader });
  };
  return (
    <div class="px-4 pt-1 text-center">
      <Button
        type="button"
        kind="danger"
        disabled={!isHydrated}
        aria-disabled={isElecting}
        onClick={press}
        class={`w-48 ${isElecting ? "opacity-50" : ""}`}
      >
        {hasMajority(world) ? "Crash the leader" : "Restart the servers"}
      </Button>
    </div>
  );
}
