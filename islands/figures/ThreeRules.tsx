import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { Pill } from "./kit/scene/Pill.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";
import { RuleRow } from "./three_rules/RuleRow.tsx";
import {
  CONFLICT_RULES,
  readRuleOutcome,
  type SaleAgreementMessage,
  ShopNode,
  SHOPS,
} from "./three_rules/shop_node.ts";

export const about: FigureDescription = {
  title: "Three rules, three prices",
  inWords:
    "Three pairs of shops face the same evening, each pair with another rule. The links are cut, and one lamp is left. Ana wants to buy it in Berlin, and Ben in Madrid. Shops that ask each other first get no answer, so they turn both customers away. The others sell the lamp twice. When the links are mended, the second pair keeps the later sale: Ana has paid for nothing. The third pair keeps both sales, and one lamp has two owners.",
};

const SHOP_LINKS = CONFLICT_RULES.map((_, index) => [2 * index, 2 * index + 1] as const);
const CUSTOMER_OF_SHOP = ["Ana", "Ben"];

const SCENE_SETUP: SceneSetup = {
  nodes: SHOPS,
  spawn: (context) => new ShopNode(context),
  seed: 1,
  faults: { delayMs: [22, 22] },
  opening: SHOP_LINKS.map(([from, to]) => ({ atMs: 0, action: { kind: "cut", from, to } })),
  places: CONFLICT_RULES.flatMap((_, row) => [56, 304].map((x) => ({ x, y: 82 + 70 * row }))),
  goals: [
    {
      text: "The links are cut. Let Ana and Ben buy the last lamp.",
      isReached: ({ world }) => listDrawbacks(world)[0] !== undefined,
      isStuck: ({ world }) => areCustomersServed(world) && listDrawbacks(world)[0] === undefined,
    },
    {
      text: "Now mend the links. Which rule is the best?",
      isReached: ({ world }) => listDrawbacks(world).every((drawback) => drawback !== undefined),
    },
    { text: "Each rule has its price. You can only choose which one to pay." },
  ],
  describe: ({ world }) => describeScene(world),
};

const listDrawbacks = (world: World) =>
  CONFLICT_RULES.map((rule) => readRuleOutcome(world, rule).drawback);
const findBuyer = (world: World, shop: number) => readRuleOutcome(world, "ask").shops[shop].buyer;
/** True if all shops have answered their customers. */
const areCustomersServed = (world: World) =>
  readRuleOutcome(world, "ask").shops.every(({ answer }) => answer !== undefined);

function describeScene(world: World): string {
  if (listDrawbacks(world).every((drawback) => drawback !== undefined)) {
    return "The same evening, three rules, and somebody is unhappy under each of them.";
  }
  const connectedRow = SHOP_LINKS.findIndex(([from, to]) => !world.isCut(from, to)) + 1;
  if (!areCustomersServed(world)) {
    if (connectedRow > 0) {
      return `The shops in row ${connectedRow} hear from each other. Cut their link again.`;
    }
    const missingCustomers = CUSTOMER_OF_SHOP.filter((_, shop) =>
      findBuyer(world, shop) === undefined
    );
    if (missingCustomers.length === 0) {
      return "The first two shops ask each other before they sell, and wait.";
    }
    return missingCustomers.length === 1
      ? `Now let ${
        missingCustomers[0]
      } buy the lamp too. The other shop does not know that it is taken.`
      : "Each row is the same evening with another rule. No shop hears from the other one.";
  }
  if (listDrawbacks(world)[0] === undefined) {
    return "The first two shops could ask each other, so that rule costs nothing. Start again.";
  }
  const stillCutRow =
    SHOP_LINKS.findIndex(([from, to], row) =>
      listDrawbacks(world)[row] === undefined && world.isCut(from, to)
    ) + 1;
  return connectedRow > 0 && stillCutRow > 0
    ? `The shops in row ${stillCutRow} still cannot reach each other. Mend their link too.`
    : "Under the first rule, nobody can buy. Under the other two, one lamp is sold twice.";
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const message = payload as SaleAgreementMessage;
  if (message.type !== "list") return { name: message.type, tone: "ink" };
  return { tone: message.sales.length > 0 ? "accent" : "muted" };
}

/** Figure: three rules for concurrent writes, and the drawback of each. */
export default function ThreeRules() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-three-rules" about={about} scene={scene} height={258}>
      <BuyButtons scene={scene} />
      <Links scene={scene} pairs={SHOP_LINKS} canCut />
      <Messages scene={scene} look={styleMessage} />
      {CONFLICT_RULES.map((rule) => <RuleRow key={rule} scene={scene} rule={rule} />)}
    </SceneFrame>
  );
}

/** Buttons for the customers. One click makes a customer buy in all three rows. */
function BuyButtons({ scene: { simulation: { world }, places, act } }: { scene: Scene }) {
  return (
    <>
      {CUSTOMER_OF_SHOP.map((name, shop) => {
        const { x } = places[shop];
        return findBuyer(world, shop) === undefined
          ? (
            <Pill
              key={name}
              at={{ x, y: 24 }}
              text={`${name} buys`}
              label={`${name} buys the lamp in ${["Berlin", "Madrid"][shop]}`}
              width={76}
              tone="accent"
              isFilled
              onPress={() =>
                SHOP_LINKS.forEach((pair) =>
                  act({ kind: "command", node: pair[shop], body: name })
                )}
            />
          )
          : <text key={name} x={x} y={28} class="text-[13px]">{["Berlin", "Madrid"][shop]}</text>;
      })}
    </>
  );
}
