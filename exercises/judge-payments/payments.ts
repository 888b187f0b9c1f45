import type { Moment, NodeId, Observation, Scenario, Violation } from "@/engine/mod.ts";
import { compareWith, type CorrectMonitor, spawnWatched } from "@/lib/judging/mod.ts";
import type { Event } from "./api.ts";
import { Bank, BANK_ID, type Message, type Order, Shop } from "./programs.ts";

interface Programs {
  readonly bank?: typeof Bank;
  readonly shop?: typeof Shop;
}

/** Creates a scenario with a bank and two shops. Default: correct programs. */
export function createPaymentScenario(
  { bank: BankClass = Bank, shop: ShopClass = Shop }: Programs = {},
  options: Partial<Scenario> = {},
): Scenario {
  return {
    nodes: [BANK_ID, "n2", "n3"],
    stepsMax: 80,
    ...options,
    spawn: spawnWatched(
      readEvent,
      (context) => context.id === BANK_ID ? new BankClass(context) : new ShopClass(context),
    ),
  };
}

/** Returns the event that the learner's monitor gets for an observation, if any. */
export function readEvent(node: NodeId, observation: Observation): Event | undefined {
  if (observation.kind === "command") {
    const placedOrder: Omit<Order, "shop"> = observation.command.body;
    return { kind: "order", shop: node, ...placedOrder };
  }
  if (observation.kind === "deliver" && node === BANK_ID) {
    return { kind: "request", ...(observation.message as Message).order };
  }
  if (observation.kind !== "note") return;
  const kind = observation.label === "charges" ? "charge" : "confirm";
  return { kind, ...observation.data as Order };
}

/**
 * Creates a check that compares the reports of the learner's monitor with those of a correct one.
 */
export const createCheck = compareWith(() => new ChargedOnce());

class ChargedOnce implements CorrectMonitor {
  /** By order: the step at which the bank charged it. */
  readonly chargedSteps = new Map<string, number>();
  explanation = "";

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    const event = readEvent(node, observation);
    if (event === undefined) return;
    const { kind, number, shop } = event;
    this.explanation = `Its kind is "${kind}": only "charge" and "confirm" can break a promise.`;
    if (kind === "order" || kind === "request") return;
    const order = `order ${number} of ${shop}`;
    const chargedStep = this.chargedSteps.get(order);
    if (kind === "confirm") {
      this.explanation = `${BANK_ID} had charged ${order} at step ${chargedStep}.`;
      if (chargedStep !== undefined) return;
      return {
        message: `${node} confirmed ${order} at step ${step}, but ${BANK_ID} had not charged it.`,
        steps: [step],
        nodes: [node, shop, BANK_ID],
      };
    }
    this.explanation = `${BANK_ID} had not charged ${order} before.`;
    if (chargedStep === undefined) return void this.chargedSteps.set(order, step);
    return {
      message: `${node} charged ${order} twice: at step ${chargedStep} and at step ${step}.`,
      steps: [chargedStep, step],
      nodes: [node, shop],
    };
  }

  explain(): string {
    return this.explanation;
  }
}
