import type { Data, Moment, NodeId, Observation } from "../types.ts";
import { RAFT_ADAPTER } from "./raft_adapter.ts";
import { type Append, readRaft } from "./raft_message.ts";

/** An AppendEntries, at the moment at which its leader sends it. */
export interface Request extends Moment, Append {
  readonly to: NodeId;
}

/** A follower's answer to a request of its term, at the step in which the leader gets it. */
export interface Answer {
  readonly step: number;
  readonly sentStep: number;
  readonly request: Request;
  readonly success: boolean;
}

/** An InstallSnapshot or its reply, at the moment at which it leaves or arrives. */
export interface Transfer extends Moment {
  readonly event: `${"send" | "deliver"} ${"snapshot" | "reply"}`;
  readonly follower: NodeId;
  readonly term: number;
  readonly lastIndex?: number;
}

/** The messages of the leader with the highest term. */
export interface Reign {
  readonly leader: NodeId;
  readonly requests: readonly Request[];
  readonly answers: readonly Answer[];
  readonly transfers: readonly Transfer[];
}

/** Records the snapshots and AppendEntries of a run, and pairs the latter with their answers. */
export class ReignLog {
  /** By message. An observer sees the same object at its sender and at its receiver. */
  readonly #requests = new Map<Data, Request>();
  readonly #answersUnderWay = new Map<Data, Omit<Answer, "step">>();
  /** By link: the requests that have arrived since the follower's last answer. */
  readonly #unanswered = new Map<string, Request[]>();
  readonly #answers: Answer[] = [];
  readonly #transfers: (Transfer & { readonly leader: NodeId })[] = [];

  observe(moment: Moment, observation: Observation): void {
    this.#recordTransfer(moment, observation);
    if (observation.kind === "send") this.#recordSend(moment, observation.to, observation.message);
    if (observation.kind !== "deliver") return;
    const request = this.#requests.get(observation.message);
    const answer = this.#answersUnderWay.get(observation.message);
    if (answer !== undefined) this.#answers.push({ ...answer, step: moment.step });
    if (request === undefined) return;
    const link = `${request.node} ${request.to}`;
    this.#unanswered.set(link, [...this.#unanswered.get(link) ?? [], request]);
  }

  /** Returns undefined if no node has led. */
  findLastReign(): Reign | undefined {
    const requests = [...this.#requests.values()];
    const all = [...requests, ...this.#transfers.filter(isSentSnapshot)]
      .sort((one, other) => one.step - other.step);
    if (all.length === 0) return undefined;
    const first = all.reduce((one, other) => other.term > one.term ? other : one);
    const { node: leader, term } = first;
    const isOwn = (request: Request): boolean => request.node === leader && request.term === term;
    return {
      leader,
      requests: requests.filter(isOwn),
      answers: this.#answers.filter(({ request }) => isOwn(request)),
      transfers: this.#transfers.filter((each) =>
        each.leader === leader && each.step >= first.step
      ),
    };
  }

  #recordTransfer(moment: Moment, seen: Observation): void {
    if (seen.kind !== "send" && seen.kind !== "deliver") return;
    const { type, term, lastIncludedIndex: lastIndex } = Object(seen.message);
    const isReply = type === "InstallSnapshotReply";
    if (!isReply && type !== "InstallSnapshot") return;
    const ends = seen.kind === "send" ? [moment.node, seen.to] : [seen.from, moment.node];
    const [leader, follower] = isReply ? ends.reverse() : ends;
    const event = `${seen.kind} ${isReply ? "reply" : "snapshot"}` as const;
    this.#transfers.push({ ...moment, event, leader, follower, term, lastIndex });
  }

  #recordSend(moment: Moment, to: NodeId, data: Data): void {
    const message = readRaft(RAFT_ADAPTER, data);
    if (message?.kind === "append") this.#requests.set(data, { ...moment, ...message, to });
    if (message?.kind !== "append reply") return;
    const link = `${to} ${moment.node}`;
    const [request, ...others] = this.#unanswered.get(link) ?? [];
    this.#unanswered.delete(link);
    // A follower that answers later may have several requests, and its answer need not say which.
    const isClear = others.every(({ previousIndex }) => previousIndex === request.previousIndex);
    if (request?.term !== message.term || !isClear) return;
    this.#answersUnderWay.set(data, { sentStep: moment.step, request, success: message.success });
  }
}

export function isSentSnapshot({ event }: Transfer): boolean {
  return event === "send snapshot";
}
