import type { Context, Node, NodeId } from "@/engine/types.ts";
import type { MessageLook, Tone } from "@/lib/scene/looks.ts";

/** Names of the shops. A figure takes as many as it needs. */
export const SHOPS = ["Berlin", "Paris", "Rome", "Oslo", "Madrid", "Porto"];

/** Color of each customer, and of the votes for them. */
export const CUSTOMER_TONES: Readonly<Record<NodeId, Tone>> = { Ana: "accent", Ben: "warn" };

/** A customer's request for a shop's vote, or the shop's answer. */
export type VoteMessage = { readonly type: "ask" | "yes" | "no"; readonly buyer: NodeId };

/** A shop with one vote. The first customer who asks gets it. */
export class VotingShopNode implements Node {
  votedFor: NodeId | undefined;

  constructor(protected readonly context: Context) {}

  onMessage(from: NodeId, { buyer }: VoteMessage): void {
    this.votedFor ??= buyer;
    this.context.send(from, { type: this.votedFor === buyer ? "yes" : "no", buyer });
  }
}

/** Requests are small dots. Only answers have a name. */
export function styleVoteMessage({ type, buyer }: VoteMessage): MessageLook {
  if (type === "ask") return { tone: CUSTOMER_TONES[buyer] };
  return { name: type, tone: type === "yes" ? CUSTOMER_TONES[buyer] : "bad" };
}
