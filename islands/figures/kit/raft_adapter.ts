import type { RaftAdapter, RaftMessage } from "@/engine/raft/raft_message.ts";
import type { Data } from "@/engine/types.ts";

// deno-lint-ignore no-explicit-any -- a message of the trusted Raft node
type Message = any;

/** Lets the engine's Raft monitors read the messages of `raft_node.ts`. */
export const FIGURE_RAFT_ADAPTER: RaftAdapter = { read: readRaftMessage };

function readRaftMessage(data: Data): RaftMessage | undefined {
  const message = data as Message;
  const { term } = message;
  switch (message.type) {
    case "RequestVote":
      return { kind: "vote request", term, lastIndex: message.lastLogIndex };
    case "Vote":
      return { kind: "vote", term, granted: message.granted };
    case "AppendEntries":
      return {
        kind: "append",
        term,
        previousIndex: message.prevLogIndex,
        previousTerm: message.prevLogTerm,
        entries: message.entries,
      };
    case "Appended":
      return { kind: "append reply", term, success: message.success };
  }
}
