import type { InitialNodeState } from "@/engine/counterexamples/replay_request.ts";
import type { NodeId, TraceEvent } from "@/engine/types.ts";

/** Returns whether an event tells a scripted peer what to send. */
export function isInstruction({ kind, payload }: TraceEvent): boolean {
  const body = Object(Object(payload).body);
  return kind === "command" && ["message", "vote", "lead"].some((key) => body[key] !== undefined);
}

/**
 * Finds the scripted peers in a trace that does not list its provided nodes. They send what a script
 * says instead of running the learner's program, so their state says nothing about the program.
 */
export function findScriptedPeers(
  events: readonly TraceEvent[],
  start: readonly InitialNodeState[],
): ReadonlySet<NodeId> {
  const instructedNodes = events
    .filter(isInstruction)
    .map(({ node }) => node!);
  return new Set([...instructedNodes, ...findSilentPeers(events, start)]);
}

/**
 * Fields that all scripted peers have. They identify the silent ones, which get no instructions in
 * the run.
 */
const SILENT_PEER_FIELDS = ["asked", "repeated"];

function findSilentPeers(
  events: readonly TraceEvent[],
  start: readonly InitialNodeState[],
): NodeId[] {
  if (start.length > 0) {
    return start.filter(({ fields }) => SILENT_PEER_FIELDS.every((name) => name in Object(fields)))
      .map(({ node }) => node);
  }
  // A shared run only contains the fields that change. If a node changes only these fields and does
  // nothing else, it is a silent peer: no program behaves like that.
  const activeEvents = events.filter(({ effects, changes }) =>
    effects.length > 0 ||
    changes.some(({ path }) => !SILENT_PEER_FIELDS.includes(path.split(".")[0]))
  );
  const activeNodes = new Set(activeEvents.map(({ node }) => node));
  const changedNodes = events.filter(({ changes }) => changes.length > 0).map(({ node }) => node!);
  return changedNodes.filter((node) => !activeNodes.has(node));
}
