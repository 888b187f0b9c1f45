// hidden: truthlab-hidden-7f3a
import {
  drawByMagnitude,
  OUTAGE_MS_MAX,
  type Plan,
  type Random,
  readProgramConstants,
  ValueDraws,
  type World,
} from "@/engine/mod.ts";
import {
  ANSWERED_WITHIN_MS,
  ARRIVED_WITHIN_MS,
  type Cluster,
} from "@/exercises/sharded-store/cluster.ts";
import { SHUT_DOWN } from "@/exercises/sharded-store/group_server.ts";
import { planLimitedWalks } from "./plan_limited_walks.ts";
import { UnrulyNetwork } from "./unruly_network.ts";
import { type Order, Workload } from "./workload.ts";

/** Plans runs with many moves and faults, which end with a search for wrong values. */
export function planAudits(name: string, cluster: Cluster, runs: number): Plan {
  return planRuns(name, cluster, runs, (run, random) => {
    run.makeTrouble(random.between(6, ORDERS_MAX));
    run.audit();
  });
}

/** Plans runs with many moves and faults, after which the groups must recover in time. */
export function planRecoveries(name: string, cluster: Cluster, runs: number): Plan {
  return planRuns(name, cluster, runs, (run, random) => {
    // Later faults and moves often wake up a group that is stuck, so many runs are short.
    run.makeTrouble(drawByMagnitude(random, 2, ORDERS_MAX));
    if (random.chance(0.6)) run.interruptMove();
    run.recover();
  });
}

/** Plans runs in which a move is stuck for minutes, at any of its stages. */
export function planOutages(name: string, cluster: Cluster, runs: number): Plan {
  return planRuns(name, cluster, runs, (run, random) => {
    run.makeTrouble(random.pick([0, 0, 3]));
    run.stallMove();
    run.recover();
  });
}

function planRuns(
  name: string,
  cluster: Cluster,
  runs: number,
  play: (run: Run, random: Random) => void,
): Plan {
  const walk = (world: World, random: Random): void =>
    play(new Run(world, random, cluster), random);
  return planLimitedWalks(name, { ...cluster, walk }, runs);
}

/** Maximum number of commands and moves during the faults. */
const ORDERS_MAX = 50;

/** Work after which a run has no more faults, so that a wasteful program takes no longer. */
const TROUBLE_WORK_MAX = 2_000;

/** Times between two actions. The short ones end in the middle of a move. */
const GAPS_MS = [0, 0, 2, 5, 10, 15, 25, 50, 120, 250];

/** In a long outage, all nodes pause for this long again and again, which saves most retries. */
const PAUSE_MS = 2_500;

class Run {
  readonly #world: World;
  readonly #random: Random;
  readonly #network: UnrulyNetwork;
  readonly #workload: Workload;

  constructor(world: World, random: Random, cluster: Cluster) {
    this.#world = world;
    this.#random = random;
    this.#network = new UnrulyNetwork(world, random);
    const values = new ValueDraws(random, readProgramConstants(""));
    this.#workload = new Workload(cluster, random, values);
  }

  makeTrouble(orderCount: number): void {
    const world = this.#world;
    const random = this.#random;
    const moveShare = random.pick([0.1, 0.2, 0.4]);
    const crashShare = random.pick([0, 0.05, 0.2]);
    const blockShare = random.pick([0, 0.1, 0.25]);
    const releaseShare = random.pick([0, 0.1, 0.3]);
    for (let left = orderCount; left > 0 && world.work < TROUBLE_WORK_MAX; left--) {
      this.#send([this.#workload.next(moveShare)]);
      this.#network.runFor(random.pick(GAPS_MS));
      if (random.chance(crashShare)) this.#changeLeader(this.#pickGroup());
      if (random.chance(blockShare)) this.#blockLinks();
      else if (random.chance(0.12)) this.#network.unblock();
      if (random.chance(releaseShare)) this.#network.release(random.pick([0.1, 0.3, 1]));
    }
  }

