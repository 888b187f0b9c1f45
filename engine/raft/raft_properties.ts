import type { Check, Plan } from "../suite.ts";
import type { Monitor } from "../types.ts";
import { acknowledgedCommandsPersist } from "./acknowledged_commands_persist.ts";
import { answerAfterApply } from "./answer_after_apply.ts";
import { applyLog } from "./apply_log.ts";
import { commitByMajority } from "./commit_by_majority.ts";
import { electionSafety } from "./election_safety.ts";
import { leaderAppendOnly } from "./leader_append_only.ts";
import { leaderAuthority } from "./leader_authority.ts";
import { leaderCompleteness } from "./leader_completeness.ts";
import { logContinuity } from "./log_continuity.ts";
import { logMatching } from "./log_matching.ts";
import { oneVotePerTerm } from "./one_vote_per_term.ts";
import { RAFT_ADAPTER } from "./raft_adapter.ts";
import { raftMessageShape } from "./raft_message_shape.ts";
import { stateMachineSafety } from "./state_machine_safety.ts";
import { applyOnlySubmittedCommands } from "./submitted_commands.ts";
import { termMonotone } from "./term_monotone.ts";

/** A property of Raft, with the same name and promise in every exercise. */
export interface RaftProperty {
  /** The name of the check. */
  readonly name: string;
  readonly promise: string;
  /** Creates the monitor for a cluster of this size. */
  readonly watch: (nodeCount: number) => Monitor;
}

/** Properties that the Raft exercises share, mostly from figure 3 of the paper. */
export const RAFT_PROPERTIES = {
  messageShape: {
    name: "message-shape",
    promise: "Messages have the fields that api.ts describes.",
    watch: () => raftMessageShape(),
  },
  electionSafety: {
    name: "election-safety",
    promise: "A term has at most one leader.",
    watch: () => electionSafety(RAFT_ADAPTER),
  },
  oneVotePerTerm: {
    name: "one-vote-per-term",
    promise: "A node votes for at most one candidate per term, even if it crashes in between.",
    watch: () => oneVotePerTerm(RAFT_ADAPTER),
  },
  termMonotone: {
    name: "term-monotone",
    promise: "A node's term never decreases, and a node that receives a higher term adopts it.",
    watch: () => termMonotone(RAFT_ADAPTER),
  },
  /**
   * Like `termMonotone`, but nodes must also adopt the terms of vote requests. Use it only for runs
   * in which every timer fires on time.
   */
  termMonotoneInTime: {
    name: "term-monotone",
    promise: "A node's term never decreases, and a node that receives a higher term adopts it.",
    watch: () => termMonotone(RAFT_ADAPTER, { countsRequests: true }),
  },
  leaderAuthority: {
    name: "leader-authority",
    promise: "Only a node with votes from a majority leads a term.",
    watch: (nodeCount) => leaderAuthority(RAFT_ADAPTER, nodeCount),
  },
  leaderAppendOnly: {
    name: "leader-append-only",
    promise:
      "A leader only appends to its log: its messages never show a changed or deleted entry.",
    watch: () => leaderAppendOnly(RAFT_ADAPTER),
  },
  logMatching: {
    name: "log-matching",
    promise:
      "Logs are in order of terms, and two that have an entry with the same index and term are equal up to it.",
    watch: () => logMatching(RAFT_ADAPTER),
  },
  logContinuity: {
    name: "log-continuity",
    promise: "A follower accepts entries only if its log has the entry before them.",
    watch: () => logContinuity(RAFT_ADAPTER),
  },
  leaderCompleteness: {
    name: "leader-completeness",
    promise: "The leader of every later term has all committed entries.",
    watch: () => leaderCompleteness(RAFT_ADAPTER),
  },
  stateMachineSafety: {
    name: "state-machine-safety",
    promise: "No two nodes apply different commands at the same index.",
    watch: () => stateMachineSafety(),
  },
  commitByMajority: {
    name: "commit-by-majority",
    promise:
      "An entry is applied only after a majority has it, and an entry of the leader's own term.",
    watch: (nodeCount) => commitByMajority(RAFT_ADAPTER, nodeCount),
  },
  applyInOrder: {
    name: "apply-in-order",
    promise:
      "Each node applies the log's commands in order, each exactly once, starting with the first.",
    watch: () => applyLog(RAFT_ADAPTER),
  },
  applyWhatWasAsked: {
    name: "apply-what-was-asked",
    promise: "Nodes apply only commands that clients sent.",
    watch: () => applyOnlySubmittedCommands(),
  },
  answerAfterApply: {
    name: "answer-after-apply",
    promise: "A client is told that its command is done only after the command was applied.",
    watch: () => answerAfterApply(),
  },
  answeredStays: {
    name: "answered-stays",
    promise:
      "Once a client is told that its command is done, every node applies it before all later commands.",
    watch: () => acknowledgedCommandsPersist(),
  },
} as const satisfies Record<string, RaftProperty>;

/** Creates a check of a property in the runs of these plans. */
export function raftCheck(property: RaftProperty, plans: readonly Plan[]): Check {
  const { name, promise, watch } = property;
  return { name, promise, plans, monitor: (_, { nodes }) => watch(nodes.length) };
}
