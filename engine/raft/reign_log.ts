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
  readonly request: Request;
  readonly success: boolean;
}

/** The messages of the leader with the highest term. */
export interface Reign {
  readonly leader: NodeId;
  readonly requests: readonly Request[];
  readonly answers: readonly Answer[];
  /** By follower: the last step in which it was sent a snapshot. */
  readonly snapshotSteps: ReadonlyMap<NodeId, number>;
}

/** Records the AppendEntries of a run, and pairs them with their answers. */
export class ReignLog {
  /** By message. An observer sees the same object at its sender and at its receiver. */
  readonly #requests = new Map<Data, Request>();
  readonly #answersUnderWay = new Map<Data, Omit<Answer, "step">>();
  /** By link: the requests that have arrived since the follower's last answer. */
  readonly #unanswered = new Map<string, Request[]>();
  readonly #answers: Answer[] = [];
  readonly #snapshotSteps = new Map<NodeId, number>();

  observe(moment: Moment, observation: Observation): void {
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
    const all = [...this.#requests.values()];
    if (all.length === 0) return undefined;
    const { node: leader, term } = all.reduce((one, other) => other.term > one.term ? other : one);
    const isOwn = (request: Request): boolean => request.node === leader && request.term === term;
    return {
      leader,
      requests: all.filter(isOwn),
      answers: this.#answers.filter(({ request }) => isOwn(request)),
      snapshotSteps: this.#snapshotSteps,
    };
  }

  #recordSend(moment: Moment, to: NodeId, data: Data): void {
    const message = readRaft(RAFT_ADAPTER, data);
    if (Object(data).type === "InstallSnapshot") this.#snapshotSteps.set(to, moment.step);
    if (message?.kind === "append") this.#requests.set(data, { ...moment, ...message, to });
    if (message?.kind !== "append reply") return;
    const link = `${to} ${moment.node}`;
    const [request, ...others] = this.#unanswered.get(link) ?? [];
    this.#unanswered.delete(link);
    // A follower that answers later may have several requests, and its answer need not say which.
    const isClear = others.every(({ previousIndex }) => previousIndex === request.previousIndex);
    if (request?.term !== message.term || !isClear) return;
    this.#answersUnderWay.set(data, { request, success: message.success });
  }
}
