/** Lines of scripts in which n1 runs the learner's program, and its peers are scripted. */
import {
  type NodeId,
  type Plan,
  type Scenario,
  type ScenarioScript,
  scriptedPlan,
} from "@/engine/mod.ts";
import type { PeerInstruction } from "./election_peer.ts";

type LogEnd = readonly [index: number, term: number];

/**
 * Returns script lines in which `node` asks n1 for its vote. The candidate's log ends with this
 * index and term.
 */
export function scriptVoteRequest(
  node: NodeId,
  term: number,
  [lastLogIndex, lastLogTerm] = [0, 0],
): ScenarioScript {
  const message = { type: "RequestVote", term, candidateId: node, lastLogIndex, lastLogTerm };
  return scriptMessage(node, message);
}

/** Returns script lines in which `node` sends n1 a heartbeat. */
export function scriptHeartbeat(node: NodeId, term: number, logEnd?: LogEnd): ScenarioScript {
  return scriptMessage(node, createHeartbeat(node, term, logEnd));
}

/**
 * @param logEnd the end of n1's initial log. A later exercise's program may wrongly cut its log at
 * `prevLogIndex`, and the checks of elections would then assume the wrong log.
 */
export function createHeartbeat(node: NodeId, term: number, logEnd: LogEnd = [0, 0]) {
  const [prevLogIndex, prevLogTerm] = logEnd;
  const log = { prevLogIndex, prevLogTerm, entries: [], leaderCommit: 0 };
  return { type: "AppendEntries", term, leaderId: node, ...log };
}

export function scriptMessage(node: NodeId, message: Record<string, unknown>): ScenarioScript {
  // A peer leaves out a reply that n1 has not asked for.
  const delivery = `deliver ${node}>n1${String(message.type).endsWith("Reply") ? " ?" : ""}`;
  return `${scriptInstruction(node, { to: "n1", message })}\n${delivery}\nawait n1 > ${node}`;
}

/** Returns a script line in which `node` sends n1 the same message every 100 ms. */
export function scriptRepeatedMessage(
  node: NodeId,
  message: Record<string, unknown>,
): ScenarioScript {
  return scriptInstruction(node, { to: "n1", message, everyMs: 100 });
}

/** Returns script lines in which these nodes answer n1's last vote request, if there was one. */
export function scriptVotes(nodes: string, voteGranted = true, termsAgo = 0): ScenarioScript {
  return nodes.split(" ").map((node) =>
    `${scriptInstruction(node, { vote: voteGranted, termsAgo })}\ndeliver ${node}>n1 ?`
  ).join("\n");
}

/** Returns script lines in which the votes of these nodes make n1 the leader. */
export function scriptWinningVotes(nodes: string): ScenarioScript {
  return `${scriptVotes(nodes)}\n${expectLeader("n1")}`;
}

/** A winner may take 50 ms to count its last vote, and 100 ms more to send a heartbeat. */
const FIRST_HEARTBEAT_MS_MAX = 150;

/** Returns a line which states that a node's last message is one that only a leader sends. */
export function expectLeader(node: NodeId): ScenarioScript {
  return `expect ${node} send {"message": {"leaderId": "${node}"}} within ${FIRST_HEARTBEAT_MS_MAX}ms\n`;
}

export function scriptInstruction(node: NodeId, instruction: PeerInstruction): ScenarioScript {
  return `command ${node} ${JSON.stringify(instruction)}`;
}

/** Long enough for every node to start an election, even if it has just started. */
export const WAIT_FOR_ELECTION = "settle 700ms";
/** Longer than the election timeouts in the Raft paper. */
export const WAIT_FOR_PAPER_TIMEOUT = "settle 310ms";
/**
 * Lines after which votes arrive without delay, so that even an impatient candidate counts them. Its
 * request may follow a pre-vote.
 */
export const START_ELECTION = "urge n1 > n2 ?\ndeliver all\nawait n1\ndeliver all";
/** Longer than a reply may take. */
const WAIT_FOR_REPLY = "settle 60ms";
/** Lines in which n1 leads a cluster of three, so that its peers have both requests to answer. */
export const LEAD_FIRST = `${START_ELECTION}\n${scriptWinningVotes("n2")}${WAIT_FOR_REPLY}`;
export const CRASH_N1 = "crash n1\nrestart n1";
/** A crash that also loses writes that were not synced. */
export const POWER_CUT_N1 = "power off n1\nrestart n1";

export function createPlan(
  name: string,
  scenario: Scenario,
  ...parts: readonly ScenarioScript[]
): Plan {
  return scriptedPlan(name, scenario, [...parts, WAIT_FOR_REPLY].join("\n"));
}
