import { Button } from "@/components/Button.tsx";
import {
  findLeader,
  hasMajority,
  listCrashedNodes,
  styleRaftMessage,
} from "@/lib/raft_lab/raft_cluster.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "../figures/kit/scene/Links.tsx";
import { Messages } from "../figures/kit/scene/Messages.tsx";
import { RaftServer } from "../figures/kit/scene/RaftServer.tsx";
import { SceneFrame } from "../figures/kit/scene/SceneFrame.tsx";
import type { Scene } from "../figures/kit/scene/use_scene.ts";

const ABOUT: FigureDescription = {
  title: "Raft on five servers",
  inWords:
    "Five servers start at once, and elect a leader. When you crash it, its heartbeats stop. Another server's timer runs out, and it asks for votes in a new term. When you restart the old leader, it hears of that term and follows. With three servers down, nobody can win.",
};

/** Draws the five servers, with one button that does what the task asks for. */
export function ClusterFigure({ scene, notice }: { scene: Scene; notice?: string }) {
  return (
    <SceneFrame
      id="figure-own-raft"
      about={ABOUT}
      scene={scene}
      height={254}
      notice={notice}
      progress={<TaskButton scene={scene} />}
    >
      <Links scene={scene} />
      {scene.places.map((_, node) => <RaftServer key={node} scene={scene} node={node} />)}
      <Messages scene={scene} look={styleRaftMessage} />
    </SceneFrame>
  );
}

/** Stays one enabled element while it has nothing to do, so that it keeps the focus. */
function TaskButton({ scene: { simulation: { world, goal }, act, isHydrated } }: { scene: Scene }) {
  const crashed = hasMajority(world) ? goal.nodeToClick?.(world) : listCrashedNodes(world)[0];
  const node = crashed ?? findLeader(world);
  const kind = crashed === undefined ? "crash" : "restart";
  return (
    <div class="px-4 pt-1 text-center">
      <Button
        type="button"
        kind={kind === "crash" ? "danger" : "secondary"}
        disabled={!isHydrated}
        aria-disabled={node === undefined}
        onClick={() => node !== undefined && act({ kind, node })}
        class={`w-48 select-none ${node === undefined ? "opacity-50" : ""}`}
      >
        {crashed === undefined ? "Crash the leader" : `Restart ${world.nodes[crashed]}`}
      </Button>
    </div>
  );
}
