import { SteeredNetwork } from "../schedulers/steered_network.ts";
import { drawByMagnitude, SHORT_OUTAGE_MS_MAX } from "../schedulers/swarm/fault_mix.ts";
import type { Steering, SteeringOptions } from "../schedulers/swarm/swarm_run.ts";
import type { Moment, NodeId, Observation } from "../types.ts";
import { Random } from "../world/random.ts";
import type { CrashChooser, PendingEvent } from "../world/world.ts";
import { ActingLeaders } from "./acting_leaders.ts";
import { aimAtPromise } from "./broken_promises.ts";
import { RAFT_ADAPTER } from "./raft_adapter.ts";
import { majorityOf, readRaft } from "./raft_message.ts";

const REIGNS_MAX = 10;
/** Maximum time for which a leader stays after its last command. */
const REIGN_MS_MAX = 250;
const COMMAND_GAP_MS_MAX = 30;
/** Time for a node that has come back to refuse the leader's entries. */
const REFUSAL_MS_MAX = 400;

/**
 * A run in which one bare majority after another elects a leader. Each leader gets a few commands,
 * and is soon cut off or loses power. So the logs differ over many terms, as in figure 7 of the Raft
 * paper, which faults at random times hardly ever achieve.
 */
export class ShortReigns extends SteeredNetwork implements Steering {
  readonly #options: SteeringOptions;
  readonly #leaders = new ActingLeaders();
  /** Paused nodes keep their terms, while nodes that are only cut off start elections. */
  readonly #pausesOutsiders: boolean;
  readonly #hasCrashes: boolean;
  /** The nodes that are not part of the current majority. */
  #outsiders: readonly number[] = [];
  #isAiming = false;
  /** The nodes that have refused entries. */
  readonly #refusers = new Set<NodeId>();
  /** The node whose crash has ended the current reign. */
  #victim: number | undefined;

  constructor(options: SteeringOptions) {
    super(options.world, new Random(options.spec.seed, "reigns"));
    const { faults } = options.declared;
    this.#options = options;
    this.#pausesOutsiders = faults.includes("pause") && this.random.chance(0.7);
    this.#hasCrashes = faults.includes("torn crash");
  }

  observe(moment: Moment, observation: Observation): void {
    this.#leaders.observe(moment, observation);
    if (observation.kind !== "send") return;
    const message = readRaft(RAFT_ADAPTER, observation.message);
    if (message?.kind === "append reply" && !message.success) this.#refusers.add(moment.node);
  }

  steer(): void {
    const { random } = this;
    const fruitlessShare = random.pick([0.2, 0.5, 0.9]);
    let commandsLeft = this.#options.spec.commandCount;
    for (let left = random.between(2, REIGNS_MAX); left > 0 && this.#hasWorkLeft; left--) {
      const evenShare = Math.ceil(commandsLeft / left);
      const count = Math.min(commandsLeft, random.between(1, Math.max(1, 2 * evenShare - 1)));
      commandsLeft -= count;
      this.#runReign(count, random.chance(fruitlessShare));
    }
    const outsiders = this.#outsiders;
    this.#connect(this.nodes);
    if (outsiders.length > 0) this.#interruptCatchUp(random.pick(outsiders));
    this.returnAll();
  }

  protected override handle(event: PendingEvent): void {
    const { world } = this;
    const aim = this.#aim(event.node);
    if (!aim || this.isBlocked(event) || !this.canAct(event.node)) return super.handle(event);
    // A timer that comes late may be the one that syncs.
    const isLate = event.kind === "timer" && event.node === this.#leader &&
      this.#hasUnsynced(event.node) && this.random.chance(0.3);
    if (isLate) return void this.waiting.push(event);
    world.advanceTo(event.atMs);
    world[event.kind === "timer" ? "fire" : "deliver"](event, aim);
    this.#restartIfDown(event.node);
  }

