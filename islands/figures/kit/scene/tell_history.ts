import type { NodeId } from "@/engine/types.ts";
import { CAPTIONS_MAX, type SceneAction, type Simulation } from "@/lib/scene/simulation.ts";

/** Tells the end of a run in order: important messages, faults and captions. */
export function tellHistory(simulation: Simulation): string[] {
  const { setup, world: { nodes }, events, actions, captions, startMs, nowMs } = simulation;
  const messages = events.flatMap(({ cause: { atMs }, sent }) =>
    sent.map((message) => ({ atMs, text: setup.describeMessage?.(message, nodes) }))
  );
  const faults = [...setup.opening ?? [], ...actions]
    .map(({ atMs, action }) => ({ atMs, text: describeFault(action, nodes) }));
  // Of simultaneous entries, a caption comes last, unless it describes the start.
  return [captions[0], ...messages, ...faults, ...captions.slice(1)]
    .filter(({ atMs }) => startMs <= atMs && atMs <= nowMs)
    .sort((one, other) => one.atMs - other.atMs)
    .flatMap(({ text }) => text ?? [])
    .slice(-CAPTIONS_MAX);
}

export function describeFault(action: SceneAction, nodes: readonly NodeId[]): string | undefined {
  switch (action.kind) {
    case "crash":
      return `${nodes[action.node]} crashes.`;
    case "restart":
      return `${nodes[action.node]} restarts.`;
    case "cut":
      return `The link between ${nodes[action.from]} and ${nodes[action.to]} is cut.`;
    case "heal":
      return `The link between ${nodes[action.from]} and ${nodes[action.to]} is mended.`;
    case "slow": {
      const speed = action.isSlow ? "slow" : "fast again";
      return `The link between ${nodes[action.from]} and ${nodes[action.to]} is ${speed}.`;
    }
  }
}
