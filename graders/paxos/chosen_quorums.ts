// hidden: truthlab-hidden-7f3a
import { type PendingEvent, type Plan, planWalks, type Random, type World } from "@/engine/mod.ts";
import { Director, type Phase, readPhase } from "./director.ts";
import { createNestedCluster } from "./nested_ids.ts";

/**
 * Creates runs in which proposers take turns, and each request reaches only a few nodes, drawn for
 * that request. All other messages stay in flight, and may arrive much later. A network that
 * follows time chooses a value almost at once. Here, acceptors hold different values for long.
 */
export function planChosenQuorums(size: number, runs: number): Plan {
  const walk = (world: World, random: Random) => new ChosenQuorums(world, random).takeTurns();
  const name = `${size} nodes, and requests that reach only some`;
  return planWalks(name, { ...createNestedCluster(size), walk }, runs);
}

const TURNS = 14;

class ChosenQuorums extends Director {
  /** The probabilities in this run. */
  readonly #chances = {
    /** A node restarts after a turn. */
    crash: this.random.pick([0, 0, 0.1, 0.3]),
    copy: this.random.pick([0, 0, 0.4]),
    /** The answers of a turn wait for a later one. */
    hold: this.random.pick([0, 0.15, 0.4]),
    /** Old messages arrive at the start of a turn. */
    late: this.random.pick([0, 0.15, 0.5]),
    /** Another proposer takes over between `Prepare` and `Accept`. */
    switch: this.random.pick([0, 0.4]),
    /** An `Accept` reaches a majority. */
    quorum: this.random.pick([0.15, 0.5]),
  };
  /** Nodes that may have accepted a value. */
  readonly #holders = new Set<number>();
  /** By node: the step at which its last turn began. */
  readonly #turnSteps = new Map<number, number>();

  takeTurns(): void {
    const { random } = this;
    let proposer = this.#drawProposer();
    // Ballots then cross a power of ten, even if they grow in steps of 10 or 100.
    const wastedCount = random.chance(0.15) ? random.between(6, 9) : 0;
    for (let count = 0; count < wastedCount; count++) this.urge(proposer);
    for (let turn = 0; turn < TURNS && !this.world.isOver; turn++) {
      const isHeld = random.chance(this.#chances.hold);
      const phase = this.#takeTurn(proposer, isHeld);
      if (random.chance(this.#chances.crash)) {
        this.restart(random.chance(0.5) ? proposer : random.pick(this.nodes));
      }
      if (random.chance(phase === "Prepare" && !isHeld ? this.#chances.switch : 0.8)) {
        proposer = this.#drawProposer();
      }
    }
  }

  /** Carries out one round trip of a proposer, and returns its phase. */
  #takeTurn(proposer: number, isHeld: boolean): Phase | undefined {
    const { random } = this;
    const findPhase = () => this.findPhase(proposer, this.#turnSteps.get(proposer) ?? -1);
    this.#deliverHeld(proposer);
    if (random.chance(0.1)) this.propose(proposer);
    if (findPhase() === undefined) this.urge(proposer);
    this.#deliverHeld(proposer);
    this.#deliverLeftovers([proposer]);
    const phase = findPhase();
    this.#turnSteps.set(proposer, this.world.step);
    if (phase === undefined) return;
    const acceptors = this.#drawAcceptors(proposer, phase);
    this.#deliverLeftovers(acceptors);
    const answers = this.ask(proposer, phase, acceptors, (request) => this.#deliver(request));
    if (phase === "Accept") [proposer, ...acceptors].forEach((node) => this.#holders.add(node));
    for (const answer of random.shuffle(answers)) {
      if (isHeld && random.chance(0.8)) this.holdBack(answer);
      else this.#deliver(answer);
    }
    return phase;
  }

  /** Draws a bare majority or fewer nodes, most often with the proposer among them. */
  #drawAcceptors(proposer: number, phase: Phase): number[] {
    const { random } = this;
    const isQuorum = random.chance(phase === "Prepare" ? 0.9 : this.#chances.quorum);
    const quorum = this.drawQuorum(proposer, this.#listPreferred());
    const others = this.nodes.filter((node) => !quorum.includes(node));
    if (random.chance(0.15)) quorum[0] = random.pick(others);
    return isQuorum ? quorum : quorum.slice(0, random.between(1, quorum.length - 1));
  }

  #drawProposer(): number {
    return this.random.pick(this.#listPreferred());
  }

  /** Tends to return a majority that has accepted nothing, which can give a ballot a new value. */
  #listPreferred(): readonly number[] {
    const empty = this.nodes.filter((node) => !this.#holders.has(node));
    return 2 * empty.length > this.nodes.length && this.random.chance(0.8) ? empty : this.nodes;
  }

  #deliverHeld(proposer: number): void {
    if (this.random.chance(0.4)) this.takeLate(proposer).forEach((answer) => this.#deliver(answer));
  }

  /** May deliver a few messages that earlier turns have left for these nodes. */
  #deliverLeftovers(receivers: readonly number[]): void {
    const { random } = this;
    if (!random.chance(this.#chances.late)) return;
    const late = random.shuffle(this.listMessages(this.nodes, receivers));
    for (const message of late.slice(0, random.between(1, 4))) this.#deliver(message);
  }

  /** Delivers a message, possibly twice, or with a crash inside the handler. */
  #deliver(message: PendingEvent): void {
    const { random } = this;
    const copies = random.chance(this.#chances.copy) ? this.copy([message]) : [];
    const isTorn = random.chance(this.#chances.crash / 4);
    this.deliver(message, isTorn ? random.between(1, 3) : undefined);
    if (random.chance(0.4)) this.deliverAll(copies);
    else if (readPhase(message) === undefined) copies.forEach((copy) => this.holdBack(copy));
  }
}
