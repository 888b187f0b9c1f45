// hidden: truthlab-hidden-7f3a
/**
 * Runs in which ballots are interrupted at any point, and the nodes must then recover. Between the
 * interruptions, events follow time, so programs can use any messages and timers of their own.
 */
import {
  CLOCK_DRIFT_MAX,
  type NodeId,
  OUTAGE_MS_MAX,
  type PendingEvent,
  type Plan,
  planWalks,
  type Random,
  runScript,
  type World,
} from "@/engine/mod.ts";
import { ANSWER_MS } from "@/exercises/paxos/cluster.ts";
import { readMessage } from "@/exercises/paxos/messages.ts";
import { DELAY_MS_MAX } from "@/exercises/paxos/world.ts";
import { Director, readPhase } from "./director.ts";
import { createNestedCluster } from "./nested_ids.ts";

/** The messages before which an attempt may be interrupted. */
const STOPS = ["Prepare", "Promise", "Accept", "Accepted"] as const;
const EVENTS_PER_NODE_MAX = 14;
/** Time that passes after a timer has only set timers, so that polling takes few events. */
const IDLE_GAP_MS = 25;
/** Leaves room for the other faults of a run. */
const OUTAGE_MS = OUTAGE_MS_MAX - 20_000;
const RETRYING_MS = 6_000;
const SETTLE_SLICE_MS = 250;

const FAULTS = {
  delayMs: [1, DELAY_MS_MAX],
  clockStartMs: 180_000,
  clockDrift: CLOCK_DRIFT_MAX,
} as const;

/** Creates two plans: one with rival proposers, and one with a long outage inside a ballot. */
export function planInterruptions(size: number, lost: readonly NodeId[], runs: number): Plan[] {
  const cluster = createNestedCluster(size, lost);
  const losses = lost.length === 0 ? "" : ` that loses ${lost.join(", ")}`;
  const plan = (words: string, direct: (run: Interruptions) => void, count: number) =>
    planWalks(`${words} in a cluster of ${size}${losses}`, {
      ...cluster,
      faults: FAULTS,
      walk: (world, random) => direct(new Interruptions(world, random, lost)),
    }, count);
  return [
    plan("interrupted ballots", (run) => run.interruptRivals(), runs),
    plan("an outage during a ballot", (run) => run.interruptForLong(), Math.ceil(runs / 2)),
  ];
}

class Interruptions extends Director {
  readonly #lost: readonly number[];
  readonly #survivors: readonly number[];
  /** By id of a command whose client waits: its node. */
  readonly #open = new Map<string, number>();

