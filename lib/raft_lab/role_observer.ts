import type { Data, NodeId, Observation } from "@/engine/types.ts";
import { isWholeNumber } from "@/explanations/state/log_evidence.ts";
import { DEPTH_MAX, groupParts } from "@/explanations/state/log_layout.ts";
import { readPart } from "@/explanations/state/parts.ts";
import type { LogState } from "@/explanations/state/offset_clues.ts";
import { isRecord } from "@/lib/is_record.ts";
import type { RaftState } from "./raft_state.ts";

/** A node's part in an election. */
export type ElectionState = Pick<RaftState, "role" | "term" | "votes">;

/** Matches a role, also as the name of an enum's member. */
const ROLE_PATTERN = /^(?:follower|candidate|leader)$/i;
/** Minimum share of all states in which a field must have the term of the messages. */
const AGREEMENT_MIN = 0.8;

/**
 * Returns the states that the messages show. Messages do not show that a node has forgotten its term,
 * or has stayed leader. So a field takes precedence if its values prove it to be the term or the role.
 */
export function readElectionStates(
  results: readonly { readonly state: LogState; readonly observed: ElectionState }[],
): ElectionState[] {
  const [best] = groupParts(results.map(({ state }) => state.fields), DEPTH_MAX, isRecord)
    .map(([path]) => ({
      path,
      count: results.filter(({ state, observed }) => readPart(state.fields, path) === observed.term)
        .length,
    }))
    .filter(({ count }) => count >= AGREEMENT_MIN * results.length)
    .sort((one, other) => other.count - one.count);
  return results.map(({ state: { fields }, observed }) => {
    const term = best && readPart(fields, best.path);
    const role = Object.values(fields).filter((value) => typeof value === "string")
      .find((text) => ROLE_PATTERN.test(text))?.toLowerCase();
    return {
      role: role as RaftState["role"] | undefined ?? observed.role,
      term: isWholeNumber(term) ? term : observed.term,
      votes: observed.votes,
    };
  });
}

/**
 * Infers the role, term and votes of Raft nodes from their messages. This works for any program,
 * also one that keeps its state in private fields or closures.
 */
export class RoleObserver {
  readonly #states = new Map<NodeId, ElectionState>();

  read(node: NodeId): ElectionState {
    return this.#states.get(node) ?? follow(0);
  }

  observe(node: NodeId, observation: Observation): void {
    const state = this.read(node);
    if (observation.kind === "start") this.#states.set(node, follow(state.term));
    else if (observation.kind === "send") {
      this.#states.set(node, inferFromSent(state, node, observation.message));
    } else if (observation.kind === "deliver") {
      this.#states.set(node, inferFromReceived(state, observation.from, observation.message));
    }
  }
}

function follow(term: number): ElectionState {
  return { role: "follower", term, votes: [] };
}

function inferFromSent(state: ElectionState, node: NodeId, message: Data): ElectionState {
  const { type, term } = Object(message);
  if (!Number.isFinite(term) || term < state.term) return state;
  if (type === "AppendEntries") return { role: "leader", term, votes: [] };
  if (term === state.term) return state;
  if (type === "RequestVote") return { role: "candidate", term, votes: [node] };
  return type === "RequestVoteReply" ? follow(term) : state;
}

/** A node may ignore a `RequestVote`, so only its reply shows whether it has adopted the term. */
function inferFromReceived(state: ElectionState, from: NodeId, message: Data): ElectionState {
  const { type, term, voteGranted } = Object(message);
  if (!Number.isFinite(term) || term < state.term) return state;
  if (type === "AppendEntries") return follow(term);
  if (type !== "RequestVoteReply" && type !== "AppendEntriesReply") return state;
  if (term > state.term) return follow(term);
  return voteGranted === true ? { ...state, votes: [...new Set([...state.votes, from])] } : state;
}
