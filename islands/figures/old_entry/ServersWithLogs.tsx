import { readLogEntries, styleRaftMessage } from "@/lib/raft_lab/raft_cluster.ts";
import { Links } from "../kit/scene/Links.tsx";
import { Log, LOG_CELL_WIDTH } from "../kit/scene/Log.tsx";
import { Messages } from "../kit/scene/Messages.tsx";
import { RaftServer } from "../kit/scene/RaftServer.tsx";
import type { Scene } from "../kit/scene/use_scene.ts";
import { N1, N3 } from "./setup.ts";

/** Factor by which the logs are larger than in other figures. */
const LOG_SCALE = 1.4;

/**
 * The servers with their logs. Until the task is done, only the server that the task asks for can
 * be clicked.
 */
export function ServersWithLogs({ scene, logSize }: {
  scene: Scene;
  /** Number of cells in each log. */
  logSize: number;
}) {
  const { simulation: { world, goal, isDone }, places, act } = scene;
  const nodeToClick = goal.nodeToClick?.(world);
  const actionFor = (node: number) => {
    if (node !== nodeToClick) return isDone ? undefined : null;
    if (node !== N3) return undefined;
    const onPress = () => {
      act({ kind: "restart", node });
      // Let n3's election timer run out, so that it asks for votes at once.
      act({ kind: "fire", node });
    };
    return { verb: "Start", onPress };
  };
  return (
    <>
      <Links scene={scene} />
      {world.nodes.map((id, node) => {
        const { x, y } = places[node];
        return (
          <g key={id}>
            <RaftServer scene={scene} node={node} action={actionFor(node)} />
            <g
              transform={node === N1
                ? `translate(${
                  x + 44 + LOG_SCALE * LOG_CELL_WIDTH * logSize / 2
                } ${y}) scale(${LOG_SCALE})`
                : `translate(${x} ${y + 66}) scale(${LOG_SCALE})`}
            >
              <Log
                scene={scene}
                name={id}
                entries={readLogEntries(world, id)}
                at={{ x: 0, y: 0 }}
                size={logSize}
                hasIndices
              />
            </g>
          </g>
        );
      })}
      <Messages scene={scene} look={styleRaftMessage} />
    </>
  );
}