  constructor(world: World, random: Random, lost: readonly NodeId[]) {
    super(world, random);
    this.#lost = lost.map((id) => world.indexOf(id));
    this.#survivors = this.nodes.filter((node) => !this.#lost.includes(node));
    world.watchReplies((id) => this.#open.delete(id));
  }

  override propose(node: number): void {
    // A script names a command after its step.
    this.#open.set(`c${this.world.step + 1}`, node);
    super.propose(node);
  }

  override restart(node: number): void {
    super.restart(node);
    for (const [id, at] of this.#open) if (at === node) this.#open.delete(id);
  }

  /** Lets proposers take turns. Then their delayed messages reach nodes that may have restarted. */
  interruptRivals(): void {
    const { random } = this;
    const turns = random.between(1, 3);
    for (let turn = 1; turn <= turns; turn++) {
      const group = this.#drawGroup(random.pick(this.nodes));
      const { step } = this.world;
      if (!this.#isWaiting(group[0]) || random.chance(0.3)) this.propose(group[0]);
      this.#play(group, step, random.chance(turn === turns ? 0.4 : 0.85));
      if (random.chance(0.2)) this.restart(random.pick(group));
    }
    if (random.chance(0.2)) this.#idle();
    if (random.chance(0.7)) this.replayRequests();
    this.#recover(random.between(0, 2));
  }

  /** Interrupts a ballot for minutes, lets it go on for a moment, and interrupts it again. */
  interruptForLong(): void {
    const { random } = this;
    const group = this.#drawGroup(random.pick(this.#survivors));
    const [proposer] = group;
    this.propose(proposer);
    this.#play(group, 0, true);
    if (random.chance(0.25)) this.#retryInVain(group.slice(0, this.nodes.length >> 1));
    const isDown = random.chance(0.15);
    if (isDown) this.#script("crash", proposer);
    runScript(this.world, `wait ${OUTAGE_MS}ms`);
    if (isDown) {
      this.restart(proposer);
      this.propose(proposer);
    }
    this.#play(group, 0, true);
    this.#recover(random.chance(0.8) ? 0 : 1);
  }

  /** Draws the nodes that can reach each other in a turn. The proposer is the first. */
  #drawGroup(proposer: number): number[] {
    const quorum = this.drawQuorum(proposer);
    return this.random.chance(0.7) ? quorum : [...new Set([...quorum, ...this.nodes])];
  }

  /** Runs the events that a group has caused since a step, perhaps only up to a random message. */
  #play(group: readonly number[], afterStep: number, isInterrupted: boolean): void {
    const { world, random } = this;
    const stop = isInterrupted ? random.pick(STOPS) : "never";
    let stopsLeft = random.chance(0.6) ? 1 : random.between(1, group.length);
    for (let count = 0; count < EVENTS_PER_NODE_MAX * group.length && !world.isOver; count++) {
      const next = this.#findNext(group, afterStep);
      if (next === undefined) return;
      world.advanceTo(next.atMs);
      if (next.kind === "timer") {
        const { idleSteps } = world;
        world.fire(next);
        if (world.idleSteps > idleSteps) world.advanceTo(world.nowMs + IDLE_GAP_MS);
      } else if (readMessage(next.payload)?.type === stop && --stopsLeft === 0) {
        if (random.chance(0.15)) this.deliver(next, random.between(1, 4));
        return;
      } else {
        if (readPhase(next) && random.chance(0.2)) this.holdBack(world.duplicate(next));
        world.deliver(next);
      }
    }
  }

  #findNext(group: readonly number[], afterStep: number): PendingEvent | undefined {
    const isNew = ({ causeStep }: PendingEvent) => causeStep > afterStep;
    const messages = this.listMessages(group, group).filter((each) => !this.late.has(each));
    const timers = group.flatMap((node) => [...this.world.states[node].timers.values()])
      .filter((timer) => isNew(timer) || timer.node === group[0] || !this.#isWaiting(timer.node));
    return [...messages.filter(isNew), ...timers].sort((one, other) => one.atMs - other.atMs)[0];
  }

  /** Lets minutes pass, in which the nodes' timers may fire. */
  #idle(): void {
    runScript(this.world, `wait ${OUTAGE_MS}ms`);
    for (const node of this.nodes) this.#script("timeout", node);
  }

  /** Cuts off a minority for long enough that it may give up on the others. */
  #retryInVain(minority: readonly number[]): void {
    const { world } = this;
    if (world.isOver || minority.length === 0) return;
    const others = this.nodes.filter((node) => !minority.includes(node));
    world.cut(minority, others);
    world.cut(others, minority);
    runScript(world, `run ${RETRYING_MS}ms\nheal`);
  }

  /** Ends the faults, most often after losing all messages. New clients then ask one by one. */
  #recover(clientCount: number): void {
    const { world, nodes } = this;
    for (const node of this.#lost) this.#script("crash", node);
    if (this.random.chance(0.75) && !world.isOver) {
      for (const message of this.listMessages(nodes, nodes)) world.drop(message);
    }
    if (clientCount === 0 || this.random.chance(0.5)) this.#settle();
    for (let count = 0; count < clientCount; count++) {
      this.propose(this.random.pick(this.#survivors));
      this.#settle();
    }
  }

  #settle(): void {
    const isWaiting = () => this.#survivors.some((node) => this.#isWaiting(node));
    for (let ms = 0; ms < ANSWER_MS && isWaiting() && !this.world.isOver; ms += SETTLE_SLICE_MS) {
      this.world.settle(SETTLE_SLICE_MS);
    }
  }

  #isWaiting(node: number): boolean {
    return [...this.#open.values()].includes(node);
  }

  #script(verb: string, node: number): void {
    runScript(this.world, `${verb} ${this.world.nodes[node]}?`);
  }
}
