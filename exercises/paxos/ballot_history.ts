import type { Moment, NodeId, Observation } from "@/engine/mod.ts";
import type { Ballot, PromiseMessage, Proposal } from "./api.ts";
import { type CheckedMessage, readMessage } from "./messages.ts";

/** The only ballot that needs no promises. */
export const LOWEST_BALLOT = 1;

/** A ballot that a node has promised or accepted, and the step that shows it. */
export interface BallotEvent {
  readonly ballot: Ballot;
  readonly step: number;
}

/** A promise that a node has sent, or that has reached a proposer. */
export interface PromiseEvent {
  readonly accepted: Proposal | null;
  readonly step: number;
}

/** The known facts about one ballot. */
export class BallotRecord {
  owner: { readonly node: NodeId; readonly step: number } | undefined;
  /** The ballot's first value. */
  proposed: { readonly value: string; readonly step: number } | undefined;
  /** All its values. Only `uniqueBallots` objects to a second value or a second proposer. */
  readonly values = new Set<string>();
  /** By proposer: the first promise of each node that has reached it. */
  readonly promises = new Map<NodeId, Map<NodeId, PromiseEvent>>();
  /** Nodes that got the `Prepare` before they had promised a higher ballot. */
  readonly mayHavePromised = new Set<NodeId>();
  /** Nodes that had a chance to accept the ballot before they had promised a higher one. */
  readonly mayHaveAccepted = new Set<NodeId>();

  addValue(value: string, step: number): void {
    this.proposed ??= { value, step };
    this.values.add(value);
  }
}

/** The known facts about one acceptor. A crash changes none of them. */
export class AcceptorRecord {
  /** Its highest promise, and how it made that. */
  promised: BallotEvent & { readonly verb: string } = { ballot: 0, step: 0, verb: "" };
  /** By ballot: the first promise that it sent. */
  readonly promises = new Map<Ballot, PromiseEvent>();
  /** By ballot: the step at which it first said that it had accepted the ballot. */
  readonly acceptedSteps = new Map<Ballot, number>();

  /** Returns the highest ballot below a limit that it has said it accepted. */
  findAcceptedBelow(limit: Ballot): BallotEvent | undefined {
    let highest: BallotEvent | undefined;
    for (const [ballot, step] of this.acceptedSteps) {
      if (ballot < limit && ballot > (highest?.ballot ?? 0)) highest = { ballot, step };
    }
    return highest;
  }

  raisePromise(ballot: Ballot, step: number, verb: string): void {
    if (ballot > this.promised.ballot) this.promised = { ballot, step, verb };
  }
}

/**
 * Records what the messages of a run reveal. They do not reveal everything: a proposer may act as
 * its own acceptor without a message, and a crash may swallow an answer. So the history keeps what
 * a node has certainly done apart from what it may have done, and rules give it the benefit of the
 * doubt.
 */
export class BallotHistory {
  readonly ballots = new Map<Ballot, BallotRecord>();
  readonly acceptors: ReadonlyMap<NodeId, AcceptorRecord>;
  readonly majority: number;

  constructor(nodes: readonly NodeId[]) {
    this.acceptors = new Map(nodes.map((node) => [node, new AcceptorRecord()]));
    this.majority = Math.floor(nodes.length / 2) + 1;
  }

  ballot(ballot: Ballot): BallotRecord {
    let record = this.ballots.get(ballot);
    if (record === undefined) this.ballots.set(ballot, record = new BallotRecord());
    return record;
  }

  acceptor(node: NodeId): AcceptorRecord {
    return this.acceptors.get(node)!;
  }

  /** Returns the nodes whose promises a proposer may count: those that arrived, and its own. */
  listPromisers(ballot: Ballot, proposer: NodeId): NodeId[] {
    const promisers = [proposer];
    for (const node of this.ballot(ballot).promises.get(proposer)?.keys() ?? []) {
      if (node !== proposer) promisers.push(node);
    }
    return promisers;
  }

  mayHaveAccepted(ballot: Ballot, node: NodeId): boolean {
    const { mayHaveAccepted, owner } = this.ballot(ballot);
    // The owner of the lowest ballot can accept it before it sends anything.
    return mayHaveAccepted.has(node) || (ballot === LOWEST_BALLOT && owner === undefined);
  }

  observe(moment: Moment, observation: Observation): void {
    if (observation.kind !== "send" && observation.kind !== "deliver") return;
    const message = readMessage(observation.message);
    if (message === undefined) return;
    if (observation.kind === "send") this.observeSend(moment, message);
    else this.observeDelivery(moment, observation.from, message);
  }

  private observeSend(moment: Moment, message: CheckedMessage): void {
    const { node, step } = moment;
    const { ballot } = message;
    if (message.type === "Promise") return this.observePromise(moment, message);
    if (message.type === "Accepted") return this.recordAcceptance(moment, ballot);
    const record = this.ballot(ballot);
    record.owner ??= { node, step };
    let promises = record.promises.get(node);
    if (promises === undefined) record.promises.set(node, promises = new Map());
    if (message.type === "Prepare") return this.recordChance(node, ballot, "mayHavePromised");
    record.addValue(message.value, step);
    this.recordChance(node, ballot, "mayHaveAccepted");
    const needsOwnPromise = promises.size === this.majority - 1 && !promises.has(node);
    if (ballot !== LOWEST_BALLOT && needsOwnPromise) {
      this.acceptor(node).raisePromise(ballot, step, "counted its own promise for");
    }
  }

  private observePromise(moment: Moment, { ballot, accepted }: PromiseMessage): void {
    const { node, step } = moment;
    const acceptor = this.acceptor(node);
    acceptor.raisePromise(ballot, step, "promised");
    if (!acceptor.promises.has(ballot)) acceptor.promises.set(ballot, { accepted, step });
    if (accepted === null || !this.mayHaveAccepted(accepted.ballot, node)) return;
    const record = this.ballot(accepted.ballot);
    if (record.proposed === undefined) record.addValue(accepted.value, step);
    this.recordAcceptance(moment, accepted.ballot);
  }

  private recordAcceptance({ node, step }: Moment, ballot: Ballot): void {
    const acceptor = this.acceptor(node);
    acceptor.raisePromise(ballot, step, "accepted");
    if (!acceptor.acceptedSteps.has(ballot)) acceptor.acceptedSteps.set(ballot, step);
    this.ballot(ballot).mayHaveAccepted.add(node);
  }

  private observeDelivery({ node, step }: Moment, from: NodeId, message: CheckedMessage): void {
    const { ballot } = message;
    if (message.type === "Prepare") this.recordChance(node, ballot, "mayHavePromised");
    if (message.type === "Accept") this.recordChance(node, ballot, "mayHaveAccepted");
    if (message.type !== "Promise") return;
    const promises = this.ballot(ballot).promises.get(node);
    if (promises === undefined) return;
    if (!promises.has(from)) promises.set(from, { accepted: message.accepted, step });
    // From here on, the proposer can accept its own ballot without a message.
    const promiserCount = promises.size + (promises.has(node) ? 0 : 1);
    if (promiserCount >= this.majority) this.recordChance(node, ballot, "mayHaveAccepted");
  }

  private recordChance(
    node: NodeId,
    ballot: Ballot,
    kind: "mayHavePromised" | "mayHaveAccepted",
  ): void {
    if (this.acceptor(node).promised.ballot <= ballot) this.ballot(ballot)[kind].add(node);
  }
}
