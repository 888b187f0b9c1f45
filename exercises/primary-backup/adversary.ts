import {
  type FaultShares,
  type NodeId,
  type PendingEvent,
  type Plan,
  planWalks,
  type Random,
  readProgramConstants,
  SteeredNetwork,
  ValueDraws,
  type World,
} from "@/engine/mod.ts";
import type { Command, View } from "./api.ts";
import { cluster, RECOVERED_WITHIN_MS } from "./cluster.ts";
import { PING_TIMER, type ServerHost } from "./server_host.ts";
import { nameSilenceTimer, VIEW_SERVICE_ID, type ViewService } from "./view_service.ts";
import { Workload } from "./workload.ts";

export type Move = (adversary: Adversary) => void;

/** Creates a plan whose runs are chosen by a function that controls an `Adversary`. */
export function planAttack(name: string, serverCount: number, runs: number, attack: Move): Plan {
  const walk = (world: World, random: Random): void => attack(new Adversary(world, random));
  return planWalks(name, { ...cluster(serverCount), walk }, runs);
}

/** Work after which a run's messages and timers stand still, since some programs never rest. */
const WORK_MAX = 20_000;
/** The view service is the first node of every cluster. */
const VIEW_SERVICE_INDEX = 0;
/** Time after which `runSteps` gives up, since the servers may have nothing left to do. */
const STEPS_MS_MAX = 300;
/** Time that `stabilize` leaves for the pings and their answers. */
const PING_ROUND_MS = 25;
/** The view service's messages are copied less often than the servers' own, by this factor. */
const VIEW_SERVICE_COPY_FACTOR = 1 / 4;

/**
 * Controls the network and the view service's timeouts in one run. Servers ping and count as failed
 * only when it says so. Without the idle pings, a run with several failovers takes few steps.
 */
export class Adversary extends SteeredNetwork {
  readonly workload: Workload;
  readonly servers: readonly NodeId[];
  /** Share of the messages between servers of which a copy stays in the network. */
  copyShare = 0;
  /** Share of the messages between servers that become late instead of arriving. */
  lateShare = 0;

  constructor(world: World, random: Random) {
    super(world, random);
    this.servers = world.nodes.filter((node) => node !== VIEW_SERVICE_ID);
    const values = new ValueDraws(random, readProgramConstants(""));
    this.workload = new Workload(random, values, random.pick([1, 2, 3]));
    world.watchReplies((id) => this.workload.recordAnswer(id));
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
    return this.#hostOf(this.view.primary)?.acknowledged === this.view.number;
  }

  /** Returns the servers that are the primary of the last view that they know. */
  listPrimaries(): NodeId[] {
    return this.servers.filter((server) => this.#hostOf(server)?.view?.primary === server);
  }

  send(server: NodeId, command: Command | undefined): void {
    if (command === undefined || !this.canAct(server)) return;
    this.workload.recordAttempt(server, command);
    this.command(server, command, command.id);
  }

  /** Sends commands to the current primary, and waits for their answers. */
  ask(...commands: readonly (Command | undefined)[]): void {
    for (const command of commands) this.send(this.view.primary, command);
    const { open } = this.workload;
    const isOpen = (command: Command | undefined) => command !== undefined && open.has(command.id);
    this.run(RECOVERED_WITHIN_MS, () => !commands.some(isOpen));
  }

  override run(forMs: number, isDone = () => false): void {
    super.run(forMs, () => this.world.work >= WORK_MAX || isDone());
  }

  /** Like `run`, for a number of steps in which something happens. */
  runSteps(count: number, isDone = () => false): void {
    const countSteps = () => this.world.step - this.world.idleSteps;
    const lastStep = countSteps() + count;
    this.run(STEPS_MS_MAX, () => countSteps() >= lastStep || isDone());
  }

  /** Makes the view service time out on a server, which stays silent until `ping`. */
  suspect(server: NodeId | null): void {
    if (server !== null) this.fire(VIEW_SERVICE_ID, nameSilenceTimer(server));
  }

  ping(server: NodeId): void {
    this.fire(server, PING_TIMER);
  }

  /** Pauses a server while something happens, and stops its clock for that time. */
  freeze(server: NodeId, meanwhile: () => void): void {
    const { world } = this;
    if (world.isOver) return;
    const node = world.indexOf(server);
    const startMs = world.nowMs;
    world.pause(node);
    meanwhile();
    if (world.isOver) return;
    world.resume(node);
    this.skew(server, startMs - world.nowMs);
  }

  skew(server: NodeId, byMs: number): void {
    if (!this.world.isOver) this.world.skew(this.world.indexOf(server), byMs);
  }

  /** Lets all servers ping, and waits until the view is acknowledged. */
  stabilize(): void {
    for (const server of this.servers) this.ping(server);
    this.run(PING_ROUND_MS);
    this.awaitAcknowledgment();
  }

  awaitAcknowledgment(): void {
    this.run(RECOVERED_WITHIN_MS, () => this.isAcknowledged);
  }

  protected override isManual({ node, name }: PendingEvent): boolean {
    return node === VIEW_SERVICE_INDEX || name === PING_TIMER;
  }

  protected override sharesOf({ from, node }: PendingEvent): FaultShares {
    const { copyShare: copied, lateShare: late } = this;
    const isBetweenServers = from !== VIEW_SERVICE_INDEX && node !== VIEW_SERVICE_INDEX;
    return isBetweenServers ? { copied, late } : { copied: copied * VIEW_SERVICE_COPY_FACTOR };
  }

  get #service(): ViewService {
    return this.world.states[VIEW_SERVICE_INDEX].process.node as ViewService;
  }

  /** Returns undefined while the server is down. */
  #hostOf(server: NodeId): ServerHost | undefined {
    return this.world.states[this.world.indexOf(server)].process.node as ServerHost | undefined;
  }
}
