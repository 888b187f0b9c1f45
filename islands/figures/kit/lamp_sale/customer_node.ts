import type { Context, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";

export const CUSTOMERS = ["Ana", "Ben"];

export type SaleAnswer = "sold" | "sold out";
/** A message between a customer and a shop. */
export type SaleMessage =
  | { readonly type: "buy"; readonly buyer: NodeId }
  | { readonly type: SaleAnswer };

const RETRY_DELAY_MS = 110;

/**
 * A customer who buys the lamp when the reader clicks. Repeats the request until there is an
 * answer.
 */
export class CustomerNode implements Node {
  answer: "asking" | SaleAnswer | undefined;

  constructor(private readonly context: Context, private readonly shop: NodeId) {}

  onCommand(): void {
    this.answer = "asking";
    this.sendRequest();
  }

  onTimer(): void {
    this.sendRequest();
  }

  onMessage(_from: NodeId, { type }: { readonly type: SaleAnswer }): void {
    this.answer = type;
    this.context.clearTimer("retry");
  }

  private sendRequest(): void {
    this.context.send(this.shop, { type: "buy", buyer: this.context.id });
    this.context.setTimer("retry", RETRY_DELAY_MS);
  }
}

/**
 * Returns the shop's answer to a customer, or "asking" if it has not arrived yet. Undefined if the
 * customer has not tried to buy the lamp.
 */
export function readSaleAnswer(world: World, customer: NodeId): CustomerNode["answer"] {
  return findProgram<CustomerNode>(world, customer)?.answer;
}

/** Returns the customers who have a receipt for the lamp. */
export function listReceiptHolders(world: World): NodeId[] {
  return CUSTOMERS.filter((name) => readSaleAnswer(world, name) === "sold");
}
