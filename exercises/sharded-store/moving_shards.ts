import {
  digest,
  drawByMagnitude,
  type FaultShares,
  OUTAGE_MS_MAX,
  type PendingEvent,
  type Plan,
  planWalks,
  type Random,
  readProgramConstants,
  SteeredNetwork,
  ValueDraws,
  type World,
} from "@/engine/mod.ts";
import { ANSWERED_WITHIN_MS, ARRIVED_WITHIN_MS, type Cluster } from "./cluster.ts";
import { SHUT_DOWN } from "./group_server.ts";
import { type Order, Workload } from "./workload.ts";

/** The public methods of `Run` that play a whole run. */
type Story = "audit" | "recoverFromTrouble" | "stallMove" | "repeatMove" | "repeatAfterRestart";

export function planMoves(name: string, cluster: Cluster, story: Story, runs: number): Plan {
  const walk = (world: World, random: Random): void => new Run(world, random, cluster)[story]();
  return planWalks(name, { ...cluster, walk, meanWorkMax: MEAN_WORK_MAX }, runs);
}

/** Ordinary programs stay below this. One with a very short timer would run out of CPU time. */
export const MEAN_WORK_MAX = 1_500;

/** Maximum number of commands and moves during the faults. */
const ORDERS_MAX = 50;

/** Work after which a run has no more faults, so that a wasteful program takes no longer. */
const TROUBLE_WORK_MAX = 2_000;

/** Times between two actions. The short ones end in the middle of a move. */
const GAPS_MS = [0, 0, 2, 5, 10, 15, 25, 50, 120, 250];

const FATES = ["arrive", "arrive", "lost", "late"] as const;

/** In a long outage, all nodes pause for this long again and again, which saves most retries. */
const PAUSE_MS = 2_500;

/** A stale handover does harm only several moves later, which the swarm rarely waits for. */
class Run extends SteeredNetwork {
  readonly #workload: Workload;
  /** Contents that have arrived. Copies of retries would crowd out the others. */
  readonly #seen = new Set<number>();
  readonly #answeredIds = new Set<string>();
  /** Numbers of the groups' messages and entries that have come due, and met a blocked link. */
  #sentCount = 0;
  #blockedCount = 0;

