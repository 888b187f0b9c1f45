// hidden: truthlab-hidden-7f3a
import {
  type Node,
  type NodeId,
  type PendingEvent,
  type Plan,
  planWalks,
  type Random,
  readProgramConstants,
  type Scenario,
  ValueDraws,
  type World,
} from "@/engine/mod.ts";
import type { Command, View } from "@/exercises/primary-backup/api.ts";
import { cluster, RECOVERED_WITHIN_MS } from "@/exercises/primary-backup/cluster.ts";
import { PING_TIMER, type ServerHost } from "@/exercises/primary-backup/server_host.ts";
import {
  nameSilenceTimer,
  VIEW_SERVICE_ID,
  type ViewService,
} from "@/exercises/primary-backup/view_service.ts";
import { Workload } from "./workload.ts";

interface AttackOptions {
  readonly serverCount: number;
  readonly runs: number;
}

/** Creates a plan whose runs are chosen by a function that controls an `Adversary`. */
export function planAttack(
  name: string,
  { serverCount, runs }: AttackOptions,
  attack: (adversary: Adversary) => void,
): Plan {
  const scenario = cluster(serverCount);
  return planWalks(name, {
    ...scenario,
    spawn: recordReplies(scenario.spawn),
    walk: (world, random) => attack(new Adversary(world, random)),
  }, runs);
}

/** By node: the ids that it has answered since the adversary last looked. A walk has no observer. */
const repliesByNode = new WeakMap<Node, string[]>();

function recordReplies(spawn: Scenario["spawn"]): Scenario["spawn"] {
  return (context, program) => {
    const ids: string[] = [];
    const reply = Object.freeze((id: string, result: unknown) => {
      context.reply(id, result);
      ids.push(id);
    });
    const node = spawn({ ...context, reply }, program);
    repliesByNode.set(node, ids);
    return node;
  };
}

/** Maximum number of late messages. */
const LATE_MAX = 60;
/** Work after which a run's messages and timers stand still, since some programs never rest. */
const WORK_MAX = 20_000;

/**
 * Controls the network and the view service's timeouts in one run. Servers ping and count as failed
 * only when it says so. Without the idle pings, a run with several failovers takes few steps.
 */
export class Adversary {
  readonly workload: Workload;
  readonly servers: readonly NodeId[];
  /** Share of the messages between servers of which a copy stays in the network. */
  copyShare = 0;
  /** Share of the messages between servers that become late instead of arriving. */
  lateShare = 0;
  readonly #world: World;
  /** Links, such as `n2>n3`. */
  readonly #blocked = new Set<string>();
  /** Events that wait for a blocked link or a paused server. */
  #held: PendingEvent[] = [];
  /** Messages that arrive only through `deliverLate`. */
  readonly #late = new Set<PendingEvent>();
  /** Events that have left the world's queue, and may not have happened yet. */
  readonly #taken = new Set<PendingEvent>();

  constructor(world: World, readonly random: Random) {
    this.#world = world;
    this.servers = world.nodes.slice(1);
    const values = new ValueDraws(random, readProgramConstants(""));
    this.workload = new Workload(random, values, random.pick([1, 2, 3]));
  }

  /** The view service's current view. */
  get view(): View {
    return this.#service.record.view;
  }

  get isAcknowledged(): boolean {
    return this.#service.record.isAcknowledged;
  }

  /** True as soon as the primary has acknowledged the view, before the view service hears of it. */
  get hasPrimaryAcknowledged(): boolean {
    return this.#hostOf(this.view.primary).acknowledged === this.view.number;
  }

