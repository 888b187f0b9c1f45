// hidden: truthlab-hidden-7f3a
import type { Survivors } from "@/engine/mod.ts";

export default [
  {
    why: "The node starts as if it had already heard of term 1, in which it has not voted.",
    mutants: ["RaftNode: 1 for 0 in term = 0"],
  },
  {
    why: "One of the two statements only changes a timer or the role, and a crash erases both. " +
      "The node still saves before it sends.",
    mutants: [
      "RaftNode.onMessage: swap persist() with the next statement",
      "RaftNode.startElection: swap persist() with the next statement",
      "RaftNode.onRequestVote: swap persist() with the next statement",
      "RaftNode.sendAppends: swap context.setTimer('heartbeat', HEARTBEAT_MS) with the next statement",
      "RaftNode.becomeFollower: swap context.clearTimer('heartbeat') with the next statement",
    ],
  },
  {
    why: "The leader sends an entry before it saves it, but saves it before it handles a reply. " +
      "If it crashes in between, nobody has counted its copy, and it never leads that term again.",
    mutants: ["RaftNode.onCommand: swap persist() with the next statement"],
  },
  {
    why: "A follower saves its log even if nothing has changed.",
    mutants: ["RaftNode.append: true for false in hasChanged = false"],
  },
  {
    why: "A cluster has at least two nodes, so nothing is elected or committed without a reply.",
    mutants: [
      "RaftNode.startElection: swap for (const peer of context.peers) { context.s... with the next statement",
      "RaftNode.startElection: delete countVotes()",
      "RaftNode.sendAppends: swap for (const peer of context.peers) sendAppend(... with the next statement",
      "RaftNode.sendAppends: delete advanceCommit()",
    ],
  },
  {
    why: "The paper restarts the timer after a vote, but the README does not require it. The " +
      "winner's first heartbeat restarts it, and random timeouts still end a collision.",
    mutants: ["RaftNode.onRequestVote: delete resetElectionTimer()"],
  },
  {
    why: "The leader sends or commits the entry with its next heartbeat, at most 50 ms later.",
    mutants: [
      "RaftNode.onCommand: delete sendAppends()",
      "RaftNode.onAppended: swap match(from, matchIndex) with the next statement",
      "RaftNode.onAppended: delete advanceCommit()",
    ],
  },
  {
    why:
      "`nextIndex` is only a guess. If it is too low, the leader resends entries or a snapshot " +
      "that the follower does not need. If it is too high, the next refusal lowers it.",
    mutants: [
      "RaftNode.onAppended: 2 for 1 in nextIndex[from] - 1",
      "RaftNode.onAppended: 0 for 1 in matchIndex + 1",
      "RaftNode.onAppended: 2 for 1 in matchIndex + 1",
      "RaftNode.onAppendEntries: delete matchIndex = lastIndex()",
    ],
  },
  {
    why: "The leader skips the entries that a follower lacks at once, and goes back over " +
      "conflicting ones with one heartbeat each. For 110 open commands, that takes 5.5 seconds.",
    mutants: ["RaftNode.onAppended: delete sendAppend(from)"],
  },
  {
    why: "The timer fires once more, and `onTimer` ignores it unless the node leads.",
    mutants: ["RaftNode.becomeFollower: delete context.clearTimer('heartbeat')"],
  },
  {
    why: "The node takes a snapshot one entry earlier.",
    mutants: [
      "top level: 2 for 3 in APPLIED_MAX = 3",
      "RaftNode.commit: >= in lastApplied - snapshot.index > APPLIED_MAX",
    ],
  },
  {
    why: "The snapshot's last entry is committed, so the current leader has it with the same term.",
    mutants: [
      "RaftNode.onAppendEntries: <= in prevLogIndex < snapshot.index",
      "RaftNode.append: < in index <= snapshot.index",
    ],
  },
  {
    why: "The node restores the state that it already has, and keeps the entries after it.",
    mutants: ["RaftNode.onInstallSnapshot: >= in index > commitIndex"],
  },
  {
    why: "A crash empties the state machine, and the node still saves before it answers.",
    mutants: ["RaftNode.onInstallSnapshot: swap persist() with the next statement"],
  },
  {
    why: "An answer from an old term names committed entries, which the follower still has. A " +
      "node that does not lead resets `matchIndex` and `nextIndex` before it uses them.",
    mutants: [
      "RaftNode.onInstalled: delete return after role !== 'leader' || message.term !== term",
    ],
  },
  {
    why:
      "A refusal now claims entry 1. The leader has sent a snapshot, so that entry is committed " +
      "already. If the follower lacks it, the leader still goes back and sends the snapshot.",
    mutants: ["RaftNode.onInstallSnapshot: 1 for 0 in matchIndex = 0"],
  },
] satisfies Survivors;
