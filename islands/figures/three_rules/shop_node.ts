import type { Command, Context, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";

/** How two shops with copies of one list decide who gets the lamp. */
export const CONFLICT_RULES = ["ask", "last", "merge"] as const;
export type ConflictRule = typeof CONFLICT_RULES[number];

interface Sale {
  readonly buyer: string;
  readonly atMs: number;
}

export type SaleAgreementMessage =
  | { readonly type: "ask" | "yes" | "no"; readonly sale: Sale }
  | { readonly type: "list"; readonly sales: readonly Sale[] };

const SYNC_INTERVAL_MS = 60;
const ANSWER_TIMEOUT_MS = 70;

/**
 * A shop that sells the last lamp. With `ask`, it sells only after the other shop has promised not
 * to. With `last` and `merge`, it checks only its own list. When two lists meet, `last` keeps the
 * later sale, and `merge` keeps both.
 */
export class ShopNode implements Node {
  sales: readonly Sale[] = [];
  /** This shop's customer, and the shop's answer. */
  buyer: string | undefined;
  answer: "sold" | "sold out" | "not now" | undefined;
  private readonly rule: ConflictRule;
  private readonly otherShop: NodeId;

  constructor(private readonly context: Context) {
    this.rule = readRule(context.id);
    this.otherShop = context.peers.find((peer) => readRule(peer) === this.rule)!;
  }

  onStart(): void {
    this.sync();
  }

  onCommand({ body }: Command): void {
    this.buyer = body as string;
    const sale = { buyer: this.buyer, atMs: this.context.now() };
    if (this.sales.length > 0) this.answer = "sold out";
    else if (this.rule !== "ask") this.sell(sale);
    else {
      this.context.send(this.otherShop, { type: "ask", sale });
      this.context.setTimer("timeout", ANSWER_TIMEOUT_MS);
    }
  }

  onTimer(name: string): void {
    if (name === "sync") this.sync();
    else this.answer = "not now";
  }

  onMessage(_from: NodeId, message: SaleAgreementMessage): void {
    if (message.type === "list") this.sales = this.mergeSales(message.sales);
    else if (message.type === "ask") this.answerRequest(message.sale);
    else if (this.answer === undefined) {
      this.context.clearTimer("timeout");
      if (message.type === "yes") this.sell(message.sale);
      else this.answer = "sold out";
    }
  }

  /**
   * Promises the other shop not to sell the lamp, or refuses. If both shops ask at the same time,
   * Berlin goes first.
   */
  private answerRequest(sale: Sale): void {
    const isAsking = this.buyer !== undefined && this.answer === undefined;
    const isLampFree = this.sales.length === 0 && !(isAsking && this.context.id < this.otherShop);
    if (isLampFree) this.sales = [sale];
    this.context.send(this.otherShop, { type: isLampFree ? "yes" : "no", sale });
  }

  private sell(sale: Sale): void {
    this.sales = [sale];
    this.answer = "sold";
    this.sync();
  }

  private mergeSales(others: readonly Sale[]): readonly Sale[] {
    const knownBuyers = this.sales.map(({ buyer }) => buyer);
    const allSales = [...this.sales, ...others.filter(({ buyer }) => !knownBuyers.includes(buyer))]
      .sort((one, other) => one.atMs - other.atMs);
    return this.rule === "last" ? allSales.slice(-1) : allSales;
  }

  private sync(): void {
    this.context.send(this.otherShop, { type: "list", sales: this.sales });
    this.context.setTimer("sync", SYNC_INTERVAL_MS);
  }
}

/** The shops' ids: two for each rule. */
export const SHOPS = CONFLICT_RULES.flatMap((
  _,
  index,
) => [`Berlin ${index + 1}`, `Madrid ${index + 1}`]);

function readRule(id: NodeId): ConflictRule {
  return CONFLICT_RULES[Number(id.split(" ")[1]) - 1];
}

/** Result of the sales of both shops under one rule. */
export interface RuleOutcome {
  readonly shops: readonly ShopNode[];
  /** Drawback that the rule has shown in this run; undefined if there was none yet. */
  readonly drawback: string | undefined;
}

export function readRuleOutcome(world: World, rule: ConflictRule): RuleOutcome {
  const shops = SHOPS.filter((id) => readRule(id) === rule)
    .map((id) => findProgram<ShopNode>(world, id)!);
  const buyers = shops.filter(({ answer }) => answer === "sold").map(({ buyer }) => buyer!);
  const isListed = (name: string) =>
    shops.some(({ sales }) => sales.some(({ buyer }) => buyer === name));
  const forgottenBuyer = buyers.find((name) => !isListed(name));
  let drawback: string | undefined;
  if (shops.every(({ answer }) => answer === "not now")) drawback = "Nobody got the lamp.";
  else if (forgottenBuyer !== undefined) drawback = `${forgottenBuyer} paid for nothing.`;
  else if (shops.every(({ sales }) => sales.length > 1)) drawback = "One lamp, two owners.";
  return { shops, drawback };
}
