// hidden: truthlab-hidden-7f3a
import type { NodeId, Random, Range } from "@/engine/mod.ts";
import { COMMANDER_ID } from "@/exercises/byzantine-generals/commander.ts";
import {
  createGeneralsScenario,
  type GeneralsScenario,
} from "@/exercises/byzantine-generals/council.ts";
import { MESSAGE_DELAY_MS_MAX, OBEYED_WITHIN_MS } from "@/exercises/byzantine-generals/times.ts";
import type { Lie } from "@/exercises/byzantine-generals/traitor.ts";

const SLOWEST_MS = MESSAGE_DELAY_MS_MAX - 1;
const FASTEST: Range = [1, 1];
const SLOWEST: Range = [SLOWEST_MS, SLOWEST_MS];
const ANY_DELAY: Range = [1, SLOWEST_MS];

/**
 * Draws the traitor of a run, his messages, and the delay of each link. Rounds that are slightly too
 * short fail only with the slowest links, so extreme delays are the most likely ones.
 */
export function drawCouncil(nodes: readonly NodeId[], random: Random): GeneralsScenario {
  const traitor = random.chance(0.6) ? COMMANDER_ID : random.pick([undefined, ...nodes.slice(1)]);
  const lies = drawTimedLies(nodes.filter((id) => id !== traitor && id !== COMMANDER_ID), random);
  const delays = random.pick([[FASTEST, SLOWEST], [FASTEST, SLOWEST, ANY_DELAY], [SLOWEST]]);
  // The traitor's links take no time, so he can speak first, and his lies arrive exactly on time.
  const links = nodes.flatMap((from) =>
    nodes.map((to) => {
      const delayMs = from === traitor || to === traitor ? [0, 0] : random.pick(delays);
      return [`${from}>${to}`, { delayMs }];
    })
  );
  const faults = { links: Object.fromEntries(links) };
  return { ...createGeneralsScenario(traitor, () => lies), faults };
}

function drawTimedLies(lieutenants: readonly NodeId[], random: Random): Lie[] {
  const countMax = random.pick([1, 1, 2, 2, 3, 3, 4, 12]);
  const roundMs = random.pick([1, 1, 1, 2, 4]) * MESSAGE_DELAY_MS_MAX;
  const drawTimeMs = random.pick([
    () => random.between(0, 2 * roundMs + 20),
    () => random.between(1, 2) * roundMs + random.between(-2, 2),
    () => roundMs + random.between(-2, 12),
    () => random.between(0, OBEYED_WITHIN_MS + roundMs),
  ]);
  return lieutenants.flatMap((to) =>
    Array.from({ length: random.chance(0.15) ? 0 : random.between(1, countMax) }, (): Lie => ({
      to,
      order: random.pick(["attack", "retreat"] as const),
      afterMs: random.chance(0.4) ? random.pick([undefined, 1, 25]) : drawTimeMs(),
    }))
  );
}
