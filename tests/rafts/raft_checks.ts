import { applyInOrder } from "@/engine/monitors/apply_in_order.ts";
import { commitByMajority } from "@/engine/raft/commit_by_majority.ts";
import { electionSafety } from "@/engine/raft/election_safety.ts";
import { eventually } from "@/engine/monitors/eventually.ts";
import { leaderAppendOnly } from "@/engine/raft/leader_append_only.ts";
import { leaderAuthority } from "@/engine/raft/leader_authority.ts";
import { leaderCompleteness } from "@/engine/raft/leader_completeness.ts";
import { logContinuity } from "@/engine/raft/log_continuity.ts";
import { logMatching } from "@/engine/raft/log_matching.ts";
import { oneVotePerTerm } from "@/engine/raft/one_vote_per_term.ts";
import { RAFT_ADAPTER } from "@/engine/raft/raft_adapter.ts";
import { stateMachineSafety } from "@/engine/raft/state_machine_safety.ts";
import { termMonotone } from "@/engine/raft/term_monotone.ts";
import type { Monitor } from "@/engine/types.ts";

/** Longest election timeout of `lib/raft_lab/raft_node.ts`. */
export const ELECTION_TIMEOUT_MS_MAX = 300;
/** Time within which a cluster must make progress after all faults have ended. */
export const PROGRESS_MS_MAX = 20 * ELECTION_TIMEOUT_MS_MAX;

/** All checks of a Raft by name. Some depend on the number of nodes. */
export const RAFT_CHECKS = {
  "election-safety": () => electionSafety(RAFT_ADAPTER),
  "one-vote-per-term": () => oneVotePerTerm(RAFT_ADAPTER),
  "term-monotone": () => termMonotone(RAFT_ADAPTER),
  "leader-authority": (nodeCount) => leaderAuthority(RAFT_ADAPTER, nodeCount),
  "leader-append-only": () => leaderAppendOnly(RAFT_ADAPTER),
  "log-matching": () => logMatching(RAFT_ADAPTER),
  "log-continuity": () => logContinuity(RAFT_ADAPTER),
  "leader-completeness": () => leaderCompleteness(RAFT_ADAPTER),
  "state-machine-safety": () => stateMachineSafety(),
  "commit-by-majority": (nodeCount) => commitByMajority(RAFT_ADAPTER, nodeCount),
  "apply-in-order": () => applyInOrder(),
  "progress": () =>
    eventually({
      what: "a node acted as leader",
      withinMs: PROGRESS_MS_MAX,
      withinWords: "20 election timeouts",
      isGood: (observation) =>
        observation.kind === "send" &&
        RAFT_ADAPTER.read(observation.message)?.kind === "append",
    }),
} satisfies Record<string, (nodeCount: number) => Monitor>;

export type RaftCheck = keyof typeof RAFT_CHECKS;
