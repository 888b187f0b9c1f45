import { readLogEntries } from "@/lib/raft_lab/raft_cluster.ts";
import { readRaftState } from "@/lib/raft_lab/raft_state.ts";
import { Log } from "../figures/kit/scene/Log.tsx";
import { Pill } from "../figures/kit/scene/Pill.tsx";
import type { Scene } from "../figures/kit/scene/use_scene.ts";

const ROW_HEIGHT = 31;
const INDEX_ROW_HEIGHT = 8;
/** Number of indices to show. They are the last ones of the longest log. */
const ENTRIES_SHOWN_MAX = 8;
const LOGS_WIDTH = 340;

/**
 * The logs of all servers, one below the other. Unless the program ignores writes, leaders have a
 * button to write to them.
 */
export function ServerLogs({ scene, ignoresWrites }: { scene: Scene; ignoresWrites?: boolean }) {
  const { world, setup } = scene.simulation;
  // A recording of a program leaves out its disks.
  const isRecorded = setup.knownUntilMs !== undefined;
  const logs = world.nodes.map((id) => readLogEntries(world, id));
  const skipped = Math.max(0, ...logs.map(({ length }) => length - ENTRIES_SHOWN_MAX));
  return (
    <div class="lab-logs">
      <svg
        viewBox={`0 0 ${LOGS_WIDTH} ${INDEX_ROW_HEIGHT + logs.length * ROW_HEIGHT}`}
        role="group"
        aria-label="Logs"
      >
        {world.nodes.map((id, node) => {
          const y = INDEX_ROW_HEIGHT + (node + 0.5) * ROW_HEIGHT;
          const isLeader = readRaftState(world, id)?.role === "leader";
          return (
            <g key={id}>
              <text class={`lab-name ${isLeader ? "tone-accent" : ""}`} x={16} y={y + 4}>{id}</text>
              <Log
                scene={scene}
                name={id}
                entries={logs[node]}
                at={{ x: 34 + ENTRIES_SHOWN_MAX * 15, y }}
                size={ENTRIES_SHOWN_MAX}
                skipped={skipped}
                hasIndices={node === 0}
              />
              {isLeader && !ignoresWrites && (
                <Pill
                  at={{ x: LOGS_WIDTH - 31, y }}
                  text="Write"
                  label={`Write to ${id}`}
                  width={54}
                  tone="accent"
                  isFilled
                  onPress={() => scene.act({ kind: "command", node })}
                />
              )}
            </g>
          );
        })}
      </svg>
      <p>
        Color and number show the term. Solid: the server knows it's committed.{isRecorded &&
          " The lab can't show the log of a crashed server that runs this program."}
      </p>
    </div>
  );
}
