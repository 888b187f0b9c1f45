import { canReceive } from "../../counterexamples/replay.ts";
import type { Data, Moment, NodeId, Observation } from "../../types.ts";
import type { PendingEvent, World } from "../../world/world.ts";
import { fireNextTimer, listSentSince, TIMER_FIRINGS_MAX, urge } from "./events.ts";
import { exchange } from "./exchange.ts";
import { awaitReaction } from "./patience.ts";

/** A candidate may first have to learn the term, and that it no longer leads. */
const PLAIN_ATTEMPTS = 2;
/** After these, it also asks the other nodes: with pre-votes, a leader may never give way. */
const ATTEMPTS_AMONG_VOTERS = 4;
const ATTEMPTS_MAX = 6;
/** Time after which a leader that checks its quorum has stepped down: two of the longest timeouts. */
const STEP_DOWN_MS_MAX = 1_300;

export interface Election {
  readonly candidate: number;
  readonly voters: readonly number[];
  /** False if the new leader's messages are lost. It may begin its term with an entry. */
  readonly isHeard: boolean;
  /** True if the candidate must lose in a right program. It then asks nobody but its voters. */
  readonly mayLose: boolean;
}

/**
 * Repeats an election of Raft until the candidate leads. Voters may stay loyal to a leader until their
 * own timeouts, as with pre-votes or leases, so these come before the later attempts. Returns whether
 * the candidate has won.
 */
export function elect(world: World, election: Election): boolean {
  const { candidate, voters, isHeard, mayLose } = election;
  const others = [...world.nodes.keys()].filter((node) =>
    node !== candidate && world.states[node].provided === undefined
  );
  const reign = new Reign(world.nodes[candidate]);
  const isLost = ({ from, node, payload }: PendingEvent): boolean => {
    if (!readMessage(payload).isFromLeader) return false;
    if (from !== candidate) return !voters.includes(from);
    return !voters.includes(node) || (!isHeard && reign.isNew);
  };
  const attemptsMax = mayLose ? ATTEMPTS_AMONG_VOTERS : ATTEMPTS_MAX;
  return world.watch(reign, () => {
    for (let attempt = 1; attempt <= attemptsMax && !world.isOver; attempt++) {
      const asked = attempt > ATTEMPTS_AMONG_VOTERS ? others : voters;
      if (attempt > PLAIN_ATTEMPTS) asked.forEach((voter) => timeOut(world, voter, candidate));
      if (!urge(world, candidate, voters[0])) return false;
      exchange(world, [candidate, ...asked], isLost);
      if (reign.isNew || reign.hasFollower) return true;
    }
    return false;
  });
}

/** Lets a voter time out in vain. Only the candidate hears of it, since a refusal may be silent. */
function timeOut(world: World, voter: number, candidate: number): void {
  const firstStep = world.step + 1;
  const untilMs = world.nowMs + STEP_DOWN_MS_MAX;
  const listRequests = (): PendingEvent[] =>
    listSentSince(world, voter, firstStep).filter(({ payload }) => readMessage(payload).isRequest);
  // A lease may end at the same time as the timeout.
  const hasDueTimer = (): boolean =>
    [...world.states[voter].timers.values()].some(({ atMs }) => atMs <= world.nowMs);
  for (let count = 0; count < TIMER_FIRINGS_MAX && world.nowMs < untilMs; count++) {
    const isDone = listRequests().length > 0 && !hasDueTimer();
    if (world.isOver || isDone || !fireNextTimer(world, voter)) break;
  }
  const request = listRequests().findLast(({ node }) => node === candidate);
  if (!world.isOver && request !== undefined && canReceive(world, request)) {
    world.deliver(request);
    awaitReaction(world, candidate);
  }
  for (const node of [voter, candidate]) {
    for (const message of listSentSince(world, node, firstStep)) {
      if (!world.isOver) world.drop(message);
    }
  }
}

/** Watches whether a node has won an election, or still leads an earlier term. */
class Reign {
  isNew = false;
  hasFollower = false;
  #askedTerm: unknown;
  #ledTerm: unknown;

  constructor(readonly leader: NodeId) {}

  observe({ node }: Moment, seen: Observation): undefined {
    if (node !== this.leader || (seen.kind !== "send" && seen.kind !== "deliver")) return;
    const { type, term, isFromLeader } = readMessage(seen.message);
    if (seen.kind === "deliver") {
      if (type === "AppendEntriesReply" || type === "InstallSnapshotReply") {
        this.hasFollower = term === this.#ledTerm;
      }
    } else if (type === "RequestVote") this.#askedTerm = term;
    else if (isFromLeader) {
      this.#ledTerm = term;
      this.isNew = term === this.#askedTerm;
    }
  }
}

interface RaftHeader {
  readonly type: unknown;
  readonly term: unknown;
  readonly isFromLeader: boolean;
  /** True for a request for a vote, or for one of the program's own, such as for a pre-vote. */
  readonly isRequest: boolean;
}

function readMessage(message: Data): RaftHeader {
  const { type, term } = (message ?? {}) as Partial<RaftHeader>;
  const isFromLeader = type === "AppendEntries" || type === "InstallSnapshot";
  const isReply = typeof type === "string" && type.endsWith("Reply");
  return { type, term, isFromLeader, isRequest: !isFromLeader && !isReply };
}