  constructor(world: World, random: Random, cluster: Cluster) {
    super(world, random, 100);
    this.shares = {
      lost: random.pick([0, 0, 0.1, 0.3]),
      late: random.pick([0, 0, 0.1, 0.3]),
      copied: random.pick([0, 0.3, 1]),
      torn: random.pick([0, 0, 0.03, 0.1]),
    };
    world.watchReplies((id) => this.#answeredIds.add(id));
    const values = new ValueDraws(random, readProgramConstants(""));
    this.#workload = new Workload(cluster, random, values);
  }

  #makeTrouble(orderCount: number): void {
    const { world, random } = this;
    const moveShare = random.pick([0.1, 0.2, 0.4]);
    const crashShare = random.pick([0, 0.05, 0.2]);
    const blockShare = random.pick([0, 0.1, 0.25]);
    const releaseShare = random.pick([0, 0.1, 0.3]);
    for (let left = orderCount; left > 0 && world.work < TROUBLE_WORK_MAX; left--) {
      this.#send([this.#workload.next(moveShare)]);
      this.#runFor(random.pick(GAPS_MS));
      if (random.chance(crashShare)) this.restart(this.#pickGroup());
      if (random.chance(blockShare)) this.#blockLinks();
      else if (random.chance(0.12)) this.unblock(random.pick(FATES));
      if (random.chance(releaseShare)) this.deliverLate(undefined, random.pick([0.1, 0.3, 1]));
    }
  }

  /** Has many moves and faults, and may change a leader in the middle of a last move. */
  recoverFromTrouble(): void {
    const { random } = this;
    // Later faults and moves often wake up a group that is stuck, so many runs are short.
    this.#makeTrouble(drawByMagnitude(random, 2, ORDERS_MAX));
    if (random.chance(0.6) && this.#workload.canMove) {
      this.#send([this.#workload.drawMove()]);
      this.#runFor(drawByMagnitude(random, 8, 400));
      if (random.chance(0.7)) this.restart(this.#pickGroup());
    }
    this.#recover();
  }

  /**
   * Repeats a move, and loses one of its stages while the old messages arrive again. No leader
   * changes during the move, since a new one would start all over.
   */
  repeatMove(restartsBefore = false): void {
    const { random } = this;
    const workload = this.#workload;
    this.shares = { copied: 1 };
    this.#ask(workload.writeAll());
    const { order, groups: [from, to] } = workload.drawHandover();
    this.#send([order]);
    // After an odd number of further moves, the next one goes the same way as the first.
    for (let left = random.pick([1, 1, 1, 3]); left > 0; left--) {
      this.#runFor(random.pick([150, 500, 500]));
      this.#send([...random.chance(0.3) ? workload.writeAll() : [], workload.moveBack()]);
    }
    this.#runFor(500);
    this.shares = {};
    if (restartsBefore) { for (const group of [from, to]) this.restart(group); }
    this.#send([workload.moveBack()]);
    const [sender, receiver] = random.pick([
      [from, to],
      [from, to],
      [to, from],
      [from, from],
      [to, to],
    ]);
    this.blockAfter(sender, receiver, { count: random.pick([0, 0, 1, 2]), withinMs: 500 });
    this.#runFor(random.pick([30, 250]));
    this.deliverLate();
    this.#runFor(random.pick([30, 250]));
    if (random.chance(0.3)) this.#send([workload.drawMove()]);
    this.unblock("lost");
    this.#recover();
  }

  /** New leaders may number their messages as the old ones did. */
  repeatAfterRestart(): void {
    this.repeatMove(true);
  }

  /** Interrupts a handover for minutes. Clients and the controller may carry on meanwhile. */
  stallMove(): void {
    const { random } = this;
    const workload = this.#workload;
    this.#makeTrouble(random.pick([0, 0, 3]));
    this.#ask(workload.writeAll());
    const { order, groups } = workload.drawHandover();
    this.#send([order]);
    const sentCountMax = this.#sentCount + random.between(0, 9);
    this.run(1_000, () => this.#sentCount >= sentCountMax);
    this.#calmDown();
    const pair = random.shuffle(groups.map((group) => this.world.indexOf(group)));
    const endMs = this.world.nowMs + OUTAGE_MS_MAX;
    this.#separate(pair[0], pair[1]);
    for (let count = random.pick([0, 0, 1, 2]); count > 0; count--) {
      this.#runFor(600);
      this.#ask(workload.writeAll());
      this.#linger(random.pick([0, 15_000, 70_000]));
      if (random.chance(0.4)) this.#separate(random.pick(pair), this.#pickGroup());
      if (random.chance(0.2)) this.restart(random.pick(pair));
      this.#send([workload.drawHandover().order]);
    }
    this.#linger(endMs - this.world.nowMs - 45_000);
    this.#ask([...workload.readEverywhere(), ...workload.writeAll()]);
    // The outage ends just after a retry, when a group that backs off has the longest wait ahead.
    const blockedCount = this.#blockedCount;
    while (this.#blockedCount === blockedCount && this.world.nowMs < endMs - 2 * PAUSE_MS) {
      this.#linger(PAUSE_MS);
    }
    if (random.chance(0.7)) this.unblock("lost");
    this.#recover();
  }

  /** Reads all keys after each thing that may spoil them: late messages, retries and crashes. */
  audit(): void {
    const workload = this.#workload;
    this.#makeTrouble(this.random.between(6, ORDERS_MAX));
    this.#calmDown();
    this.#runFor(500);
    const answerCount = this.#answeredIds.size;
    this.#ask(workload.retryElsewhere(this.#answeredIds));
    if (this.#answeredIds.size > answerCount) this.#ask(workload.readAll());
    this.#ask(workload.writeAll());
    this.deliverLate();
    this.#runFor(150);
    this.#ask(workload.readAll());
    this.#ask(workload.retrySome());
    this.#ask(workload.readEverywhere());
    for (let group = 1; group < this.world.nodes.length; group++) this.restart(group);
    this.#ask([...workload.readAll(), ...workload.readEverywhere()]);
  }

  /** Lets all shards arrive. Then shuts a group down, which may leave further moves stuck. */
  #recover(): void {
    const { random } = this;
    const workload = this.#workload;
    this.#calmDown();
    this.settle(ARRIVED_WITHIN_MS);
    this.#demand([...workload.retrySome(), ...workload.readAll()]);
    this.#send([{ node: this.world.nodes[this.#pickGroup()], body: SHUT_DOWN }]);
    for (let count = random.between(0, 2); count > 0 && workload.canMove; count--) {
      this.#send([workload.drawMove()]);
      this.#runFor(random.pick(GAPS_MS));
    }
    if (random.chance(0.5)) this.restart(this.#pickGroup());
    this.#demand([...workload.writeAll(), ...workload.readAll()]);
  }

  protected override handle(event: PendingEvent): void {
    // The controller has the index 0, and a timer has no sender.
    if (event.from > 0) this.#sentCount++;
    if (event.from > 0 && this.isBlocked(event)) this.#blockedCount++;
    super.handle(event);
  }

  protected override sharesOf({ payload, node }: PendingEvent): FaultShares {
    if (!this.shares.copied) return this.shares;
    const isNew = this.#seen.size < this.#seen.add(digest(payload) ^ node).size;
    return isNew ? this.shares : { ...this.shares, copied: 0 };
  }

  /** Causes no more faults. The late messages stay behind. */
  #calmDown(): void {
    this.shares = {};
    this.unblock(this.random.pick(FATES));
  }

  #runFor(forMs: number): void {
    const untilMs = this.world.nowMs + forMs;
    this.run(forMs);
    this.world.advanceTo(untilMs);
  }

  /** Blocks one link into a group, or all of them but its log. */
  #blockLinks(): void {
    const to = this.#pickGroup();
    const chosen = this.random.chance(0.8)
      ? [this.random.pick(this.nodes)]
      : this.nodes.filter((from) => from !== to);
    for (const from of chosen) this.block(from, to);
  }

  /** Blocks the link to another group, both directions, the group's log, or all its links. */
  #separate(group: number, other: number): void {
    const everyLink = this.nodes.flatMap((at) => [[group, at], [at, group]]);
    const oneWay = [[group, other]];
    const choices = [oneWay, oneWay, [...oneWay, [other, group]], [[group, group]], everyLink];
    for (const [from, to] of this.random.pick(choices)) this.block(from, to);
  }

  #linger(forMs: number): void {
    for (let leftMs = forMs; leftMs > 0; leftMs -= PAUSE_MS) {
      this.world.advanceTo(this.world.nowMs + PAUSE_MS - 30);
      this.#runFor(30);
    }
  }

  #pickGroup(): number {
    return this.random.between(1, this.world.nodes.length - 1);
  }

  #ask(orders: readonly Order[]): void {
    this.#send(orders);
    this.#runFor(60);
  }

  #demand(orders: readonly Order[]): void {
    this.#send(orders);
    this.settle(ANSWERED_WITHIN_MS);
  }

  #send(orders: readonly Order[]): void {
    for (const { node, body } of orders) this.command(node, body);
  }
}
