import type { Command, Context, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";

export const GROUPS = ["Berlin", "Madrid"];
export const CONTROLLER = "Config";
export const CUSTOMER = "Ana";
export const RETRY_DELAY_MS = 280;
const PAUSE_MS = 50;

interface Configuration {
  readonly number: number;
  readonly owner: NodeId;
  /** True if the old owner hands over its record of done commands along with the data. */
  readonly movesRecord: boolean;
}

export interface Shard {
  /** The data: the customer's bill. A group only adds to it, and never looks at its items. */
  readonly bill: readonly { readonly coffee: number; readonly group: NodeId }[];
  /** The record of done commands. */
  readonly done: readonly number[];
}

/** Coffees are numbered from 1. The number is the command's idempotency key. */
export type ShardMessage =
  | { readonly type: "pay" | "receipt" | "wrong group"; readonly coffee: number }
  | { readonly type: "configuration"; readonly configuration: Configuration }
  | { readonly type: "shard"; readonly shard: Shard };

/** Publishes a configuration whenever the reader moves the shard. */
class ControllerNode implements Node {
  configuration: Configuration = { number: 0, owner: GROUPS[0], movesRecord: false };
  movesRecord = false;

  constructor(private readonly context: Context) {}

  onCommand({ body }: Command): void {
    if (body === "move the record too") {
      this.movesRecord = true;
      return;
    }
    const { number, owner } = this.configuration;
    const configuration = {
      number: number + 1,
      owner: findOtherGroup(owner),
      movesRecord: this.movesRecord,
    };
    this.configuration = configuration;
    for (const group of GROUPS) this.context.send(group, { type: "configuration", configuration });
  }
}

/**
 * One node that stands for a whole group. It never crashes, its messages to the other group always
 * arrive, and a move starts only after the previous one has ended.
 */
class GroupNode implements Node {
  shard: Shard | undefined;
  /** The last coffee whose retry this group found in the record. */
  repeatedCoffee: number | undefined;
  /** True once the record has stopped a retry of a command that the other group carried out. */
  hasUsedMovedRecord = false;

  constructor(private readonly context: Context) {
    if (context.id === GROUPS[0]) this.shard = { bill: [], done: [] };
  }

  onMessage(_from: NodeId, message: ShardMessage): void {
    if (message.type === "pay") this.charge(message.coffee);
    else if (message.type === "shard") this.shard = message.shard;
    else if (message.type === "configuration") this.handOver(message.configuration);
  }

  private charge(coffee: number): void {
    const { shard, context } = this;
    if (shard === undefined) return context.send(CUSTOMER, { type: "wrong group", coffee });
    if (shard.done.includes(coffee)) {
      this.repeatedCoffee = coffee;
      this.hasUsedMovedRecord ||= shard.bill.at(-1)!.group !== context.id;
    } else {
      const bill = [...shard.bill, { coffee, group: context.id }];
      this.shard = { bill, done: [...shard.done, coffee] };
    }
    context.send(CUSTOMER, { type: "receipt", coffee });
  }

  private handOver({ owner, movesRecord }: Configuration): void {
    if (this.shard === undefined || owner === this.context.id) return;
    const shard = movesRecord ? this.shard : { ...this.shard, done: [] };
    this.shard = undefined;
    this.context.send(owner, { type: "shard", shard });
  }
}

/** Pays for one coffee after another, and repeats each payment until she has its receipt. */
class CustomerNode implements Node {
  coffee = 0;
  isWaiting = false;
  /** The group that she takes for the shard's owner. */
  private group = GROUPS[0];

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("next", PAUSE_MS);
  }

  onTimer(name: string): void {
    if (name === "next") this.coffee++;
    this.pay();
  }

  onMessage(from: NodeId, { type }: ShardMessage): void {
    if (type === "wrong group") {
      this.group = findOtherGroup(from);
      return this.pay();
    }
    this.isWaiting = false;
    this.context.clearTimer("retry");
    this.context.setTimer("next", PAUSE_MS);
  }

  private pay(): void {
    this.isWaiting = true;
    this.context.send(this.group, { type: "pay", coffee: this.coffee });
    this.context.setTimer("retry", RETRY_DELAY_MS);
  }
}

/** Engine options of two groups, the controller and a customer whose bill is in the shard. */
export const SHARD_GROUPS = {
  nodes: [CONTROLLER, ...GROUPS, CUSTOMER],
  spawn: (context: Context): Node =>
    context.id === CONTROLLER
      ? new ControllerNode(context)
      : context.id === CUSTOMER
      ? new CustomerNode(context)
      : new GroupNode(context),
  seed: 1,
  faults: { delayMs: [50, 50] as const },
};

export const readController = (world: World) => findProgram<ControllerNode>(world, CONTROLLER)!;
export const readCustomer = (world: World) => findProgram<CustomerNode>(world, CUSTOMER)!;
export const readGroup = (world: World, id: NodeId) => findProgram<GroupNode>(world, id)!;

export function findOtherGroup(group: NodeId): NodeId {
  return GROUPS.find((id) => id !== group)!;
}

/** Returns the group that serves the shard, unless the shard is on its way. */
export function findServingGroup(world: World): NodeId | undefined {
  return GROUPS.find((id) => readGroup(world, id).shard !== undefined);
}

/** True until the shard has arrived where the newest configuration wants it. */
export function isMoving(world: World): boolean {
  return findServingGroup(world) !== readController(world).configuration.owner;
}

/** Returns the coffees that are on the bill more than once. */
export function listDoubleCharges(world: World): number[] {
  const bill = GROUPS.flatMap((id) => readGroup(world, id).shard?.bill ?? []);
  return bill.map(({ coffee }) => coffee)
    .filter((coffee, index) => bill[index - 1]?.coffee === coffee);
}
