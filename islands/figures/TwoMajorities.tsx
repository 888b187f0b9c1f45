import type { Command, Context, Node, NodeId } from "@/engine/types.ts";
import type { PendingEvent, World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { CUSTOMERS } from "./kit/lamp_sale/customer_node.ts";
import { Pill } from "./kit/scene/Pill.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";
import { Dots } from "./majority/Dots.tsx";
import {
  CUSTOMER_TONES,
  SHOPS,
  styleVoteMessage,
  type VoteMessage,
  VotingShopNode,
} from "./majority/voting_shop.ts";
import { VotingShop } from "./majority/VotingShop.tsx";

export const about: FigureDescription = {
  title: "Two majorities of five shops",
  inWords:
    "Five shops vote on who gets the last lamp, and each shop has one vote. A customer needs three votes. The reader chooses the shops that Ana asks, and the shops that Ben asks. However they are chosen, two groups of three need six votes, and there are only five shops. So at least one shop is in both groups. It has given its vote to the customer who asked first, and says no to the other. Only one of them can get the lamp.",
};

const VOTERS = SHOPS.slice(0, 5);
const VOTES_NEEDED = 3;

const SHOP_Y = 150;
/** For each customer: the middle of their card, its title's baseline, and their row of buttons. */
const ROWS = [{ cardY: 43, titleY: 28, buttonY: 56 }, { cardY: 257, titleY: 282, buttonY: 244 }];
const shopX = (shop: number) => 42 + 69 * shop;

/** A customer who asks the shop that a command names. */
class AskingNode implements Node {
  /** The last message to or from each shop that was asked. */
  readonly answers = new Map<NodeId, VoteMessage["type"]>();

  constructor(private readonly context: Context) {}

  onCommand({ body }: Command): void {
    this.answers.set(body as NodeId, "ask");
    this.context.send(body as NodeId, { type: "ask", buyer: this.context.id });
  }

  onMessage(from: NodeId, { type }: VoteMessage): void {
    this.answers.set(from, type);
  }
}

const readAnswers = (world: World, customer: NodeId) =>
  findProgram<AskingNode>(world, customer)!.answers;
const listShopsThatSaid = (world: World, customer: NodeId, answer: "yes" | "no") =>
  VOTERS.filter((shop) => readAnswers(world, customer).get(shop) === answer);
const countVotes = (world: World, customer: NodeId) =>
  listShopsThatSaid(world, customer, "yes").length;
const findWinner = (world: World) =>
  CUSTOMERS.find((customer) => countVotes(world, customer) >= VOTES_NEEDED);

/** True if both customers have answers from enough shops, and no vote is left. */
function haveBothTried(world: World): boolean {
  const [ana, ben] = CUSTOMERS.map((customer) => countVotes(world, customer));
  return ana + ben === VOTERS.length &&
    CUSTOMERS.every((customer) =>
      countVotes(world, customer) + listShopsThatSaid(world, customer, "no").length >= VOTES_NEEDED
    );
}

const SCENE_SETUP: SceneSetup = {
  nodes: [...VOTERS, ...CUSTOMERS],
  spawn: (context) =>
    VOTERS.includes(context.id) ? new VotingShopNode(context) : new AskingNode(context),
  seed: 1,
  faults: { delayMs: [18, 18] },
  opening: [{ atMs: 15, action: { kind: "command", node: VOTERS.length, body: VOTERS[0] } }],
  places: VOTERS.map((_, shop) => ({ x: shopX(shop), y: SHOP_Y })),
  goals: [
    {
      text: "Three votes win the lamp. Get three for Ana, and three for Ben.",
      isReached: ({ world }) => haveBothTried(world),
    },
    { text: "Impossible: some shop is in both groups, and it votes only once." },
  ],
  describe: ({ world }) => describeScene(world),
};

function describeScene(world: World): string {
  const winner = findWinner(world);
  if (haveBothTried(world)) {
    return `Only ${winner} gets the lamp. Two groups of 3 need 6 votes, and there are 5.`;
  }
  const other = CUSTOMERS.find((customer) => customer !== winner);
  if (winner !== undefined) return `${winner} has won the lamp. Now ask three shops for ${other}.`;
  for (const [index, customer] of CUSTOMERS.entries()) {
    const [shop] = listShopsThatSaid(world, customer, "no");
    if (shop === undefined) continue;
    return `${shop} says no to ${customer}: it has voted for ${CUSTOMERS[1 - index]}. Keep asking.`;
  }
  const [ana, ben] = CUSTOMERS.map((customer) => countVotes(world, customer));
  return `Each shop has one vote. So far, Ana has ${ana} and Ben has ${ben}.`;
}

/** A customer's card, and a band from it around each shop that the customer has asked. */
function Group({ scene, index }: { scene: Scene; index: number }) {
  const { world } = scene.simulation;
  const customer = CUSTOMERS[index];
  const { cardY, titleY } = ROWS[index];
  const votes = countVotes(world, customer);
  const towardShops = Math.sign(SHOP_Y - cardY);
  const band = `V${SHOP_Y}a32 32 0 0 ${towardShops > 0 ? 0 : 1} 64 0V${cardY}z`;
  return (
    <g class={`tone-${CUSTOMER_TONES[customer]}`}>
      <g class="majority-group">
        <rect x={10} y={cardY - 35} width={340} height={70} rx={12} />
        {VOTERS.map((shop, node) =>
          readAnswers(world, customer).has(shop) && (
            <path key={shop} d={`M${shopX(node) - 32} ${cardY}${band}`} />
          )
        )}
      </g>
      <text x={180} y={titleY} class="text-[14px]">
        {votes >= VOTES_NEEDED
          ? `${customer} gets the lamp, with ${votes} votes`
          : `${customer} has ${votes} of the ${VOTES_NEEDED} votes needed`}
      </text>
    </g>
  );
}

/** The button with which a customer asks a shop. It then shows the answer. */
function AskButton({ scene, index, node }: { scene: Scene; index: number; node: number }) {
  const [customer, shop] = [CUSTOMERS[index], VOTERS[node]];
  const answer = readAnswers(scene.simulation.world, customer).get(shop);
  const common = { at: { x: shopX(node), y: ROWS[index].buttonY }, width: 56 };
  const tone = CUSTOMER_TONES[customer];
  if (answer === undefined) {
    const ask = () => scene.act({ kind: "command", node: VOTERS.length + index, body: shop });
    const label = `Ask ${shop} to vote for ${customer}`;
    return <Pill {...common} text="Ask" label={label} tone={tone} onPress={ask} />;
  }
  return answer === "ask"
    ? <Pill {...common} text="…" label={`${customer} waits for ${shop}`} tone="muted" />
    : (
      <Pill
        {...common}
        text={answer === "yes" ? "✓ yes" : "✕ no"}
        label={`${shop} said ${answer} to ${customer}`}
        tone={answer === "yes" ? tone : "bad"}
        isFilled
      />
    );
}

/** A message travels between a shop and the customer's button for that shop. */
function findEnds({ from, node }: PendingEvent) {
  const x = shopX(Math.min(from, node));
  const placeOf = (end: number) => ({ x, y: ROWS[end - VOTERS.length]?.buttonY ?? SHOP_Y });
  return [placeOf(from), placeOf(node)] as const;
}

/** Figure: any two majorities share a member, so only one decision can pass. */
export default function TwoMajorities() {
  const scene = useScene(SCENE_SETUP);
  const { world } = scene.simulation;
  return (
    <SceneFrame id="figure-two-majorities" about={about} scene={scene} height={298}>
      {CUSTOMERS.map((name, index) => <Group key={name} scene={scene} index={index} />)}
      <Dots
        scene={scene}
        findEnds={findEnds}
        look={({ payload }) => styleVoteMessage(payload as VoteMessage)}
      />
      {VOTERS.map((shop, node) => <AskButton key={shop} scene={scene} index={0} node={node} />)}
      {VOTERS.map((shop, node) => (
        <g key={shop}>
          {CUSTOMERS.every((customer) => readAnswers(world, customer).has(shop)) && (
            <g class="majority-shared" transform={`translate(${shopX(node)} ${SHOP_Y})`}>
              <circle r={32} />
              <text y={-39}>in both</text>
            </g>
          )}
          <VotingShop scene={scene} node={node} action={null} />
        </g>
      ))}
      {VOTERS.map((shop, node) => <AskButton key={shop} scene={scene} index={1} node={node} />)}
    </SceneFrame>
  );
}
