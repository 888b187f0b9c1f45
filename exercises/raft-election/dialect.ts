import type { Context, Data, NodeId } from "@/engine/mod.ts";
import { RAFT_TIMING } from "@/engine/raft/mod.ts";
import { type SentMessage, type SpawnNode, type Stage, StandIn } from "./stand_in.ts";

export type RequestType = "RequestVote" | "AppendEntries";

/** The fields that `api.ts` gives each request. */
const PLAIN_FIELDS: Readonly<Record<RequestType, readonly string[]>> = {
  RequestVote: ["type", "term", "candidateId", "lastLogIndex", "lastLogTerm"],
  AppendEntries: [
    "type",
    "term",
    "leaderId",
    "prevLogIndex",
    "prevLogTerm",
    "entries",
    "leaderCommit",
  ],
};

/** Maximum number of round trips until a stand-in sends a request: enough to lose one election. */
const ROUND_TRIPS_MAX = 12;

const { candidateMsMax, electionMsMax } = RAFT_TIMING;

/**
 * Gives a scripted peer's messages the fields that the learner's program adds to its own, such as
 * the id of a request. A script cannot know them, so stand-ins of the program write each message
 * first. The script's fields then replace theirs.
 *
 * If a program adds fields and its stand-ins do not show which, the result is undefined: the peer
 * must stay silent, and leave the program to the runs with its own nodes.
 */
export class Dialect {
  readonly #context: Context;
  readonly #spawn: SpawnNode;
  /** Types of requests that get no added fields. */
  readonly #plainTypes: Set<RequestType>;
  /** Sends all requests, so that their ids differ. */
  #sender: StandIn | undefined;
  #follower: StandIn | undefined;
  readonly #stage: Stage = {};

  /** @param plainTypes the requests that the task wants understood without added fields. */
  constructor(context: Context, spawn: SpawnNode, plainTypes: readonly RequestType[] = []) {
    this.#context = context;
    this.#spawn = spawn;
    this.#plainTypes = new Set(plainTypes);
  }

  completeRequest(to: NodeId, request: Data): Data {
    const { type } = Object(request);
    if (!Object.hasOwn(PLAIN_FIELDS, type) || this.#plainTypes.has(type)) return request;
    const sample = attempt(() => this.#drawRequest(type, to));
    if (hasAddedFields(sample)) return Object.assign(Object(sample), request);
    const other = sample ?? attempt(() => this.#drawRequest("RequestVote", to));
    if (hasAddedFields(other)) return undefined;
    this.#plainTypes.add(type);
    return request;
  }

  /**
   * Also returns undefined if there is no `request` to answer, and the program adds fields to such
   * requests. It may then rely on getting only the replies that it has asked for.
   */
  completeReply(to: NodeId, reply: Data, request: Data): Data {
    const { type } = Object(reply);
    const asked = request ?? attempt(() => this.#drawRequest(type.replace("Reply", ""), to));
    if (asked === undefined) return reply;
    if (request === undefined && hasAddedFields(asked)) return undefined;
    const answers = attempt(() => this.#answer(this.#context.id, to, asked)) ?? [];
    const sample = answers.find(({ message }) => Object(message).type === type)?.message;
    if (sample === undefined && hasAddedFields(asked)) return undefined;
    return Object.assign(Object(sample), reply);
  }

  /** Returns what a follower sends when it gets this message, after all the earlier ones. */
  follow(from: NodeId, message: Data): SentMessage[] {
    return attempt(() => {
      this.#follower ??= this.#createStandIn(this.#context.id);
      return this.#follower.receive(from, message);
    }) ?? [];
  }

  /** Lets the sender win or lose elections, until it sends a request of this type. */
  #drawRequest(type: RequestType, to: NodeId): Data {
    const { id, peers } = this.#context;
    const sender = this.#sender ??= this.#createStandIn(id);
    let sent: SentMessage[] = [];
    for (let count = 0; count < ROUND_TRIPS_MAX; count++) {
      if (sent.length === 0) sent = sender.wait(candidateMsMax);
      const request = sent.find((each) => each.to === to && Object(each.message).type === type);
      if (request !== undefined) return request.message;
      sent = sent.slice(0, peers.length).flatMap(({ to: peer, message }) =>
        this.#answer(peer, id, message)
          .filter((answer) => answer.to === id)
          .flatMap((answer) => sender.receive(peer, deposeIfWanted(answer.message, type)))
      );
    }
  }

  /** Returns what a new node sends when it gets this message. */
  #answer(id: NodeId, from: NodeId, message: Data): SentMessage[] {
    // A node that has just started may ignore vote requests. It goes by its clock, or by a timer.
    const node = this.#createStandIn(id);
    node.skip(electionMsMax);
    const answers = node.receive(from, message);
    if (answers.length > 0) return answers;
    const laterNode = this.#createStandIn(id);
    laterNode.wait(electionMsMax);
    return laterNode.receive(from, message);
  }

  #createStandIn(id: NodeId): StandIn {
    const { id: ownId, peers, random } = this.#context;
    const others = [ownId, ...peers].filter((node) => node !== id).sort();
    return new StandIn({ id, peers: others, random }, this.#spawn, this.#stage);
  }
}

function hasAddedFields(request: Data): boolean {
  const { type } = Object(request) as { readonly type: RequestType };
  return Object.keys(Object(request)).some((field) => !PLAIN_FIELDS[type].includes(field));
}

/** A leader asks for votes again only after it has heard of a later term. */
function deposeIfWanted(answer: Data, wanted: RequestType): Data {
  const { type, term } = Object(answer);
  if (wanted !== "RequestVote" || type !== "AppendEntriesReply") return answer;
  return Object.assign(Object(answer), { term: term + 1, success: false });
}

/** Returns undefined if a stand-in throws. Only the nodes of a run can show that to the learner. */
function attempt<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}
