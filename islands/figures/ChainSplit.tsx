import type { World } from "@/engine/world/world.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { CHAIN_TONE_BY_VERSION, CHAIN_Y_BY_VERSION, Chains } from "./chain_split/Chains.tsx";
import { BitcoinNode, findBitcoinNode, MINERS, SHOPS } from "./chain_split/bitcoin_node.ts";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { Pill } from "./kit/scene/Pill.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "Two chains",
  inWords:
    "A block splits the chain in two. The shop in Berlin runs version 0.8, which accepts both chains and follows the longer one. The shop in Madrid runs version 0.7, which cannot process the block, so it stays on the other chain. Three of five miners work on Berlin's chain, which therefore grows faster. If the reader moves more miners there, the gap keeps growing, and Madrid still cannot follow. If the reader moves miners to Madrid's chain, it becomes the longer one after a while. Berlin then follows it by itself, and the blocks of the other chain are void.",
};

const SCENE_SETUP: SceneSetup = {
  nodes: [...SHOPS, ...MINERS],
  spawn: (context) => new BitcoinNode(context),
  seed: 3,
  faults: { delayMs: [1, 1] },
  commandBody: () => "change version",
  startMs: 300,
  places: [],
  goals: [
    {
      text: "Get both shops on the same chain. You can move the miners.",
      isReached: ({ world }) => doShopsShareChain(world),
    },
    { text: "One chain again. Berlin's chain had been longer, but lost its blocks." },
  ],
  describe: ({ world }) => describeScene(world),
};

const doShopsShareChain = (world: World) => findBitcoinNode(world, "Berlin").chain === "old";

function describeScene(world: World): string {
  const { chainLengths } = findBitcoinNode(world, "Berlin");
  if (doShopsShareChain(world)) {
    return `Berlin followed as soon as Madrid's chain was longer. ${chainLengths.new} blocks are void.`;
  }
  const newChainMinerCount =
    MINERS.filter((id) => findBitcoinNode(world, id).chain === "new").length;
  if (newChainMinerCount === MINERS.length) {
    return "Berlin's chain grows fast, but Madrid still cannot process its first block.";
  }
  return newChainMinerCount > MINERS.length / 2
    ? `${newChainMinerCount} of 5 miners work on Berlin's chain. Madrid cannot process the large block in it.`
    : "Madrid's chain grows faster now. What will Berlin do when it is the longer one?";
}

/** Figure: the Bitcoin fork of March 2013, which ended only when the longer chain was given up. */
export default function ChainSplit() {
  const scene = useScene(SCENE_SETUP);
  const { simulation: { world } } = scene;
  const places = [
    doShopsShareChain(world)
      ? { x: 264, y: CHAIN_Y_BY_VERSION.old }
      : { x: 322, y: CHAIN_Y_BY_VERSION.new },
    {
      x: 322,
      y: CHAIN_Y_BY_VERSION.old,
    },
  ];
  return (
    <SceneFrame id="figure-chain-split" about={about} scene={scene} height={236}>
      <Chains world={world} />
      {SHOPS.map((shop, node) => (
        <NodeDisk
          key={shop}
          scene={{ ...scene, places }}
          node={node}
          state={`follows the chain of ${
            findBitcoinNode(world, shop).chain === "new" ? "Berlin" : "Madrid"
          }`}
          note={node === 0 ? "v0.8" : "v0.7"}
          tone={CHAIN_TONE_BY_VERSION[findBitcoinNode(world, shop).chain]}
          isSquare
          action={null}
        />
      ))}
      {MINERS.map((id, index) => <Miner key={id} scene={scene} id={id} index={index} />)}
    </SceneFrame>
  );
}

/** A miner, next to the chain on which it works. */
function Miner({ scene: { simulation: { world }, act }, id, index }: {
  scene: Scene;
  id: string;
  index: number;
}) {
  const { chain } = findBitcoinNode(world, id);
  const [own, other] = chain === "new" ? SHOPS : SHOPS.toReversed();
  return (
    <Pill
      at={{ x: 40 + 70 * index, y: chain === "new" ? 24 : 212 }}
      text={doShopsShareChain(world) ? "miner" : `miner ${chain === "new" ? "↓" : "↑"}`}
      label={`${id} works on ${own}'s chain. ${
        doShopsShareChain(world) ? "" : `Move it to ${other}'s`
      }`}
      tone={CHAIN_TONE_BY_VERSION[chain]}
      isFilled
      onPress={doShopsShareChain(world)
        ? undefined
        : () => act({ kind: "command", node: SHOPS.length + index })}
    />
  );
}
