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
      "RaftNode.followTerm: swap save() with the next statement",
      "RaftNode.stand: swap save() with the next statement",
      "RaftNode.stand: swap waitForLeader() with the next statement",
      "RaftNode.onRequestVote: swap save() with the next statement",
      "RaftNode.countVotes: swap context.clearTimer('election') with the next statement",
      "RaftNode.sendHeartbeats: swap context.setTimer('heartbeat', HEARTBEAT_MS) with the next statement",
      "RaftNode.onAppendEntries: swap if (success) { becomeFollower(); waitForLeade... with the next statement",
      "RaftNode.onAppendEntries: swap becomeFollower() with the next statement",
    ],
  },
  {
    why: "Counting does something here only if the node has no peers, and then the loop is empty.",
    mutants: [
      "RaftNode.stand: swap for (const peer of context.peers) { context.s... with the next statement",
    ],
  },
  {
    why: "A candidate that stays one cannot win: either its term has a leader already, or it has " +
      "asked for no votes in that term. An old leader still stops its heartbeats.",
    mutants: [
      "RaftNode.becomeFollower: delete role = 'follower'",
      "RaftNode.onAppendEntries: delete becomeFollower()",
    ],
  },
  {
    why: "The paper restarts the timer after a vote, but the README does not require it. The " +
      "winner's first heartbeat restarts it, and random timeouts still end a collision.",
    mutants: ["RaftNode.onRequestVote: delete waitForLeader()"],
  },
  {
    why: "No node applies entries in this exercise, so nobody reads `leaderCommit`.",
    mutants: ["RaftNode.sendHeartbeats: 1 for 0 in leaderCommit: 0"],
  },
] satisfies Survivors;
