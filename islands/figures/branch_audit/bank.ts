import type { Command, Context, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";

export const BRANCHES = ["Madrid", "Berlin", "Rome"];
/** The money in all branches and on all links. */
export const TOTAL = 300;
const TRANSFER_INTERVAL_MS = 50;

export type BankMessage =
  | { readonly type: "transfer"; readonly euros: number }
  | { readonly type: "marker"; readonly audit: number };

/** The reader's request to a branch. Audits are numbered, and run one at a time. */
interface AuditRequest {
  readonly audit: number;
  readonly usesMarkers: boolean;
}

/** What a branch has recorded for an audit. */
export interface BranchRecord extends AuditRequest {
  readonly balance: number;
  /** The money on each incoming channel, by sender. Empty without markers. */
  readonly channels: Map<NodeId, number>;
  /** The senders whose marker has not arrived yet. */
  readonly awaited: Set<NodeId>;
}

/** Keeps sending money to the other branches, and follows Chandy and Lamport's marker rules. */
class BranchNode implements Node {
  balance = TOTAL / BRANCHES.length;
  record: BranchRecord | undefined;
  private transferCount = 0;

  constructor(private readonly context: Context<BankMessage>) {}

  onStart(): void {
    this.context.setTimer("transfer", this.context.random() * TRANSFER_INTERVAL_MS);
  }

  onTimer(): void {
    const { peers } = this.context;
    const share = 0.05 + 0.25 * this.context.random();
    const euros = Math.ceil(this.balance * share / 5) * 5;
    this.balance -= euros;
    this.context.send(peers[this.transferCount++ % peers.length], { type: "transfer", euros });
    this.context.setTimer("transfer", TRANSFER_INTERVAL_MS);
  }

  onCommand({ body }: Command): void {
    this.recordState(body);
  }

  onMessage(from: NodeId, message: BankMessage): void {
    if (message.type === "marker") {
      const { audit } = message;
      if (this.record?.audit !== audit) this.recordState({ audit, usesMarkers: true });
      this.record!.awaited.delete(from);
      return;
    }
    this.balance += message.euros;
    if (this.record?.awaited.has(from)) {
      this.record.channels.set(from, this.record.channels.get(from)! + message.euros);
    }
  }

  private recordState(request: AuditRequest): void {
    const peers = request.usesMarkers ? this.context.peers : [];
    const channels = new Map(peers.map((peer) => [peer, 0]));
    this.record = { ...request, balance: this.balance, channels, awaited: new Set(peers) };
    for (const peer of peers) this.context.send(peer, { type: "marker", audit: request.audit });
  }
}

/** Engine options of the bank. The delay is fixed, because markers need FIFO channels. */
export const BANK = {
  nodes: BRANCHES,
  spawn: (context: Context): Node => new BranchNode(context),
  seed: 1,
  faults: { delayMs: [60, 60] as const },
  startMs: 200,
};

export const readBranch = (world: World, id: NodeId) => findProgram<BranchNode>(world, id)!;
