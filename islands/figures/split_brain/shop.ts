import type { Context, Node, NodeId } from "@/engine/types.ts";
import { RaftNode } from "@/lib/raft_lab/raft_node.ts";
import type { RaftState } from "@/lib/raft_lab/raft_state.ts";
import { CustomerNode, CUSTOMERS, type SaleMessage } from "../kit/lamp_sale/customer_node.ts";

type RaftMessage = Parameters<RaftNode["onMessage"]>[1];
export type ShopMessage = RaftMessage | SaleMessage;

/**
 * A shop with a list of sales, replicated by Raft. Its leader adds the sales, and the first
 * customer on the list gets the lamp.
 */
class ShopNode extends RaftNode {
  private readonly state = this as unknown as RaftState;
  private leader: NodeId | undefined;
  /** This shop's customer, until the shop has answered them. */
  private customer: NodeId | undefined;

  constructor(context: Context) {
    super({ ...context, peers: context.peers.filter((peer) => !CUSTOMERS.includes(peer)) });
  }

  override onMessage(from: NodeId, message: ShopMessage): void {
    if (message.type === "buy") {
      if (message.buyer === from) this.customer = from;
      if (this.state.role === "leader") this.sellTo(message.buyer);
      else if (this.leader !== undefined) this.context.send(this.leader, message);
    } else {
      if (message.type === "AppendEntries") this.leader = from;
      super.onMessage(from, message as RaftMessage);
    }
    this.answer();
  }

  protected sellTo(buyer: NodeId): void {
    if (this.state.log.some(({ command }) => command === buyer)) return;
    this.onCommand({ id: buyer, client: buyer, body: buyer as never });
  }

  /** Answers this shop's customer as soon as the sale is committed. */
  private answer(): void {
    const { log, commitIndex } = this.state;
    const index = log.findIndex(({ command }) => command === this.customer);
    if (this.customer === undefined || index < 0 || index >= commitIndex) return;
    this.context.send(this.customer, { type: index === 0 ? "sold" : "sold out" });
    this.customer = undefined;
  }
}

/** A shop that needs no majority. If it hears no leader, it leads, and commits sales by itself. */
class LoneShopNode extends ShopNode {
  protected override quorum(): number {
    return 1;
  }

  protected override sellTo(buyer: NodeId): void {
    super.sellTo(buyer);
    this.commit((this as unknown as RaftState).log.length);
  }
}

/**
 * Returns a function that creates shops and customers. Without `needsMajority`, a leader commits
 * sales by itself.
 */
export function createSpawnWithShops({ needsMajority }: { readonly needsMajority: boolean }) {
  const Shop = needsMajority ? ShopNode : LoneShopNode;
  return (context: Context): Node => {
    const index = CUSTOMERS.indexOf(context.id);
    return index < 0 ? new Shop(context) as Node : new CustomerNode(context, SHOPS[index]);
  };
}

/** The shop of each customer, in the order of `CUSTOMERS`. */
const SHOPS = ["Berlin", "Madrid"];
