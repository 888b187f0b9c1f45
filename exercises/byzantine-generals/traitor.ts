import { type Context, markProvided, type Node, type NodeId } from "@/engine/mod.ts";
import type { Order } from "./api.ts";
import { COMMANDER_ID } from "./commander.ts";
import { MESSAGE_DELAY_MS_MAX, OBEYED_WITHIN_MS } from "./times.ts";

/** A message that the traitor sends. */
export interface Lie {
  readonly to: NodeId;
  readonly order: Order;
  /** Delay of this message after the traitor has received the commander's order. Default: 0. */
  readonly afterMs?: number;
}

/** Chooses the messages that the traitor sends in one run. */
export type TraitorStrategy = (context: Context) => readonly Lie[];

/**
 * A disloyal general. As soon as he gets the commander's order, he starts sending the messages that
 * his strategy has chosen.
 */
export class Traitor implements Node {
  private readonly lies: readonly Lie[];
  private hasBegun = false;

  constructor(private readonly context: Context, strategy: TraitorStrategy) {
    markProvided(this);
    this.lies = strategy(context);
  }

  onCommand(): void {
    this.sendLies();
  }

  onMessage(from: NodeId): void {
    if (from === COMMANDER_ID && !this.hasBegun) this.sendLies();
  }

  onTimer(name: string): void {
    this.sendLie(this.lies.find((lie) => nameTimer(lie) === name)!);
  }

  private sendLies(): void {
    this.hasBegun = true;
    this.context.note("is", "the traitor");
    for (const lie of this.lies) {
      if (lie.afterMs === undefined) this.sendLie(lie);
      else this.context.setTimer(nameTimer(lie), lie.afterMs);
    }
  }

  private sendLie({ to, order }: Lie): void {
    this.context.send(to, order);
  }
}

function nameTimer({ to, order, afterMs }: Lie): string {
  return `${order} to ${to} after ${afterMs} ms`;
}

/** Maximum number of messages from the traitor to each general. */
const LIES_PER_GENERAL_MAX = 3;

/**
 * Draws random messages from the traitor to each general: none, one or several, some of them late.
 */
export const drawLies: TraitorStrategy = ({ peers, random }) =>
  peers.flatMap((to) =>
    Array.from({ length: Math.floor((LIES_PER_GENERAL_MAX + 1) * random()) }, () => ({
      to,
      order: random() < 0.5 ? "attack" : "retreat",
      afterMs: chooseDelayMs(random()),
    }))
  );

/**
 * Converts a random number from 0 to 1 to the delay of a traitor's message: none, the network's
 * maximum delay, or any time up to the end of the run.
 */
function chooseDelayMs(randomNumber: number): number | undefined {
  if (randomNumber < 0.5) return;
  return randomNumber < 0.7
    ? MESSAGE_DELAY_MS_MAX
    : Math.floor(OBEYED_WITHIN_MS * ((randomNumber - 0.7) / 0.3) ** 3);
}
