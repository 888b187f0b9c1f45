import type { Context, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";

export const CUSTOMER = "Ana";

/** Orders are numbered from 1. To stay simple, `copy` and `stored` carry a server's whole list. */
export type DatabaseMessage =
  | { readonly type: "order" | "receipt"; readonly order: number }
  | { readonly type: "copy" | "stored"; readonly orders: readonly number[] }
  | { readonly type: "promoted" };

export type Replication = "asynchronous" | "synchronous";

const COPY_INTERVAL_MS = 70;
const RETRY_DELAY_MS = 130;

/**
 * A database server. The first one starts as the primary. After a crash, every server starts as a
 * standby, so that a failover cannot cause split brain.
 */
class ServerNode implements Node {
  isPrimary = false;
  private orders: readonly number[];
  /** The order that waits for a standby's answer. */
  private unconfirmedOrder: number | undefined;

  constructor(
    private readonly context: Context,
    private readonly replication: Replication,
    isFirst: boolean,
  ) {
    const savedOrders = context.load("orders") as number[] | undefined;
    this.isPrimary = isFirst && savedOrders === undefined;
    this.orders = savedOrders ?? [];
  }

  onStart(): void {
    this.store(this.orders);
    if (this.isPrimary) this.sendCopies();
  }

  /** Promotes this server. The reader does this with a click, while there is no primary. */
  onCommand(): void {
    this.isPrimary = true;
    this.context.send(CUSTOMER, { type: "promoted" });
    this.sendCopies();
  }

  onTimer(): void {
    this.sendCopies();
  }

  onMessage(from: NodeId, message: DatabaseMessage): void {
    if (!this.isPrimary) {
      if (message.type !== "copy") return;
      this.store(message.orders);
      this.context.send(from, { type: "stored", orders: message.orders });
    } else if (message.type === "order") this.accept(message.order);
    else if (message.type === "stored") this.confirmIfAmong(message.orders);
  }

  private accept(order: number): void {
    if (!this.orders.includes(order)) this.store([...this.orders, order]);
    this.unconfirmedOrder = order;
    this.sendCopies();
    if (this.replication === "asynchronous") this.confirmIfAmong(this.orders);
  }

  private confirmIfAmong(storedOrders: readonly number[]): void {
    const order = this.unconfirmedOrder;
    if (order === undefined || !storedOrders.includes(order)) return;
    this.context.send(CUSTOMER, { type: "receipt", order });
    this.unconfirmedOrder = undefined;
  }

  private store(orders: readonly number[]): void {
    this.orders = orders;
    this.context.save("orders", orders);
  }

  private sendCopies(): void {
    for (const peer of this.context.peers) {
      if (peer !== CUSTOMER) this.context.send(peer, { type: "copy", orders: this.orders });
    }
    this.context.setTimer("copy", COPY_INTERVAL_MS);
  }
}

/** A customer who orders when the reader clicks, and repeats the order until it is confirmed. */
class CustomerNode implements Node {
  receipts: readonly { readonly order: number; readonly server: NodeId }[] = [];
  openOrder: number | undefined;

  /** @param server The server that was the primary when the customer last heard. */
  constructor(private readonly context: Context, public server: NodeId) {}

  onCommand(): void {
    this.openOrder = this.receipts.length + 1;
    this.sendOrder();
  }

  onTimer(): void {
    this.sendOrder();
  }

  onMessage(from: NodeId, message: DatabaseMessage): void {
    if (message.type === "promoted") {
      this.server = from;
      this.sendOrder();
    } else if (message.type === "receipt" && message.order === this.openOrder) {
      this.receipts = [...this.receipts, { order: message.order, server: from }];
      this.openOrder = undefined;
    }
  }

  private sendOrder(): void {
    if (this.openOrder === undefined) return;
    this.context.send(this.server, { type: "order", order: this.openOrder });
    this.context.setTimer("retry", RETRY_DELAY_MS);
  }
}

/** Returns the engine options of a database with a customer, who places her first order by herself. */
export function createDatabaseSetup(servers: readonly NodeId[], replication: Replication) {
  return {
    nodes: [...servers, CUSTOMER],
    spawn: (context: Context): Node =>
      context.id === CUSTOMER
        ? new CustomerNode(context, servers[0])
        : new ServerNode(context, replication, context.id === servers[0]),
    seed: 1,
    faults: { delayMs: [26, 26] as const },
    opening: [{ atMs: 35, action: { kind: "command", node: servers.length, body: null } }] as const,
  };
}

export function readCustomer(world: World): CustomerNode {
  return findProgram<CustomerNode>(world, CUSTOMER)!;
}

export function listServers(world: World): NodeId[] {
  return world.nodes.filter((id) => id !== CUSTOMER);
}

/** Returns the primary, unless it is down. */
export function findPrimary(world: World): NodeId | undefined {
  return listServers(world).find((id) => findProgram<ServerNode>(world, id)?.isPrimary);
}

/** Returns the orders on a server's disk. */
export function readOrders(world: World, server: NodeId): readonly number[] {
  return world.states[world.indexOf(server)].process.read("orders") as number[];
}

/** Returns the orders that the customer has a receipt for, but that a server does not have. */
export function listMissingOrders(world: World, server: NodeId): number[] {
  const orders = readOrders(world, server);
  return readCustomer(world).receipts.map(({ order }) => order)
    .filter((order) => !orders.includes(order));
}

/** Returns the confirmed orders that the primary does not have. */
export function listLostOrders(world: World): number[] {
  const primary = findPrimary(world);
  return primary === undefined ? [] : listMissingOrders(world, primary);
}
