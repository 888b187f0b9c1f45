import { findProgram } from "@/lib/scene/moves.ts";
import { NodeDisk, type NodeDiskProps } from "../kit/scene/NodeDisk.tsx";
import { CUSTOMER_TONES, type VotingShopNode } from "./voting_shop.ts";

/** A shop, in the color of the customer who has its vote. */
export function VotingShop(
  { isDown, ...props }: Pick<NodeDiskProps, "scene" | "node" | "action"> & { isDown?: boolean },
) {
  const { world } = props.scene.simulation;
  const { votedFor } = findProgram<VotingShopNode>(world, world.nodes[props.node])!;
  const look: Pick<NodeDiskProps, "state"> & Partial<NodeDiskProps> = isDown
    ? { state: "down", note: "down" }
    : votedFor === undefined
    ? { state: "has not voted", note: "1 vote" }
    : {
      state: `voted for ${votedFor}`,
      note: `for ${votedFor}`,
      tone: CUSTOMER_TONES[votedFor],
      isFilled: true,
    };
  return (
    <g class={isDown ? "scene-down" : ""}>
      <NodeDisk {...props} {...look} />
    </g>
  );
}