  /** A fruitless reign ends before anybody hears of the leader's commands. */
  #runReign(commandCount: number, isFruitless: boolean): void {
    const { random } = this;
    this.#connect(this.#drawMajority());
    this.#isAiming = this.#hasCrashes && random.chance(0.3);
    this.#awaitLeader();
    if (!isFruitless && random.chance(0.3)) this.#runBriefly();
    const gapMsMax = isFruitless ? 0 : random.pick([0, COMMAND_GAP_MS_MAX]);
    for (let number = 0; number < commandCount; number++) {
      if (gapMsMax > 0) this.#runUntil(random.between(0, gapMsMax), () => false);
      this.#sendCommand();
    }
    if (this.#mayGoOn && random.chance(0.3)) this.deliverLate(this.#leader);
    this.#isAiming = this.#hasCrashes;
    if (!isFruitless) this.#runBriefly();
    this.#isAiming = false;
  }

  /** A node that has just come back refuses entries, and then hears nothing until it times out. */
  #interruptCatchUp(node: number): void {
    const { world, random } = this;
    const hasRefused = (): boolean => this.#refusers.has(world.nodes[node]);
    this.#refusers.clear();
    this.#runUntil(REFUSAL_MS_MAX, hasRefused);
    if (!hasRefused()) return;
    if (this.#hasCrashes && random.chance(0.3)) this.restart(node);
    for (const other of this.nodes) this.block(other, node);
    this.#runUntil(Math.min(world.findLastTimerMs(node), SHORT_OUTAGE_MS_MAX), () => false);
    this.#connect(this.nodes);
  }

  /** Mostly draws the nodes that know least, and leaves out the leader. */
  #drawMajority(): number[] {
    const { random, nodes } = this;
    const deposed = random.chance(0.85) ? this.#leader : undefined;
    const ignorant = random.chance(0.8) ? [this.#victim ?? [], this.#outsiders].flat() : [];
    const others = random.shuffle(nodes).filter((node) => node !== deposed);
    return [...new Set(ignorant.concat(others, nodes))].slice(0, majorityOf(nodes.length));
  }

  /** Lets only these nodes reach each other. What the others have missed comes late, or never. */
  #connect(majority: readonly number[]): void {
    const { world, nodes } = this;
    this.#victim = undefined;
    this.#outsiders = nodes.filter((node) => !majority.includes(node));
    for (const node of this.#pausesOutsiders ? nodes : []) {
      const { isPaused } = world.states[node];
      if (world.isOver || isPaused !== majority.includes(node)) continue;
      world[isPaused ? "resume" : "pause"](node);
    }
    this.unblock(this.random.pick(["lost", "late"]));
    for (const outsider of this.#outsiders) {
      for (const node of majority) {
        this.block(outsider, node);
        this.block(node, outsider);
      }
    }
  }

  #sendCommand(): void {
    const leader = this.#leader;
    const next = leader !== undefined && this.#mayGoOn && this.#options.commands.take(leader);
    if (!next) return;
    this.world.command(leader, next.command, this.#aim(leader));
    this.#restartIfDown(leader);
  }

  #aim(node: number): CrashChooser | undefined {
    return this.#isAiming ? aimAtPromise(this.random, this.#hasUnsynced(node)) : undefined;
  }

  #hasUnsynced(node: number): boolean {
    return this.world.states[node].process.unsynced.size > 0;
  }

  #restartIfDown(node: number): void {
    if (this.world.isRunning(node)) return;
    this.#victim = node;
    this.restart(node);
  }

  #awaitLeader(): void {
    this.#runUntil(SHORT_OUTAGE_MS_MAX, () => this.#leader !== undefined);
  }

  #runBriefly(): void {
    this.#runUntil(drawByMagnitude(this.random, 4, REIGN_MS_MAX), () => false);
  }

  #runUntil(forMs: number, isDone: () => boolean): void {
    this.run(forMs, () => !this.#mayGoOn || isDone());
  }

  /** The newest leader, if it is part of the majority. */
  get #leader(): number | undefined {
    const leader = this.world.indexOf(this.#leaders.newest ?? "");
    return leader < 0 || this.#outsiders.includes(leader) ? undefined : leader;
  }

  get #hasWorkLeft(): boolean {
    return !this.world.isOver && this.world.work < this.#options.spec.workMax;
  }

  get #mayGoOn(): boolean {
    return this.#hasWorkLeft && this.#victim === undefined;
  }
}
