import { readRaftState } from "../figures/kit/raft_state.ts";
import { Log } from "../figures/kit/scene/Log.tsx";
import { Pill } from "../figures/kit/scene/Pill.tsx";
import { readLogEntries } from "../figures/kit/scene/raft_cluster.ts";
import type { Scene } from "../figures/kit/scene/use_scene.ts";

const ROW_HEIGHT = 31;
/** Maximum number of entries to show of each log. A longer log shows its last ones. */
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
  return (
    <div class="lab-logs">
      <svg
        viewBox={`0 0 ${LOGS_WIDTH} ${world.nodes.length * ROW_HEIGHT}`}
        role="group"
        aria-label="Logs"
      >
        {world.nodes.map((id, node) => {
          const y = (node + 0.5) * ROW_HEIGHT;
          const isLeader = readRaftState(world, id)?.role === "leader";
          return (
            <g key={id}>
              <text class={`lab-name ${isLeader ? "tone-accent" : ""}`} x={16} y={y + 4}>{id}</text>
              <Log
                scene={scene}
                name={id}
                entries={readLogEntries(world, id)}
                at={{ x: 34 + ENTRIES_SHOWN_MAX * 15, y }}
                size={ENTRIES_SHOWN_MAX}
                hasTerms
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
        An entry is green once its server knows that it is committed, and dashed until
        then.{isRecorded &&
          " The lab can't show the log of a crashed server that runs this program."}
      </p>
    </div>
  );
}