  /** Returns the servers that are the primary of the last view that they know. */
  listPrimaries(): NodeId[] {
    return this.servers.filter((server) => this.#hostOf(server).view?.primary === server);
  }

  send(server: NodeId, command: Command | undefined): void {
    if (command === undefined || !this.#canAct(server)) return;
    const node = this.#world.indexOf(server);
    this.workload.recordAttempt(server, command);
    this.#world.command(node, { id: command.id, client: "client", body: command as never });
    this.#collectReplies(node);
  }

  /** Sends commands to the current primary, and waits for their answers. */
  ask(...commands: readonly (Command | undefined)[]): void {
    for (const command of commands) this.send(this.view.primary, command);
    const { open } = this.workload;
    this.run(RECOVERED_WITHIN_MS, () => commands.every((each) => !each || !open.has(each.id)));
  }

  /** Lets messages arrive and the servers' own timers fire, in order of time. */
  run(forMs: number, isDone = () => false): void {
    const world = this.#world;
    const untilMs = world.nowMs + forMs;
    while (!world.isOver && world.work < WORK_MAX && !isDone()) {
      if ((world.queue.peek()?.atMs ?? Infinity) > untilMs) return;
      const event = world.queue.pop()!;
      if (!event.isGone) this.#handle(event);
    }
  }

  /** Like `run`, for a number of steps in which something happens. */
  runSteps(count: number, isDone = () => false): void {
    const countSteps = () => this.#world.step - this.#world.idleSteps;
    const lastStep = countSteps() + count;
    this.run(300, () => countSteps() >= lastStep || isDone());
  }

  /** Holds the messages on a one-way link. */
  block(from: NodeId, to: NodeId): void {
    this.#blocked.add(`${from}>${to}`);
  }

  /** Opens all links. Held messages arrive now, in any order, or late, or never. */
  unblock(fate: "arrive" | "late" | "lost"): void {
    this.#blocked.clear();
    for (const event of this.random.shuffle(this.#held.splice(0))) {
      if (event.isGone || this.#world.isOver) continue;
      if (fate === "arrive" || event.kind === "timer") this.#handle(event);
      else if (fate === "late") this.#keepLate(event);
      else this.#world.drop(event);
    }
  }

  /** Delivers the late messages to a server, or a random share of them. Copies stay behind. */
  deliverLate(server: NodeId, share = 1): void {
    const late = [...this.#late].filter(({ node }) => this.#world.nodes[node] === server);
    for (const message of this.random.chance(0.5) ? late : this.random.shuffle(late)) {
      if (!this.#canAct(server) || !this.random.chance(share)) continue;
      this.#late.delete(message);
      this.#deliver(message, this.copyShare);
    }
  }

  /** Makes the view service time out on a server, which stays silent until `ping`. */
  suspect(server: NodeId | null): void {
    if (server !== null) this.#fire(VIEW_SERVICE_ID, nameSilenceTimer(server));
  }

  ping(server: NodeId): void {
    this.#fire(server, PING_TIMER);
  }

  restart(server: NodeId): void {
    if (this.#world.isOver) return;
    this.#world.crash(this.#world.indexOf(server), false);
    this.#world.restart(this.#world.indexOf(server));
  }

  /** Pauses a server while something happens, and stops its clock for that time. */
  freeze(server: NodeId, meanwhile: () => void): void {
    const world = this.#world;
    const [node, startMs] = [world.indexOf(server), world.nowMs];
    if (world.isOver) return;
    world.pause(node);
    meanwhile();
    if (world.isOver) return;
    world.resume(node);
    this.skew(server, startMs - world.nowMs);
  }

  skew(server: NodeId, byMs: number): void {
    if (!this.#world.isOver) this.#world.skew(this.#world.indexOf(server), byMs);
  }

  /** Lets all servers ping, and waits until the view is acknowledged. */
  stabilize(): void {
    for (const server of this.servers) this.ping(server);
    this.run(25);
    this.awaitAcknowledgment();
  }

  awaitAcknowledgment(): void {
    this.run(RECOVERED_WITHIN_MS, () => this.isAcknowledged);
  }

  /** Ends all faults, as `World.settle` does. The adversary's own time is then over. */
  settle(forMs: number): void {
    const world = this.#world;
    for (const event of this.#taken) if (!event.isGone) world.queue.push(event);
    this.#taken.clear();
    if (!world.isOver) world.settle(forMs);
    for (const server of this.servers) this.#collectReplies(world.indexOf(server));
  }

  get #service(): ViewService {
    return this.#world.states[0].process.node as ViewService;
  }

  #hostOf(server: NodeId): ServerHost {
    return this.#world.states[this.#world.indexOf(server)].process.node as ServerHost ?? {};
  }

  #canAct(node: NodeId): boolean {
    return !this.#world.isOver && !this.#world.states[this.#world.indexOf(node)].isPaused;
  }

  #handle(event: PendingEvent): void {
    const { nodes, states } = this.#world;
    const { kind, from, node, name } = event;
    const isSkipped = kind === "timer" ? node === 0 || name === PING_TIMER : this.#late.has(event);
    const isHeld = states[node].isPaused ||
      (kind === "message" && this.#blocked.has(`${nodes[from]}>${nodes[node]}`));
    if (isSkipped || isHeld) {
      this.#taken.add(event);
      if (!isSkipped) this.#held.push(event);
    } else if (kind === "timer") this.#fire(nodes[node], name);
    else if (from === 0 || node === 0) this.#deliver(event, this.copyShare / 4);
    else if (this.random.chance(this.lateShare)) {
      this.#taken.add(event);
      this.#keepLate(event);
    } else this.#deliver(event, this.copyShare);
  }

  #deliver(message: PendingEvent, copyShare: number): void {
    const world = this.#world;
    world.advanceTo(message.atMs);
    if (this.random.chance(copyShare)) this.#keepLate(world.duplicate(message));
    world.deliver(message);
    this.#collectReplies(message.node);
  }

  #keepLate(message: PendingEvent): void {
    this.#late.add(message);
    if (this.#late.size <= LATE_MAX) return;
    const lost = this.random.pick([...this.#late].slice(LATE_MAX / 3));
    this.#late.delete(lost);
    this.#world.drop(lost);
  }

  #fire(owner: NodeId, name: string): void {
    const node = this.#world.indexOf(owner);
    const timer = this.#world.states[node].timers.get(name);
    if (timer === undefined || !this.#canAct(owner)) return;
    this.#world.advanceTo(timer.atMs);
    this.#world.fire(timer);
    this.#collectReplies(node);
  }

  #collectReplies(node: number): void {
    const ids = repliesByNode.get(this.#world.states[node].process.node!) ?? [];
    for (const id of ids.splice(0)) this.workload.recordAnswer(id);
  }
}
