import type { World } from "@/engine/world/world.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Goal } from "@/lib/scene/simulation.ts";
import type { Program } from "../../warm_ups/program.ts";
import { abbreviateNumber, formatLikes, PHONES, sumLikes } from "./counts.ts";
import { createLearnerCounter } from "./learner_counters.ts";
import { countGivenLikes, createPhonesSetup, listPhones, type PhoneNode } from "./phone.ts";

/** Ana and Ben have liked the photo already, so that a merge has work to do from the start. */
const OPENING = [0, 1].map((node) =>
  ({ atMs: 0, action: { kind: "command", node, body: "like" } }) as const
);

const CONCLUSION: Goal = { text: "Every like counts once, and no phone had to wait for another." };

const WRONG_MERGE_GOALS: readonly Goal[] = [
  {
    text: "Like the photo a few times. Does every like count once?",
    isReached: ({ world }) => listPhones(world).some(({ isWrong }) => isWrong),
  },
  // Only another program gets past this goal, and that starts the scene again.
  { text: "This merge miscounts. Change the code, and press Run.", isReached: () => false },
  CONCLUSION,
];

const RIGHT_MERGE_GOALS: readonly Goal[] = [
  {
    text: "Cut both links of one phone. Then like the photo on both sides.",
    isReached: ({ world }) =>
      countGivenLikes(world) >= OPENING.length + 2 &&
      PHONES.some((_, node) => isCutOff(world, node) && hasNewsOnBothSides(world, node)),
  },
  {
    text: "The two sides disagree. Mend a link.",
    isReached: ({ world }) => areAllLikesCounted(world),
  },
  CONCLUSION,
];

/**
 * Creates the scene in which the phones count with the learner's code.
 *
 * @param isRight True if the code has passed the warm-up's examples.
 */
export function createMergeSetup(program: Program, isRight: boolean): SceneSetup {
  return {
    ...createPhonesSetup((phone) => createLearnerCounter(program, phone)),
    startMs: 40,
    opening: OPENING,
    goals: isRight || program.kind === "exercise" ? RIGHT_MERGE_GOALS : WRONG_MERGE_GOALS,
    describe: ({ world }) => describePhones(world),
  };
}

function isCutOff(world: World, node: number): boolean {
  return PHONES.every((_, other) => other === node || world.isCut(node, other));
}

function hasNewsOnBothSides(world: World, node: number): boolean {
  const phones = listPhones(world);
  const hasNews = (one: PhoneNode, other: PhoneNode) =>
    PHONES.some((name) => (one.heardLikes[name] ?? 0) > (other.heardLikes[name] ?? 0));
  return phones.some((other) => hasNews(phones[node], other) && hasNews(other, phones[node]));
}

function areAllLikesCounted(world: World): boolean {
  return listPhones(world).every(({ counter }) => counter.total === countGivenLikes(world));
}

function describePhones(world: World): string {
  const phones = listPhones(world);
  const wrongPhone = phones.find(({ isWrong }) => isWrong);
  if (wrongPhone !== undefined) {
    const { name, heardLikes, counter } = wrongPhone;
    return `${name}'s phone has heard of ${formatLikes(sumLikes(heardLikes))}, ` +
      `but shows ${abbreviateNumber(counter.total)}.`;
  }
  const givenCount = countGivenLikes(world);
  const [first, second, third] = phones.map(({ counter }) => abbreviateNumber(counter.total));
  return `The photo has ${formatLikes(givenCount)}` +
    (areAllLikesCounted(world)
      ? `, and every phone shows ${givenCount}.`
      : `. So far, the phones show ${first}, ${second} and ${third}.`);
}
