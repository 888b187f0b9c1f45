import type { Context, Data, NodeId } from "@/engine/mod.ts";
import { RAFT_TIMING } from "@/engine/raft/mod.ts";
import { type NodeSource, type SentMessage, StandIn } from "./stand_in.ts";

export type RequestType = "RequestVote" | "AppendEntries";

/** Maximum number of round trips until a stand-in sends a request: enough to lose one election. */
const ROUND_TRIPS_MAX = 12;

const { candidateMsMax, electionMsMax } = RAFT_TIMING;

/**
 * A scripted peer's stand-in, which writes its messages, and the stand-ins that elect it. If one of
 * them throws, the result is empty: only the nodes of a run can show an exception to the learner.
 */
export class StandInCluster {
  readonly #context: Context;
  readonly #source: NodeSource;
  readonly #standIns = new Map<NodeId, StandIn>();
  /** The last messages of the peer's stand-in. Without answers, it might only repeat them. */
  #unanswered: SentMessage[] = [];

  constructor(context: Context, source: NodeSource) {
    this.#context = context;
    this.#source = source;
  }

  /** Lets the peer's stand-in win or lose elections, until it sends a request of this type. */
  drawRequest(type: RequestType, to: NodeId): Data {
    return attempt(() => {
      const own = this.#findStandIn(this.#context.id);
      for (let count = 0; count < ROUND_TRIPS_MAX; count++) {
        const sent = this.#answerOwnMessages(type);
        this.#unanswered = sent.length > 0 ? sent : own.wait(candidateMsMax);
        const request = this.#unanswered.find((each) => each.to === to && hasType(each, type));
        if (request !== undefined) return request.message;
      }
    });
  }

  /** Returns the answers of the peer's stand-in to a message. */
  answer(from: NodeId, message: Data): Data[] {
    return attempt(() => this.#answer(this.#context.id, from, message)) ?? [];
  }

  /** Answers the last messages of the peer's stand-in, and returns what it sends then. */
  #answerOwnMessages(wanted: RequestType): SentMessage[] {
    const { id, peers } = this.#context;
    return this.#unanswered.slice(0, peers.length).flatMap(({ to: peer, message }) =>
      this.#answer(peer, id, message).flatMap((answer) =>
        this.#findStandIn(id).receive(peer, wanted === "RequestVote" ? refuse(answer) : answer)
      )
    );
  }

  #answer(id: NodeId, from: NodeId, message: Data): Data[] {
    const node = this.#findStandIn(id);
    const isAnswer = (sent: SentMessage) =>
      sent.to === from && !hasType(sent, "RequestVote") && !hasType(sent, "AppendEntries");
    const ask = () => node.receive(from, message, isAnswer).map((sent) => sent.message);
    const { type } = Object(message);
    // A node that has just started, or heard from a leader, may ignore requests for its vote. It
    // goes by its clock, or by a timer.
    if (type !== "AppendEntries") node.skip(electionMsMax);
    // A refused pre-vote looks like any answer. With pre-votes, a timeout leaves the term as it is.
    if (type !== "AppendEntries" && type !== "RequestVote") node.wait(electionMsMax, () => false);
    const answers = ask();
    if (answers.length > 0 || type !== "RequestVote") return answers;
    node.wait(electionMsMax);
    return ask();
  }

  #findStandIn(id: NodeId): StandIn {
    if (!this.#standIns.has(id)) {
      const { id: ownId, peers, random } = this.#context;
      const others = [ownId, ...peers].filter((node) => node !== id).sort();
      this.#standIns.set(id, new StandIn({ id, peers: others, random }, this.#source));
    }
    return this.#standIns.get(id)!;
  }
}

function hasType({ message }: SentMessage, type: RequestType): boolean {
  return Object(message).type === type;
}

/** Changes an answer so that its receiver will have to ask for votes again. */
function refuse(answer: Data): Data {
  const { type, term } = Object(answer);
  if (type === "RequestVoteReply") return Object.assign(Object(answer), { voteGranted: false });
  if (type !== "AppendEntriesReply") return answer;
  return Object.assign(Object(answer), { term: term + 1, success: false });
}

function attempt<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}
