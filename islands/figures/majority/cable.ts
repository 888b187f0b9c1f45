import type { Context, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import { CUSTOMERS } from "../kit/lamp_sale/customer_node.ts";
import { type VoteMessage, VotingShopNode } from "./voting_shop.ts";

/** Returns whether this many votes sell the lamp, or undefined if the learner's code fails. */
export type IsEnough = (votes: number, members: number) => boolean | undefined;

/** Messages on the cable. Pings only show how far it reaches. */
export type CableMessage = VoteMessage | { readonly type: "ping"; readonly buyer: NodeId };

/** Time that a message needs from one node to the next. */
export const HOP_MS = 12;
const PING_INTERVAL_MS = 150;

/**
 * A shop that also passes messages along the cable. A command crashes or restarts the shop, but its
 * piece of the cable keeps working, which a crash of the whole node would not allow.
 */
class ShopOnCableNode extends VotingShopNode {
  isDown = false;

  constructor(context: Context, private readonly neighbors: readonly NodeId[]) {
    super(context);
  }

  onCommand(): void {
    this.isDown = !this.isDown;
  }

  override onMessage(from: NodeId, message: CableMessage): void {
    if (message.type === "ask" && !this.isDown) super.onMessage(from, message);
    const next = this.neighbors.find((neighbor) => neighbor !== from)!;
    if (next === message.buyer || !CUSTOMERS.includes(next)) this.context.send(next, message);
  }
}

/** The result of asking all shops once. */
export interface Count {
  readonly votes: number;
  readonly isEnough: ReturnType<IsEnough>;
}

/** A customer at one end of the cable. Asks all shops, waits for their answers, and counts. */
export class BuyerNode implements Node {
  isAsking = false;
  /** Votes that have arrived since the last request. */
  votes = 0;
  count: Count | undefined;

  constructor(
    private readonly context: Context,
    private readonly nearestShop: NodeId,
    private readonly members: number,
    private readonly isEnough: IsEnough,
  ) {}

  onStart(): void {
    this.context.send(this.nearestShop, { type: "ping", buyer: this.context.id });
    this.context.setTimer("ping", PING_INTERVAL_MS);
  }

  onCommand(): void {
    if (this.isAsking) return;
    [this.isAsking, this.votes, this.count] = [true, 0, undefined];
    this.context.send(this.nearestShop, { type: "ask", buyer: this.context.id });
    // The farthest shop's answer arrives one hop earlier.
    this.context.setTimer("count", (2 * this.members + 1) * HOP_MS);
  }

  onMessage(_from: NodeId, { type }: CableMessage): void {
    if (type === "yes") this.votes++;
  }

  onTimer(name: string): void {
    if (name === "ping") return this.onStart();
    this.isAsking = false;
    this.count = { votes: this.votes, isEnough: this.isEnough(this.votes, this.members) };
  }
}

/** Returns a function that creates the shops and their two customers. */
export function createSpawn(shops: readonly NodeId[], isEnough: IsEnough) {
  const cable = [CUSTOMERS[0], ...shops, CUSTOMERS[1]];
  return (context: Context): Node => {
    const place = cable.indexOf(context.id);
    const neighbors = cable.filter((_, index) => Math.abs(index - place) === 1);
    return shops.includes(context.id)
      ? new ShopOnCableNode(context, neighbors)
      : new BuyerNode(context, neighbors[0], shops.length, isEnough);
  };
}

export const listShops = (world: World) => world.nodes.slice(0, -CUSTOMERS.length);

export function isShopDown(world: World, shop: NodeId): boolean {
  return findProgram<ShopOnCableNode>(world, shop)!.isDown;
}

export function readBuyer(world: World, customer: NodeId): BuyerNode {
  return findProgram<BuyerNode>(world, customer)!;
}

/** Returns the customers whose votes were enough. */
export function listOwners(world: World): NodeId[] {
  return CUSTOMERS.filter((customer) => readBuyer(world, customer).count?.isEnough);
}
