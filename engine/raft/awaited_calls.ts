/** The calls that Raft's checks of progress wait for. Each check adds the nodes and the step. */
import type { AwaitedCall, NodeId } from "../types.ts";

type Call = Omit<AwaitedCall, "nodes" | "sinceStep">;

export const RAFT_CALLS = {
  election: { what: "start a new election", name: "send", messageType: "RequestVote" },
  heartbeat: { what: "send AppendEntries", name: "send", messageType: "AppendEntries" },
  confirmation: { what: "confirm the client's command", name: "reply", flags: { ok: true } },
  apply: (index: number): Call => ({ what: `apply entry ${index}`, name: "apply", target: index }),
  send: (to: NodeId, messageType: string, words = `an ${messageType}`): Call => (
    { what: `send ${to} ${words}`, name: "send", target: to, messageType }
  ),
} as const;