  /** Begins a last move, and may change a leader in the middle of it. */
  interruptMove(): void {
    const random = this.#random;
    if (!this.#workload.canMove) return;
    this.#send([this.#workload.drawMove()]);
    this.#network.runFor(drawByMagnitude(random, 8, 400));
    if (random.chance(0.7)) this.#changeLeader(this.#pickGroup());
  }

  /** Interrupts a handover for minutes. Clients and the controller may carry on meanwhile. */
  stallMove(): void {
    const random = this.#random;
    const network = this.#network;
    const workload = this.#workload;
    this.#ask(workload.writeAll());
    const { order, groups } = workload.drawHandover();
    this.#send([order]);
    network.runFor(1_000, random.between(0, 9));
    network.calmDown();
    const pair = random.shuffle(groups.map((group) => this.#world.indexOf(group)));
    const endMs = this.#world.nowMs + OUTAGE_MS_MAX;
    this.#separate(pair[0], pair[1]);
    for (let count = random.pick([0, 0, 1, 2]); count > 0; count--) {
      network.runFor(600);
      this.#ask(workload.writeAll());
      this.#linger(random.pick([0, 15_000, 70_000]));
      if (random.chance(0.4)) this.#separate(random.pick(pair), this.#pickGroup());
      if (random.chance(0.2)) this.#changeLeader(random.pick(pair));
      this.#send([workload.drawHandover().order]);
    }
    this.#linger(endMs - this.#world.nowMs - 45_000);
    this.#ask([...workload.readEverywhere(), ...workload.writeAll()]);
    // The outage ends just after a retry, when a group that backs off has the longest wait ahead.
    const { blockedCount } = network;
    while (network.blockedCount === blockedCount && this.#world.nowMs < endMs - 2 * PAUSE_MS) {
      this.#linger(PAUSE_MS);
    }
    if (random.chance(0.7)) network.unblock("lost");
  }

  /** Reads all keys after each thing that may spoil them: late messages, retries and crashes. */
  audit(): void {
    const workload = this.#workload;
    this.#network.calmDown();
    this.#network.runFor(500);
    this.#ask(workload.writeAll());
    this.#network.release(1);
    this.#network.runFor(150);
    this.#ask(workload.readAll());
    this.#ask(workload.retrySome());
    this.#ask(workload.readEverywhere());
    for (let group = 1; group < this.#world.nodes.length; group++) this.#changeLeader(group);
    this.#ask([...workload.readAll(), ...workload.readEverywhere()]);
  }

  /** Lets all shards arrive. Then shuts a group down, which may leave further moves stuck. */
  recover(): void {
    const random = this.#random;
    const workload = this.#workload;
    this.#network.calmDown();
    this.#network.release(1);
    this.#settle(ARRIVED_WITHIN_MS);
    this.#demand([...workload.retrySome(), ...workload.readAll()]);
    this.#send([{ node: this.#world.nodes[this.#pickGroup()], body: SHUT_DOWN }]);
    for (let count = random.between(0, 2); count > 0 && workload.canMove; count--) {
      this.#send([workload.drawMove()]);
      this.#network.runFor(random.pick(GAPS_MS));
    }
    if (random.chance(0.5)) this.#changeLeader(this.#pickGroup());
    this.#demand([...workload.writeAll(), ...workload.readAll()]);
  }

  /** Blocks one link into a group, or all of them but its log. */
  #blockLinks(): void {
    const to = this.#pickGroup();
    const senders = [...this.#world.nodes.keys()];
    const chosen = this.#random.chance(0.8)
      ? [this.#random.pick(senders)]
      : senders.filter((from) => from !== to);
    for (const from of chosen) this.#network.block(from, to);
  }

  /** Blocks the link to another group, both directions, the group's log, or all its links. */
  #separate(group: number, other: number): void {
    const everyLink = [...this.#world.nodes.keys()].flatMap((at) => [[group, at], [at, group]]);
    const oneWay = [[group, other]];
    const choices = [oneWay, oneWay, [...oneWay, [other, group]], [[group, group]], everyLink];
    for (const [from, to] of this.#random.pick(choices)) this.#network.block(from, to);
  }

  #linger(forMs: number): void {
    for (let leftMs = forMs; leftMs > 0; leftMs -= PAUSE_MS) {
      this.#world.advanceTo(this.#world.nowMs + PAUSE_MS - 30);
      this.#network.runFor(30);
    }
  }

  #pickGroup(): number {
    return this.#random.between(1, this.#world.nodes.length - 1);
  }

  #changeLeader(group: number): void {
    if (this.#world.isOver) return;
    this.#world.crash(group, false);
    this.#world.restart(group);
  }

  #ask(orders: readonly Order[]): void {
    this.#send(orders);
    this.#network.runFor(60);
  }

  #demand(orders: readonly Order[]): void {
    this.#send(orders);
    this.#settle(ANSWERED_WITHIN_MS);
  }

  #settle(forMs: number): void {
    if (!this.#world.isOver) this.#world.settle(forMs);
  }

  #send(orders: readonly Order[]): void {
    const world = this.#world;
    for (const { node, body } of orders) {
      if (world.isOver) return;
      const command = { id: `c${world.step + 1}`, client: "client", body: body as never };
      world.command(world.indexOf(node), command);
    }
  }
}
