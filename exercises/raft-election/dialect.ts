import type { Context, Data, NodeId } from "@/engine/mod.ts";
import type { NodeSource } from "./stand_in.ts";
import { type RequestType, StandInCluster } from "./stand_in_cluster.ts";

/** The fields that `api.ts` gives each message, apart from its type and its term. */
const PLAIN_FIELDS: Readonly<Record<string, readonly string[]>> = {
  RequestVote: ["candidateId", "lastLogIndex", "lastLogTerm"],
  RequestVoteReply: ["voteGranted"],
  AppendEntries: ["leaderId", "prevLogIndex", "prevLogTerm", "entries", "leaderCommit"],
  AppendEntriesReply: ["success"],
};

/**
 * Gives a scripted peer's messages the fields that the learner's program adds to its own, such as
 * the id of a request. A script cannot know them, so a stand-in of the program writes each message
 * first. The script's fields then replace those of the stand-in.
 *
 * If a program adds fields and the stand-in does not write such a message, the result is undefined:
 * the peer must stay silent, and leave the program to the runs with its own nodes.
 */
export class Dialect {
  /** Writes all that the peer sends, so that serial numbers grow as those of a real node do. */
  readonly #writer: StandInCluster;
  /** Creates stand-ins that only show whether the program adds fields. */
  readonly #createTrial: () => StandInCluster;
  /** By type of request: true if it gets no added fields. */
  readonly #isPlain = new Map<RequestType, boolean>();

  /** @param plainTypes the requests that the task wants understood without added fields. */
  constructor(context: Context, source: NodeSource, plainTypes: readonly RequestType[] = []) {
    this.#writer = new StandInCluster(context, source);
    this.#createTrial = () => new StandInCluster(context, source);
    for (const type of plainTypes) this.#isPlain.set(type, true);
  }

  completeRequest(to: NodeId, request: Data): Data {
    const { type } = Object(request);
    if (type !== "RequestVote" && type !== "AppendEntries") return request;
    if (!this.#isPlain.has(type)) {
      const trial = this.#createTrial().drawRequest(type, to) ??
        this.#createTrial().drawRequest("RequestVote", to);
      this.#isPlain.set(type, !hasAddedFields(trial));
    }
    if (this.#isPlain.get(type)) return request;
    const sample = this.#writer.drawRequest(type, to);
    return sample === undefined ? undefined : Object.assign(Object(sample), request);
  }

  completeReply(to: NodeId, reply: Data, request: Data): Data {
    const { type, voteGranted } = Object(reply);
    const askForReply = (standIns: StandInCluster): Data =>
      standIns.answer(to, request).find((answer) => Object(answer).type === type);
    const sample = askForReply(this.#writer);
    // A refusal may lack fields that the program needs in a vote.
    const isUsable = sample !== undefined && (!voteGranted || Object(sample).voteGranted);
    if (isUsable) return Object.assign(Object(sample), reply);
    const messages = [request, sample, askForReply(this.#createTrial())];
    return messages.some(hasAddedFields) ? undefined : reply;
  }

  /** Returns the program's own answers to a message, after all the earlier ones. */
  answer(from: NodeId, message: Data): Data[] {
    return this.#writer.answer(from, message);
  }
}

function hasAddedFields(message: Data): boolean {
  const { type, term: _, ...fields } = Object(message);
  return Object.keys(fields).some((field) => !PLAIN_FIELDS[type].includes(field));
}
