import type { Tool } from "@/lib/raft_lab/presets.ts";
import { RaftServer } from "../figures/kit/scene/RaftServer.tsx";
import type { Scene } from "../figures/kit/scene/use_scene.ts";
import { isIsolated, listIsolationActions } from "./isolate_server.ts";

/** Possible speeds of a clock. Each click selects the next one. */
const CLOCK_RATES = [1, 2, 0.5];

const formatClockRate = (rate: number) => `clock ${rate === 0.5 ? "½" : rate}×`;

/**
 * A server. A click on it has the effect that the reader has chosen, such as a crash. If the server
 * is down, a click starts it, unless the reader inspects it.
 */
export function LabServer({ scene, node, tool, showsVote, onInspect }: {
  scene: Scene;
  node: number;
  tool: Tool;
  showsVote: boolean;
  onInspect: (node: number) => void;
}) {
  const { simulation: { world }, act } = scene;
  const { isPaused, clockRate } = world.states[node];
  const nextRate = CLOCK_RATES[(CLOCK_RATES.indexOf(clockRate) + 1) % CLOCK_RATES.length];
  const actions = {
    crash: undefined,
    isolate: {
      verb: isIsolated(world, node) ? "Connect" : "Isolate",
      onPress: () => listIsolationActions(world, node).forEach((action) => act(action)),
    },
    inspect: { verb: "Inspect", onPress: () => onInspect(node) },
    pause: {
      verb: isPaused ? "Resume" : "Freeze",
      onPress: () => act({ kind: isPaused ? "resume" : "pause", node }),
    },
    fire: {
      verb: "Time out",
      label: "Let its timer run out",
      onPress: () => act({ kind: "fire", node }),
    },
    rate: {
      // Show the current speed, not the one that a click selects: readers take the text on a server
      // for its state.
      verb: formatClockRate(clockRate),
      label: `Its clock runs at ${clockRate}×. Set it to ${nextRate}×`,
      onPress: () => act({ kind: "rate", node, rate: nextRate }),
    },
  };
  const secondNote = isPaused ? "frozen" : clockRate === 1 ? undefined : formatClockRate(clockRate);
  return (
    <g class={isPaused ? "scene-asleep" : ""}>
      <RaftServer
        scene={scene}
        node={node}
        secondNote={secondNote}
        showsVote={showsVote}
        action={world.isRunning(node) || tool === "inspect" ? actions[tool] : undefined}
      />
    </g>
  );
}
