import type { Context, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";

export const CUSTOMERS = ["Ana", "Ben"];
export const SHARDS = ["Lamps", "Bulbs"];
const SEQUENCER = "Log";
/** Time between two sales. Each ends before the next begins, even over slow links. */
const SALE_MS = 290;
/** Time from the start of a sale until each customer buys. */
const PURCHASE_DELAYS_MS = [10, 40];

/** A customer's transaction, which buys the lamp and the bulb of one sale. */
export interface Purchase {
  readonly customer: NodeId;
  /** Number of the sale, from 0. */
  readonly sale: number;
  /** Position in the log, from 1. Absent if the purchase did not go through the log. */
  readonly position?: number;
}

/** Buys in every sale: directly from the shards, or through the log after the reader's command. */
class CustomerNode implements Node {
  wantsLog = false;
  /** True if the current sale goes through the log. Both customers switch in the same sale. */
  usesLog = false;
  private sale = -1;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.onTimer("sale");
  }

  onCommand(): void {
    this.wantsLog = true;
  }

  onTimer(name: string): void {
    const { context } = this;
    if (name === "buy") {
      const purchase = { customer: context.id, sale: this.sale };
      for (const id of this.usesLog ? [SEQUENCER] : SHARDS) context.send(id, purchase);
      return;
    }
    this.sale++;
    this.usesLog = this.wantsLog;
    context.setTimer("buy", PURCHASE_DELAYS_MS[CUSTOMERS.indexOf(context.id)]);
    context.setTimer("sale", SALE_MS);
  }
}

/** One node that stands for a replicated log: it numbers the purchases, and executes none. */
class SequencerNode implements Node {
  private position = 0;

  constructor(private readonly context: Context) {}

  onMessage(_from: NodeId, purchase: Purchase): void {
    const position = ++this.position;
    for (const id of SHARDS) this.context.send(id, { ...purchase, position });
  }
}

/** Has one item in each sale, and gives it to the first purchase that it executes. */
class ShardNode implements Node {
  /** The successful purchase of each sale. */
  readonly sales: Purchase[] = [];
  private nextPosition = 1;
  /** Purchases that have arrived before their turn, by position. */
  private readonly waiting = new Map<number, Purchase>();

  onMessage(_from: NodeId, purchase: Purchase): void {
    if (purchase.position === undefined) return this.execute(purchase);
    this.waiting.set(purchase.position, purchase);
    while (this.waiting.has(this.nextPosition)) {
      this.execute(this.waiting.get(this.nextPosition)!);
      this.waiting.delete(this.nextPosition++);
    }
  }

  private execute(purchase: Purchase): void {
    this.sales[purchase.sale] ??= purchase;
  }
}

/** Engine options of two customers, a log and two shards. */
export const LAMP_AND_BULB = {
  nodes: [...CUSTOMERS, SEQUENCER, ...SHARDS],
  spawn: (context: Context): Node =>
    context.id === SEQUENCER
      ? new SequencerNode(context)
      : SHARDS.includes(context.id)
      ? new ShardNode()
      : new CustomerNode(context),
  seed: 1,
  faults: { delayMs: [30, 30] as const },
};

export const DIRECT_LINKS = [[0, 3], [0, 4], [1, 3], [1, 4]] as const;
export const LOG_LINKS = [[0, 2], [1, 2], [2, 3], [2, 4]] as const;

export const readCustomer = (world: World) => findProgram<CustomerNode>(world, CUSTOMERS[0])!;
export const readSales = (world: World, id: NodeId) => findProgram<ShardNode>(world, id)!.sales;

export interface SaleResult {
  readonly lampBuyer: NodeId;
  readonly bulbBuyer: NodeId;
  readonly usedLog: boolean;
}

/** Returns the results of the sales that both shards have executed. */
export function listResults(world: World): SaleResult[] {
  const [lamps, bulbs] = SHARDS.map((id) => readSales(world, id));
  return lamps.slice(0, bulbs.length).map(({ customer, position }, sale) => ({
    lampBuyer: customer,
    bulbBuyer: bulbs[sale].customer,
    usedLog: position !== undefined,
  }));
}

export function isSplit({ lampBuyer, bulbBuyer }: SaleResult): boolean {
  return lampBuyer !== bulbBuyer;
}
