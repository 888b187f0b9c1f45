import type { Context, Data, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";

export const SHOPS = ["Berlin", "Madrid"];
export const MINERS = [1, 2, 3, 4, 5].map((number) => `Miner ${number}`);

/** Version of Bitcoin's program. Each chain is named after the version of its first miners. */
export type BitcoinVersion = "new" | "old";

/** Nodes that begin with the old version. */
const OLD_VERSION_NODES = ["Madrid", "Miner 4", "Miner 5"];

/** Average time in which a miner finds a block. */
const BLOCK_INTERVAL_MS = 250;

interface Block {
  readonly chain: BitcoinVersion;
  /** Length of the chain with this block, counted from the split. */
  readonly length: number;
}

/**
 * A Bitcoin node. The new chain begins with a block that the old version cannot process. The new
 * version can, and follows the longer chain.
 */
export class BitcoinNode implements Node {
  version: BitcoinVersion;
  chainLengths: Readonly<Record<BitcoinVersion, number>> = { new: 1, old: 0 };

  constructor(private readonly context: Context) {
    this.version = OLD_VERSION_NODES.includes(context.id) ? "old" : "new";
  }

  /** The chain that this node follows. */
  get chain(): BitcoinVersion {
    return this.version === "new" && this.chainLengths.new >= this.chainLengths.old ? "new" : "old";
  }

  onStart(): void {
    if (MINERS.includes(this.context.id)) this.mine();
  }

  /** Switches to the other version of the program. */
  onCommand(): void {
    this.version = this.version === "new" ? "old" : "new";
  }

  onTimer(): void {
    const { chain } = this;
    const block: Block = { chain, length: this.chainLengths[chain] + 1 };
    this.addBlock(block);
    for (const peer of this.context.peers) this.context.send(peer, block as unknown as Data);
    this.mine();
  }

  onMessage(_from: NodeId, block: Block): void {
    this.addBlock(block);
  }

  private addBlock({ chain, length }: Block): void {
    this.chainLengths = {
      ...this.chainLengths,
      [chain]: Math.max(length, this.chainLengths[chain]),
    };
  }

  private mine(): void {
    this.context.setTimer("block", BLOCK_INTERVAL_MS * (0.5 + this.context.random()));
  }
}

export const findBitcoinNode = (world: World, id: NodeId) => findProgram<BitcoinNode>(world, id)!;
