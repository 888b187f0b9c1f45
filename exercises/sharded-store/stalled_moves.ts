import {
  type PendingEvent,
  type Plan,
  planWalks,
  type Random,
  SteeredNetwork,
  type World,
} from "@/engine/mod.ts";
import type { GroupId } from "./api.ts";
import {
  ANSWERED_WITHIN_MS,
  ARRIVED_WITHIN_MS,
  createAdd,
  createCluster,
  createGet,
  createPut,
} from "./cluster.ts";
import { applyMove, CONTROLLER, type Move } from "./controller.ts";
import { SHUT_DOWN } from "./group_server.ts";
import { CONFIGS_MAX } from "./world.ts";

/** Shard 0 moves first, while each group has another one to serve. */
const CLUSTER = createCluster(["n2", "n3"], ["n2", "n2", "n3"]);

/** The moment at which a move stalls: a link fails after `arrived` of its messages. */
interface Stall {
  readonly from: GroupId;
  readonly to: GroupId;
  readonly arrived: number;
}

/** The first two steps on each link, which fit pushing and pulling. A log is a link, too. */
export const STALLS: readonly Stall[] = [["n2", "n3"], ["n3", "n2"], ["n2", "n2"], ["n3", "n3"]]
  .flatMap(([from, to]) => [0, 1].map((arrived) => ({ from, to, arrived })));

/** Duration of each half of an outage. `moving_shards.ts` has longer ones, but skips most timers. */
const HALF_MS = 30_000;
/** Work after which a half ends early. Only programs with very short timers reach it. */
const HALF_WORK_MAX = 2_500;
/** Time in which most programs finish a move, or get as far as they can. */
const MOVE_MS = 600;
/** Time between the commands of a stream: less than the task's suggestion for retries. */
const GAP_MS = 90;

/** The public methods of `Run` that play a whole run. */
type Story = "moveAfterOutage" | "recoverUnderLoad" | "shutDownSender";

/** Creates a plan with one run, in which a move stalls. Default: at a random one of the `STALLS`. */
export function planStall(name: string, story: Story, stall?: Stall): Plan {
  const walk = (world: World, random: Random): void =>
    new Run(world, random, stall ?? random.pick(STALLS))[story]();
  return planWalks(name, { ...CLUSTER, walk }, 1);
}

class Run extends SteeredNetwork {
  readonly #stall: Stall;
  #config = CLUSTER.firstConfig;
  #commandCount = 0;

  constructor(world: World, random: Random, stall: Stall) {
    super(world, random);
    this.#stall = stall;
  }

  /** A long wait, a used-up count or a flag may show only in the moves after the outage. */
  moveAfterOutage(): void {
    this.#stallMove();
    this.#outlast();
    this.#recover();
    this.#moveAgain();
    this.#recover();
  }

  recoverUnderLoad(): void {
    this.#stallMove();
    this.#recover(GAP_MS);
  }

  /** The move stays stuck at this step for good. The other group must serve its other shard. */
  shutDownSender(): void {
    this.#stallMove();
    this.command(this.#stall.from, SHUT_DOWN);
    this.#recover();
  }

  /** Moves shard 0 to n3, as far as the stall allows. */
  #stallMove(): void {
    this.#writeEverywhere();
    this.run(MOVE_MS);
    this.#publish({ 0: "n3" });
    const { from, to, arrived } = this.#stall;
    this.blockAfter(from, to, { count: arrived, withinMs: MOVE_MS });
    this.run(MOVE_MS);
  }

  /** Lets all timers run, while clients and the controller carry on. */
  #outlast(): void {
    const { world, random } = this;
    for (const to of [{ 1: "n3" }, random.pick<Move["to"]>([{}, { 0: "n2" }, { 2: "n2" }])]) {
      const workMax = world.work + HALF_WORK_MAX;
      this.run(HALF_MS, () => world.work >= workMax);
      this.#writeEverywhere();
      if (random.chance(0.5)) this.#publish(to);
    }
    this.run(MOVE_MS);
    // The outage ends just after a retry, when a group that backs off has the longest wait ahead.
    this.#loseMessages();
    const workMax = world.work + HALF_WORK_MAX / 10;
    this.run(HALF_MS, () => this.#listStalled().length > 0 || world.work >= workMax);
  }

  /** Ends the outage, and expects every shard at its owner. `gapMs` adds a stream of commands. */
  #recover(gapMs?: number): void {
    this.#loseMessages();
    this.#settleAmongWrites(ARRIVED_WITHIN_MS, gapMs);
    for (const [shard, owner] of this.#config.owners.entries()) {
      this.command(owner, createGet(this.#nextId(), shard));
      this.command(owner, createPut(this.#nextId(), shard, shard));
    }
    this.#settleAmongWrites(ANSWERED_WITHIN_MS, gapMs);
  }

  /** Moves shards back and forth as often as the task allows, and loses the first attempts. */
  #moveAgain(): void {
    this.block(this.#stall.from, this.#stall.to);
    for (let { number } = this.#config; number < CONFIGS_MAX - 1; number++) {
      const group = number % 2 === 0 ? "n2" : "n3";
      this.#publish({ 0: group, 1: group });
    }
    // Only this move shows a group that is far behind, but happens to hold the other two shards.
    this.#publish({ 2: this.#config.owners[2] === "n2" ? "n3" : "n2" });
    this.run(MOVE_MS);
  }

  #listStalled(): PendingEvent[] {
    const { from, to } = this.#stall;
    return this.listMessages([this.world.indexOf(from)], [this.world.indexOf(to)]);
  }

  #loseMessages(): void {
    for (const message of this.#listStalled()) if (!this.world.isOver) this.world.drop(message);
  }

  #settleAmongWrites(forMs: number, gapMs: number | undefined): void {
    if (gapMs === undefined) return this.settle(forMs);
    for (let leftMs = forMs; leftMs > 0; leftMs -= gapMs) {
      this.#writeEverywhere();
      this.settle(Math.min(gapMs, leftMs));
    }
  }

  /** Sends each group a write for shard 0, and one for its other shard. */
  #writeEverywhere(): void {
    for (const [group, shard] of [["n2", 0], ["n2", 1], ["n3", 0], ["n3", 2]] as const) {
      this.command(group, createAdd(this.#nextId(), 1, shard));
    }
  }

  #publish(to: Move["to"]): void {
    const move: Move = { op: "move", to };
    this.#config = applyMove(this.#config, move);
    this.command(CONTROLLER, move);
  }

  #nextId(): string {
    return `c${++this.#commandCount}`;
  }
}
