import type { World } from "@/engine/world/world.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Goal, SceneAction } from "@/lib/scene/simulation.ts";
import { CUSTOMERS } from "../kit/lamp_sale/customer_node.ts";
import {
  createSpawn,
  HOP_MS,
  type IsEnough,
  isShopDown,
  listOwners,
  listShops,
  readBuyer,
} from "./cable.ts";
import { SHOPS } from "./voting_shop.ts";

const range = (from: number, to: number) => Array.from({ length: to - from }, (_, at) => from + at);

/** A number of votes in a group of shops. */
export interface Tally {
  readonly votes: number;
  readonly members: number;
}

/**
 * All tallies that the figure can show, in the order in which a rule is tried on them. More votes
 * come first, because they take fewer crashes to show.
 */
export const TALLIES: readonly Tally[] = [5, 4, 3, 6, 2].flatMap((members) =>
  range(0, members + 1).map((missing) => ({ votes: members - missing, members }))
);

export const isMajority = ({ votes, members }: Tally) => votes > members / 2;

/** Returns the cut, crashes and purchases after which a mistake does its harm. */
function planAttack(mistake: Tally, isEnough: IsEnough): SceneAction[] {
  const { votes, members } = mistake;
  // A command crashes a shop, or lets a customer buy.
  const click = (node: number): SceneAction => ({ kind: "command", node });
  const [ana, ben] = [members, members + 1].map(click);
  if (isMajority(mistake)) return [...range(votes, members).map(click), ana];
  if (votes === 0) return [...range(0, members).map(click), ana, ben];
  const cut: SceneAction = { kind: "cut", from: votes - 1, to: votes };
  // If the rule refuses the larger side, that side has to shrink to the size that it accepts.
  const surplus = isEnough(members - votes, members) ? [] : range(2 * votes, members);
  return [cut, ...surplus.map(click), ana, ben];
}

const isSoldTwice = (world: World) => listOwners(world).length === 2;
const hasCounted = (world: World, customer: string) =>
  readBuyer(world, customer).count !== undefined;
const haveBothCounted = (world: World) => CUSTOMERS.every((name) => hasCounted(world, name));

const STARTER_GOALS: readonly Goal[] = [
  {
    text: "With this rule, a single vote is enough. Sell the lamp twice.",
    isReached: ({ world }) => isSoldTwice(world),
    isStuck: ({ world }) => isOutOfVotes(world),
  },
  { text: "Sold twice: both customers had enough votes. Now write a better rule." },
];

const CORRECT_RULE_GOALS: readonly Goal[] = [
  {
    text: "Your rule is in charge. Cut the cable, and try to sell the lamp twice.",
    isReached: ({ world }) => haveBothCounted(world),
    isStuck: ({ world }) => isOutOfVotes(world),
  },
  { text: "No second sale: two customers can't both have more than half the votes." },
];

function listMistakeGoals(mistake: Tally): Goal[] {
  const isTooLax = !isMajority(mistake);
  const share = `${mistake.votes} of ${mistake.members} votes`;
  return [
    {
      text: `Your rule ${isTooLax ? "accepts" : "refuses"} ${share}. Watch what happens.`,
      isReached: ({ world }) =>
        isTooLax ? isSoldTwice(world) : hasCounted(world, "Ana") && listOwners(world).length === 0,
    },
    {
      text: isTooLax
        ? `Sold twice! Both customers can get ${share}.`
        : `Too strict: Ana has ${share}, and still nobody gets the lamp.`,
    },
  ];
}

/** True if one customer has all votes. */
function isOutOfVotes(world: World): boolean {
  return CUSTOMERS.some((name) => readBuyer(world, name).votes === listShops(world).length);
}

function describeScene(world: World): string {
  const members = listShops(world).length;
  const counts = CUSTOMERS.flatMap((name) => {
    const { isAsking, count } = readBuyer(world, name);
    if (count === undefined) return isAsking ? [`${name} asks for votes.`] : [];
    return [`${name} has ${count.votes} of ${members}: ${count.isEnough ? "sold" : "no sale"}.`];
  });
  if (isOutOfVotes(world) && listOwners(world).length === 1) {
    return `${listOwners(world)[0]} got every vote. Start again, and cut the cable first.`;
  }
  if (counts.length > 0) return counts.join(" ");
  if (range(1, members).some((shop) => world.isCut(shop - 1, shop))) {
    return "The cable is cut. Each customer reaches only the shops on their own side.";
  }
  const upCount = listShops(world).filter((shop) => !isShopDown(world, shop)).length;
  return upCount < members
    ? `${upCount} of ${members} shops can still vote.`
    : `${members} shops share one cable. A customer who wants the lamp asks them all.`;
}

function placeNodes(members: number) {
  const spacing = Math.min(90, 286 / (members - 1));
  const xs = range(0, members).map((shop) =>
    Math.round(180 + spacing * (shop - (members - 1) / 2))
  );
  return [
    ...xs.map((x) => ({ x, y: 38 })),
    ...[xs[0], xs[members - 1]].map((x) => ({ x, y: 168 })),
  ];
}

/** Time between two actions of an attack that plays by itself. */
const ATTACK_STEP_MS = 25;

/**
 * Returns the scene for a rule. Readers attack the starter and a correct rule by hand. For any
 * other rule, the scene plays the attack that shows its mistake.
 */
export function createSaleSetup(isEnough: IsEnough, isStarter: boolean): SceneSetup {
  const mistake = isStarter
    ? undefined
    : TALLIES.find((tally) =>
      (isEnough(tally.votes, tally.members) ?? false) !== isMajority(tally)
    );
  const { members } = mistake ?? TALLIES[0];
  const goalsByHand = isStarter ? STARTER_GOALS : CORRECT_RULE_GOALS;
  const shops = SHOPS.slice(0, members);
  return {
    nodes: [...shops, ...CUSTOMERS],
    spawn: createSpawn(shops, isEnough),
    seed: 1,
    faults: { delayMs: [HOP_MS, HOP_MS] },
    commandBody: () => "click",
    pace: 50,
    places: placeNodes(members),
    opening: mistake && planAttack(mistake, isEnough).map((action, index) => ({
      atMs: ATTACK_STEP_MS * (index + 1),
      action,
    })),
    goals: mistake === undefined ? goalsByHand : listMistakeGoals(mistake),
    describe: ({ world }) => describeScene(world),
  };
}
