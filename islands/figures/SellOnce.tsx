import type { World } from "@/engine/world/world.ts";
import { findLeaders, isCutOff, listReachableServers } from "@/lib/raft_lab/raft_cluster.ts";
import { listMessagesInFlight } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { CUSTOMERS, listReceiptHolders, readSaleAnswer } from "./kit/lamp_sale/customer_node.ts";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";
import { Shops } from "./split_brain/Shops.tsx";
import { createSpawnWithShops } from "./split_brain/shop.ts";

export const about: FigureDescription = {
  title: "A leader needs two shops of three",
  inWords:
    "Now there are three shops. A shop leads only with the votes of two of them, and sells the lamp only when two of them have the sale on their lists. Berlin leads. When the reader cuts both of its links, Madrid or Paris is elected, and Ben buys the lamp. Berlin still believes that it leads, but it cannot sell: Ana has to wait. When the links are mended, she is told that the lamp is sold out. It was sold once.",
};

const SCENE_SETUP: SceneSetup = {
  nodes: ["Berlin", "Madrid", "Paris", ...CUSTOMERS],
  spawn: createSpawnWithShops({ needsMajority: true }),
  seed: 3,
  faults: { delayMs: [18, 22] },
  commandBody: () => "buy",
  startMs: 290,
  places: [
    { x: 92, y: 62 },
    { x: 268, y: 62 },
    { x: 180, y: 150 },
    { x: 64, y: 232 },
    { x: 296, y: 232 },
  ],
  goals: [
    {
      text: "Can you still sell the lamp twice? A leader needs two of three votes.",
      isReached: ({ world }) =>
        findLateCustomer(world) !== undefined || isOneCustomerWaiting(world),
    },
    {
      text: "Sold only once. Start again, and cut Berlin off from both other shops.",
      isReached: ({ world }) => isOneCustomerWaiting(world),
      isStuck: ({ world }) => findLateCustomer(world) !== undefined,
    },
    {
      text: "One customer has to wait. Mend the links.",
      isReached: ({ world }) => findLateCustomer(world) !== undefined,
    },
    { text: "Sold once. The other customer waited, but lost nothing." },
  ],
  describe: ({ world }) => describeScene(world),
};

/**
 * Returns the customer who waits for a shop that is cut off from the others, unless the answer is
 * already on its way.
 */
function findWaitingCustomer(world: World): string | undefined {
  const receivers = listMessagesInFlight(world).map(({ node }) => world.nodes[node]);
  return CUSTOMERS.find((name, shop) =>
    readSaleAnswer(world, name) === "asking" && isCutOff(world, shop) && !receivers.includes(name)
  );
}

/** True if one customer has the lamp, and the other one waits for a shop that is cut off. */
function isOneCustomerWaiting(world: World): boolean {
  return listReceiptHolders(world).length === 1 && findWaitingCustomer(world) !== undefined;
}

/** Returns the customer who was told that the lamp is sold. */
function findLateCustomer(world: World): string | undefined {
  return CUSTOMERS.find((name) => readSaleAnswer(world, name) === "sold out");
}

function describeScene(world: World): string {
  const [buyer] = listReceiptHolders(world);
  const lateCustomer = findLateCustomer(world);
  if (lateCustomer !== undefined) {
    const otherCustomer = CUSTOMERS.find((name) => name !== lateCustomer);
    return `${lateCustomer} cannot buy the lamp: two shops already have ${otherCustomer}'s sale on their lists.`;
  }
  const waitingCustomer = findWaitingCustomer(world);
  if (waitingCustomer !== undefined) {
    const shop = world.nodes[CUSTOMERS.indexOf(waitingCustomer)];
    return `${shop} reaches no other shop, so it cannot sell. ${waitingCustomer} has to wait.`;
  }
  const leaders = findLeaders(world);
  const isolatedLeader = leaders.find((node) => isCutOff(world, node));
  const leader = leaders.findLast((node) => node !== isolatedLeader);
  if (isolatedLeader !== undefined) {
    return `${world.nodes[isolatedLeader]} still believes that it leads. ` +
      (leader === undefined
        ? "The others will elect a new leader."
        : `${world.nodes[leader]} has two votes of three.`);
  }
  if (leader === undefined) {
    return "A shop heard no leader and asked for votes, so the old leader stepped down.";
  }
  if (buyer !== undefined) return `${buyer} has the lamp. Two shops have the sale on their lists.`;
  const name = world.nodes[leader];
  const reachableShops = listReachableServers(world, leader);
  return reachableShops.length === 1
    ? `${name} still reaches ${reachableShops[0]}. Together they are two of three, and can sell.`
    : `${name} leads. A sale counts when two shops have it on their lists.`;
}

/**
 * Figure: three shops share the last lamp. Two of them must confirm each sale, so it cannot be sold
 * twice.
 */
export default function SellOnce() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-sell-once" about={about} scene={scene} height={296}>
      <Shops scene={scene} lampAt={{ x: 180, y: 248 }} />
    </SceneFrame>
  );
}
