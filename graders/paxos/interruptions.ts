// hidden: truthlab-hidden-7f3a
/**
 * Runs in which ballots are interrupted at any point, and the nodes must then recover. Between the
 * interruptions, events follow time, so programs can use any messages and timers of their own.
 */
import {
  CLOCK_DRIFT_MAX,
  type Context,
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
      spawn: (context, program) => cluster.spawn(watchAnswers(context), program),
      walk: (world, random) => direct(new Interruptions(world, random, lost)),
    }, count);
  return [
    plan("interrupted ballots", (run) => run.interruptRivals(), runs),
    plan("an outage during a ballot", (run) => run.interruptForLong(), Math.ceil(runs / 2)),
  ];
}

/** By node: the ids of its waiting commands, and the context that its program gets. */
const watched = new WeakMap<Context, { waiting: Set<string>; context: Context }>();

/** Lets a run see a node's answers, so that it can end once no client waits. */
function watchAnswers(context: Context): Context {
  if (!watched.has(context)) {
    const waiting = new Set<string>();
    const reply: Context["reply"] = (id, result) => {
      context.reply(id, result);
      waiting.delete(id);
    };
    watched.set(context, { waiting, context: { ...context, reply } });
  }
  const node = watched.get(context)!;
  node.waiting.clear();
  return node.context;
}

class Interruptions {
  readonly #world: World;
  readonly #random: Random;
  readonly #director: Director;
  readonly #lost: readonly number[];
  readonly #survivors: readonly number[];
  readonly #majority: number;
  /** Duplicates that wait for a later part of the run. */
  readonly #copies = new Set<PendingEvent>();

  constructor(world: World, random: Random, lost: readonly NodeId[]) {
    this.#world = world;
    this.#random = random;
    this.#director = new Director(world, random);
    this.#lost = lost.map((id) => world.indexOf(id));
    this.#survivors = this.#director.nodes.filter((node) => !this.#lost.includes(node));
    this.#majority = Math.floor(world.nodes.length / 2) + 1;
  }

  /** Lets proposers take turns. Then their delayed messages reach nodes that may have restarted. */
  interruptRivals(): void {
    const random = this.#random;
    const director = this.#director;
    const turns = random.between(1, 3);
    for (let turn = 1; turn <= turns; turn++) {
      const group = this.#drawGroup(random.pick(director.nodes));
      const { step } = this.#world;
      if (this.#waitingAt(group[0]).size === 0 || random.chance(0.3)) this.#propose(group[0]);
      this.#play(group, step, random.chance(turn === turns ? 0.4 : 0.85));
      if (random.chance(0.2)) director.restart(random.pick(group));
    }
    if (random.chance(0.2)) this.#idle();
    if (random.chance(0.7)) director.replayRequests();
    this.#recover(random.between(0, 2));
  }

  /** Interrupts a ballot for minutes, lets it go on for a moment, and interrupts it again. */
  interruptForLong(): void {
    const random = this.#random;
    const group = this.#drawGroup(random.pick(this.#survivors));
    const [proposer] = group;
    this.#propose(proposer);
    this.#play(group, 0, true);
    if (random.chance(0.25)) this.#retryInVain(group.slice(0, this.#majority - 1));
    const isDown = random.chance(0.15);
    if (isDown) this.#script("crash", proposer);
    runScript(this.#world, `wait ${OUTAGE_MS}ms`);
    if (isDown) {
      this.#director.restart(proposer);
      this.#propose(proposer);
    }
    this.#play(group, 0, true);
    this.#recover(random.chance(0.8) ? 0 : 1);
  }

  /** Draws the nodes that can reach each other in a turn. The proposer is the first. */
  #drawGroup(proposer: number): number[] {
    const others = this.#random.shuffle(this.#director.nodes).filter((node) => node !== proposer);
    return [
      proposer,
      ...others.slice(0, this.#random.chance(0.7) ? this.#majority - 1 : undefined),
    ];
  }

  /** Runs the events that a group has caused since a step, perhaps only up to a random message. */
  #play(group: readonly number[], afterStep: number, isInterrupted: boolean): void {
    const world = this.#world;
    const random = this.#random;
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
        if (random.chance(0.15)) this.#director.deliver(next, random.between(1, 4));
        return;
      } else {
        if (readPhase(next) && random.chance(0.2)) this.#copies.add(world.duplicate(next));
        world.deliver(next);
      }
    }
  }

  #findNext(group: readonly number[], afterStep: number): PendingEvent | undefined {
    let next: PendingEvent | undefined;
    for (const event of this.#world.queue.items) {
      if (event.isGone || !group.includes(event.node) || this.#copies.has(event)) continue;
      const isNew = event.causeStep > afterStep;
      const mayHappen = event.kind === "timer"
        ? isNew || event.node === group[0] || this.#waitingAt(event.node).size === 0
        : isNew && group.includes(event.from);
      if (mayHappen && (next === undefined || event.atMs < next.atMs)) next = event;
    }
    return next;
  }

  /** Lets minutes pass, in which the nodes' timers may fire. */
  #idle(): void {
    runScript(this.#world, `wait ${OUTAGE_MS}ms`);
    for (const node of this.#director.nodes) this.#script("timeout", node);
  }

  /** Cuts off a minority for long enough that it may give up on the others. */
  #retryInVain(minority: readonly number[]): void {
    const world = this.#world;
    if (world.isOver || minority.length === 0) return;
    const others = this.#director.nodes.filter((node) => !minority.includes(node));
    world.cut(minority, others);
    world.cut(others, minority);
    runScript(world, `run ${RETRYING_MS}ms\nheal`);
  }

  /** Ends the faults, most often after losing all messages. New clients then ask one by one. */
  #recover(clientCount: number): void {
    const world = this.#world;
    const { nodes } = this.#director;
    for (const node of this.#lost) this.#script("crash", node);
    if (this.#random.chance(0.75) && !world.isOver) {
      for (const message of this.#director.listMessages(nodes, nodes)) world.drop(message);
    }
    if (clientCount === 0 || this.#random.chance(0.5)) this.#settle();
    for (let count = 0; count < clientCount; count++) {
      this.#propose(this.#random.pick(this.#survivors));
      this.#settle();
    }
  }

  #settle(): void {
    const isWaiting = () => this.#survivors.some((node) => this.#waitingAt(node).size > 0);
    for (let ms = 0; ms < ANSWER_MS && isWaiting() && !this.#world.isOver; ms += SETTLE_SLICE_MS) {
      this.#world.settle(SETTLE_SLICE_MS);
    }
  }

  #propose(node: number): void {
    // A script names a command after its step.
    this.#waitingAt(node).add(`c${this.#world.step + 1}`);
    this.#director.propose(node);
  }

  #waitingAt(node: number): Set<string> {
    return watched.get(this.#world.states[node].process.context)!.waiting;
  }

  #script(verb: string, node: number): void {
    runScript(this.#world, `${verb} ${this.#world.nodes[node]}?`);
  }
}
