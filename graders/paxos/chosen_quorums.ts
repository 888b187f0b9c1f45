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
  const walk = (world: World, random: Random) => new ChosenQuorums(world, random).run();
  const name = `${size} nodes, and requests that reach only some`;
  return planWalks(name, { ...createNestedCluster(size), walk }, runs);
}

const TURNS = 14;

/** The probabilities in one run. */
interface Chances {
  /** A node restarts after a turn. */
  readonly crash: number;
  readonly copy: number;
  /** The answers of a turn wait for a later one. */
  readonly hold: number;
  /** Old messages arrive at the start of a turn. */
  readonly late: number;
  /** Another proposer takes over between `Prepare` and `Accept`. */
  readonly switch: number;
  /** An `Accept` reaches a majority. */
  readonly quorum: number;
}

class ChosenQuorums {
  readonly #world: World;
  readonly #random: Random;
  readonly #director: Director;
  readonly #chances: Chances;
  readonly #majority: number;
  /** Nodes that may have accepted a value. */
  readonly #holders = new Set<number>();
  /** By node: the step at which its last turn began. */
  readonly #turnSteps = new Map<number, number>();
  /** Answers that arrive in a later turn of their proposer. */
  readonly #held: PendingEvent[] = [];

  constructor(world: World, random: Random) {
    this.#world = world;
    this.#random = random;
    this.#director = new Director(world, random);
    this.#majority = Math.floor(world.nodes.length / 2) + 1;
    this.#chances = {
      crash: random.pick([0, 0, 0.1, 0.3]),
      copy: random.pick([0, 0, 0.4]),
      hold: random.pick([0, 0.15, 0.4]),
      late: random.pick([0, 0.15, 0.5]),
      switch: random.pick([0, 0.4]),
      quorum: random.pick([0.15, 0.5]),
    };
  }

  run(): void {
    const random = this.#random;
    const director = this.#director;
    let [proposer] = this.#drawOrder();
    // Ballots then cross a power of ten, even if they grow in steps of 10 or 100.
    const wastedCount = random.chance(0.15) ? random.between(6, 9) : 0;
    for (let count = 0; count < wastedCount; count++) director.urge(proposer);
    for (let turn = 0; turn < TURNS && !this.#world.isOver; turn++) {
      const isHeld = random.chance(this.#chances.hold);
      const phase = this.#takeTurn(proposer, isHeld);
      if (random.chance(this.#chances.crash)) {
        director.restart(random.chance(0.5) ? proposer : random.pick(director.nodes));
      }
      if (random.chance(phase === "Prepare" && !isHeld ? this.#chances.switch : 0.8)) {
        [proposer] = this.#drawOrder();
      }
    }
  }

  /** Carries out one round trip of a proposer, and returns its phase. */
  #takeTurn(proposer: number, isHeld: boolean): Phase | undefined {
    const random = this.#random;
    const director = this.#director;
    const findPhase = () => director.findPhase(proposer, this.#turnSteps.get(proposer) ?? -1);
    this.#deliverHeld(proposer);
    if (random.chance(0.1)) director.propose(proposer);
    if (findPhase() === undefined) director.urge(proposer);
    this.#deliverHeld(proposer);
    this.#deliverLate([proposer]);
    const phase = findPhase();
    this.#turnSteps.set(proposer, this.#world.step);
    if (phase === undefined) return;
    const acceptors = this.#drawAcceptors(proposer, phase);
    this.#deliverLate(acceptors);
    const answers = director.ask(proposer, phase, acceptors, (request) => this.#deliver(request));
    if (phase === "Accept") [proposer, ...acceptors].forEach((node) => this.#holders.add(node));
    for (const answer of random.shuffle(answers)) {
      if (isHeld && random.chance(0.8)) this.#held.push(answer);
      else this.#deliver(answer);
    }
    return phase;
  }

  /** Draws a bare majority or fewer nodes, most often with the proposer among them. */
  #drawAcceptors(proposer: number, phase: Phase): number[] {
    const random = this.#random;
    const isQuorum = random.chance(phase === "Prepare" ? 0.9 : this.#chances.quorum);
    const count = isQuorum ? this.#majority : random.between(1, this.#majority - 1);
    const others = this.#drawOrder().filter((node) => node !== proposer);
    return (random.chance(0.85) ? [proposer, ...others] : [...others, proposer]).slice(0, count);
  }

  /**
   * Shuffles the nodes. While a majority has accepted nothing, these nodes tend to come first, since
   * only they can give a ballot a new value.
   */
  #drawOrder(): number[] {
    const nodes = this.#random.shuffle(this.#director.nodes);
    const empty = nodes.filter((node) => !this.#holders.has(node));
    const prefersEmpty = empty.length >= this.#majority && this.#random.chance(0.8);
    return prefersEmpty ? [...new Set([...empty, ...nodes])] : nodes;
  }

  #deliverHeld(proposer: number): void {
    if (this.#random.chance(0.6)) return;
    for (const answer of this.#held) if (answer.node === proposer) this.#deliver(answer);
  }

  /** May deliver a few messages that earlier turns have left for these nodes. */
  #deliverLate(receivers: readonly number[]): void {
    const random = this.#random;
    if (!random.chance(this.#chances.late)) return;
    const late = random.shuffle(this.#director.listMessages(this.#director.nodes, receivers));
    for (const message of late.slice(0, random.between(1, 4))) this.#deliver(message);
  }

  /** Delivers a message, possibly twice, or with a crash inside the handler. */
  #deliver(message: PendingEvent): void {
    const random = this.#random;
    const copies = random.chance(this.#chances.copy) ? this.#director.copy([message]) : [];
    const isTorn = random.chance(this.#chances.crash / 4);
    this.#director.deliver(message, isTorn ? random.between(1, 3) : undefined);
    if (random.chance(0.4)) this.#director.deliverAll(copies);
    else if (readPhase(message) === undefined) this.#held.push(...copies);
  }
}
