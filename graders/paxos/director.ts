// hidden: truthlab-hidden-7f3a
import {
  awaitReaction,
  type PendingEvent,
  performOnMessage,
  runScript,
  SteeredNetwork,
} from "@/engine/mod.ts";
import { propose } from "@/exercises/paxos/cluster.ts";
import { readMessage } from "@/exercises/paxos/messages.ts";
import { WORLD } from "@/exercises/paxos/world.ts";

export type Phase = "Prepare" | "Accept";

const VALUES = Array.from({ length: WORLD.commands.countMax }, (_, index) => `v${index + 1}`);
/** Maximum number of timers that fire in one run. Some programs have one that never stops. */
const TIMERS_MAX = 40;
const TIMERS_PER_BALLOT_MAX = 8;
/** Time that passes before each of them, so that a program that polls its clock needs only a few. */
const TIMER_GAP_MS = 200;
/** Maximum number of ballots that a proposer gets to find one that is high enough. */
const BALLOTS_MAX = 4;
/** Maximum number of delayed requests that arrive at the end of a run. */
const REPLAYED_MAX = 8;

/**
 * Steers a run in the terms of Paxos. Unlike a script, it picks messages by their type, so it works
 * whichever ballots a program uses, and whether or not nodes send messages to themselves. Nodes are
 * given by index. Messages that it does not deliver stay in flight.
 */
export class Director extends SteeredNetwork {
  readonly #values = VALUES.with(this.random.between(0, 5), "");
  /** Nodes that have had a client since they last started. */
  readonly #proposers = new Set<number>();
  #timersLeft = TIMERS_MAX;

  /** Lets a client propose a new value. */
  propose(node: number): void {
    if (this.#values.length === 0) return;
    this.#proposers.add(node);
    runScript(this.world, propose(this.world.nodes[node], this.#values.shift()!));
  }

  /**
   * Makes a node send a request: gives it a client if it has none, and fires its timers. Some
   * programs first ask around with messages of their own, which reach the `listeners`.
   */
  urge(node: number, listeners = this.nodes): void {
    const { world } = this;
    const { step } = world;
    if (!this.#proposers.has(node)) this.propose(node);
    awaitReaction(world, node);
    for (let count = 0; !this.findPhase(node, step); count++) {
      this.#exchangeOwnMessages(node, listeners, step);
      if (this.findPhase(node, step)) return;
      const isIdle = world.states[node].timers.size === 0 || count === TIMERS_PER_BALLOT_MAX;
      if (isIdle || this.#timersLeft-- <= 0) return void this.#proposers.delete(node);
      runScript(world, `wait ${TIMER_GAP_MS}ms\ntimeout ${world.nodes[node]}`);
    }
  }

  /** Lets a proposer try ballots with these acceptors until it sends `Accept`. */
  collectPromises(proposer: number, acceptors: readonly number[]): void {
    const { step } = this.world;
    for (let count = 0; count < BALLOTS_MAX; count++) {
      this.urge(proposer, acceptors);
      this.deliverAll(this.ask(proposer, "Prepare", acceptors));
      if (this.findPhase(proposer, step) === "Accept") return;
    }
  }

  /**
   * Delivers a proposer's latest request of one phase to some acceptors, and returns their answers,
   * which are still in flight.
   */
  ask(
    proposer: number,
    phase: Phase,
    acceptors: readonly number[],
    deliver = (request: PendingEvent) => this.deliver(request),
  ): PendingEvent[] {
    const { step } = this.world;
    const requests = this.#listRequests(proposer).filter((each) => readPhase(each) === phase);
    const ballots = requests.map(({ payload }) => readMessage(payload)!.ballot);
    const latest = requests.filter((_, index) => ballots[index] === ballots.at(-1));
    for (const acceptor of acceptors) {
      const request = latest.findLast(({ node }) => node === acceptor);
      if (request !== undefined) deliver(request);
    }
    return this.listMessages(acceptors, [proposer])
      .filter((message) => message.causeStep > step && readPhase(message) === undefined);
  }

  /** Delivers a message. With `torn`, the receiver crashes after that many effects, and restarts. */
  deliver(message: PendingEvent, torn?: number): void {
    const { world } = this;
    if (world.isOver || message.isGone) return;
    performOnMessage(world, { kind: "deliver", atMs: world.nowMs, torn }, message);
    // Some programs collect their messages, and send them when a timer fires.
    if (torn !== undefined) this.restart(message.node);
    else if (readPhase(message) === undefined) awaitReaction(world, message.node);
    else runScript(world, `await ${world.nodes[message.node]} > ${world.nodes[message.from]}`);
  }

  /** Delivers messages in a random order. */
  deliverAll(messages: readonly PendingEvent[]): void {
    for (const message of this.random.shuffle(messages)) this.deliver(message);
  }

  /** Duplicates messages, and returns the copies. */
  copy(messages: readonly PendingEvent[]): PendingEvent[] {
    if (this.world.isOver) return [];
    return messages.filter(({ isGone }) => !isGone).map((each) => this.world.duplicate(each));
  }

  /**
   * Delivers requests that are still in flight, often just after a restart. The answers show
   * whether the disks hold everything that the nodes have said so far.
   */
  replayRequests(): void {
    const { random } = this;
    const requests = random.shuffle(this.listMessages(this.nodes, this.nodes).filter(readPhase))
      .slice(0, REPLAYED_MAX);
    const restartChance = random.pick([0, 0.5, 1, 1]);
    for (const request of requests) {
      if (random.chance(restartChance)) this.restart(request.node);
      this.deliver(request);
    }
  }

  override restart(node: number): void {
    super.restart(node);
    this.#proposers.delete(node);
  }

  /** Returns the phase of a node's latest request in flight, if it sent that after a step. */
  findPhase(node: number, afterStep: number): Phase | undefined {
    const latest = this.#listRequests(node).at(-1);
    return latest !== undefined && latest.causeStep > afterStep ? readPhase(latest) : undefined;
  }

  /** Returns the messages in flight from which these nodes may learn the chosen value. */
  listAnnouncements(receivers = this.nodes): PendingEvent[] {
    return this.listMessages(this.nodes, receivers).filter((each) => !readPhase(each));
  }

  /** Delivers the messages of a program's own types that a node has sent since a step, and back. */
  #exchangeOwnMessages(node: number, listeners: readonly number[], afterStep: number): void {
    const isOwn = ({ causeStep, payload }: PendingEvent) =>
      causeStep > afterStep && readMessage(payload) === undefined;
    this.deliverAll(this.listMessages([node], listeners).filter(isOwn));
    this.deliverAll(this.listMessages(listeners, [node]).filter(isOwn));
  }

  /** Returns a node's requests in flight, oldest first. */
  #listRequests(node: number): PendingEvent[] {
    return this.listMessages([node], this.nodes).filter(readPhase)
      .sort((one, other) => one.order - other.order);
  }
}

/** Returns the phase of a request, and undefined for all other messages. */
export function readPhase({ payload }: PendingEvent): Phase | undefined {
  const type = readMessage(payload)?.type;
  return type === "Prepare" || type === "Accept" ? type : undefined;
}
