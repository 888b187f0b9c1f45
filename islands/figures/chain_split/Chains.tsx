import type { World } from "@/engine/world/world.ts";
import { roundCoordinate } from "@/lib/scene/places.ts";
import { type BitcoinVersion, findBitcoinNode } from "./bitcoin_node.ts";

export const CHAIN_Y_BY_VERSION: Readonly<Record<BitcoinVersion, number>> = { new: 80, old: 156 };
export const CHAIN_TONE_BY_VERSION = { new: "accent", old: "ink" } as const;

const [CHAIN_START_X, CHAIN_END_X] = [56, 232];
const MIDDLE_Y = (CHAIN_Y_BY_VERSION.new + CHAIN_Y_BY_VERSION.old) / 2;
const BLOCK_SPACING_MAX = 24;

/** Both chains, which begin at the last block that all nodes have in common. */
export function Chains({ world }: { world: World }) {
  const { chainLengths, chain } = findBitcoinNode(world, "Berlin");
  const blockSpacing = Math.min(
    BLOCK_SPACING_MAX,
    (CHAIN_END_X - CHAIN_START_X) / Math.max(chainLengths.new, chainLengths.old),
  );
  return (
    <g
      role="img"
      aria-label={`Blocks since the split: ${chainLengths.new} on one chain, ${chainLengths.old} on the other`}
    >
      {(["new", "old"] as const).map((each) => {
        const isVoid = each === "new" && chain === "old";
        return (
          <g
            key={each}
            class={`scene-chain tone-${CHAIN_TONE_BY_VERSION[each]} ${isVoid ? "void" : ""}`}
          >
            <path
              class="scene-line"
              d={`M22 ${MIDDLE_Y}L${CHAIN_START_X - 10} ${CHAIN_Y_BY_VERSION[each]}H${
                isVoid ? CHAIN_END_X : 322
              }`}
            />
            {Array.from({ length: chainLengths[each] }, (_, index) => {
              // Draw the block that splits the chain larger than all others.
              const height = each === "new" && index === 0 ? 34 : 20;
              return (
                <rect
                  key={index}
                  x={roundCoordinate(CHAIN_START_X + index * blockSpacing)}
                  y={CHAIN_Y_BY_VERSION[each] - height / 2}
                  width={roundCoordinate(blockSpacing * 0.86)}
                  height={height}
                  rx={3}
                />
              );
            })}
          </g>
        );
      })}
      <rect class="fill-muted" x={12} y={MIDDLE_Y - 10} width={20} height={20} rx={3} />
    </g>
  );
}
