import {
  allDoneWithin,
  type Clients,
  type Command,
  type Context,
  type Data,
  formatValue,
  type Moment,
  type Monitor,
  type Node,
  type NodeId,
  type Observation,
  type OpenTask,
  type Scenario,
  selectKinds,
  sendLast,
  type TaskLog,
  type Violation,
} from "@/engine/mod.ts";
import type { Order } from "./api.ts";
import { SMALL_BACKLOG, WORLD } from "./world.ts";

type NodeClass = new (context: Context) => Node;

/** Time in which all orders must be charged and confirmed, after all faults have ended. */
export const CONFIRMED_WITHIN_MS = WORLD.deadlines.confirmed.ms;

/** Returns the time that programs get on top of `CONFIRMED_WITHIN_MS` for this many open orders. */
export function extraMsFor(openCount: number): number {
  return Math.max(0, openCount - SMALL_BACKLOG) * WORLD.deadlines.extra.ms;
}

const BANK_ID = "n1";

/** Creates the bank as n1, and shops for all other nodes. */
export const spawn: Scenario["spawn"] = (context, { Bank, Shop }) =>
  new ((context.id === BANK_ID ? Bank : Shop) as NodeClass)(context);

/** Creates the command that a shop gets when a customer clicks "Pay". */
export function createPayment(number: number, cents: number): Command {
  const body: Order = { number: `A${number}`, cents };
  return { id: `c${number}`, client: "customer", body: body as never };
}

/** A customer's order. */
interface PlacedOrder {
  readonly order: Order;
  readonly shop: NodeId;
  readonly step: number;
}

function readOrderNumber(order: Data): string {
  const { number } = (order ?? {}) as { number?: unknown };
  return String(number);
}

/**
 * Checks that only the bank charges, that it charges only what customers have ordered, and that it
 * never changes a line of its books.
 */
export function correctBooks(): Monitor {
  return new CorrectBooks();
}

class CorrectBooks implements Monitor {
  readonly observedKinds = selectKinds("command", "apply");
  readonly centsByNumber = new Map<string, number>();
  readonly lines = new Map<number, { readonly number: string; readonly step: number }>();

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "command") {
      const { number, cents } = observation.command.body as Order;
      this.centsByNumber.set(number, cents);
    }
    if (observation.kind !== "apply") return;
    const { index, command } = observation;
    const fault = this.findFault(node, command);
    if (fault !== undefined) {
      return {
        message: `At step ${step}, ${node} ${fault}.`,
        steps: [step],
        nodes: [node, BANK_ID],
      };
    }
    const number = readOrderNumber(command);
    const line = this.lines.get(index);
    if (line === undefined) this.lines.set(index, { number, step });
    else if (line.number !== number) {
      return {
        message:
          `At step ${step}, ${node} wrote order ${number} into line ${index} of its books. ` +
          `Order ${line.number} had been there since step ${line.step}.`,
        steps: [line.step, step],
        nodes: [node],
      };
    }
  }

  hasJudged(): boolean {
    return this.lines.size > 0;
  }

  /** Says what is wrong with a charge, whatever the books contain. */
  findFault(node: NodeId, order: Data): string | undefined {
    const number = readOrderNumber(order);
    const price = this.centsByNumber.get(number);
    if (price === undefined) return `charged ${formatValue(number)}, which no customer had ordered`;
    const { cents } = order as Order;
    if (cents !== price) {
      return `charged ${String(cents)} cents for order ${number}, which costs ${price}`;
    }
    if (node !== BANK_ID) return `charged order ${number}, but only the bank ${BANK_ID} may charge`;
  }
}

/** Checks that no order is in two lines of the bank's books. */
export function chargedOnce(): Monitor {
  return new ChargedOnce();
}

class ChargedOnce implements Monitor {
  readonly observedKinds = selectKinds("apply");
  readonly linesByOrder = new Map<string, { readonly line: number; readonly step: number }>();

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind !== "apply") return;
    const number = readOrderNumber(observation.command);
    const firstLine = this.linesByOrder.get(number);
    if (firstLine === undefined) this.linesByOrder.set(number, { line: observation.index, step });
    else if (firstLine.line !== observation.index) {
      return {
        message:
          `${node} charged order ${number} twice: in line ${firstLine.line} of its books at ` +
          `step ${firstLine.step}, and in line ${observation.index} at step ${step}.`,
        steps: [...new Set([firstLine.step, step])],
        nodes: [node],
      };
    }
  }

  hasJudged(): boolean {
    return this.linesByOrder.size > 0;
  }
}

/** Checks that a shop confirms an order only after the bank has charged it. */
export function confirmedAfterCharge(): Monitor {
  return new ConfirmedAfterCharge();
}

class ConfirmedAfterCharge implements Monitor {
  readonly observedKinds = selectKinds("command", "apply", "reply");
  /** By id of the command. */
  readonly placedOrders = new Map<string, PlacedOrder>();
  readonly chargedNumbers = new Set<string>();
  hasSeenConfirmation = false;

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "command") {
      const { id, body } = observation.command;
      this.placedOrders.set(id, { order: body, shop: node, step });
    } else if (observation.kind === "apply" && node === BANK_ID) {
      this.chargedNumbers.add(readOrderNumber(observation.command));
    }
    const placed = observation.kind === "reply" ? this.placedOrders.get(observation.id) : undefined;
    this.hasSeenConfirmation ||= placed !== undefined;
    if (placed === undefined || this.chargedNumbers.has(placed.order.number)) return;
    return {
      message: `At step ${step}, ${node} told a customer that order ` +
        `${placed.order.number} is paid, but ${BANK_ID} had not charged it.`,
      steps: [placed.step, step],
      nodes: [node, BANK_ID],
    };
  }

  hasJudged(): boolean {
    return this.hasSeenConfirmation;
  }
}

/** Checks that every accepted order is charged in time. */
export function everyOrderCharged(): Monitor {
  return allDoneWithin(new OrderLog("charged"), CONFIRMED_WITHIN_MS);
}

/** Checks that the customer of every accepted and charged order gets a confirmation in time. */
export function everyOrderConfirmed(): Monitor {
  return allDoneWithin(new OrderLog("confirmed"), CONFIRMED_WITHIN_MS);
}

class OrderLog implements TaskLog {
  /** By id of the command: the accepted orders that are not yet both charged and confirmed. */
  readonly openOrders = new Map<string, PlacedOrder>();
  readonly chargedNumbers = new Set<string>();
  readonly confirmedIds = new Set<string>();

  constructor(readonly goal: "charged" | "confirmed") {}

  createClients(): Clients {
    return sendLast({ node: "n2", body: { number: "A999", cents: 350 } });
  }

  observe({ node, step }: Moment, observation: Observation): void {
    if (observation.kind === "command") {
      const { id, body } = observation.command;
      this.openOrders.set(id, { order: body, shop: node, step });
    } else if (observation.kind === "apply" && node === BANK_ID) {
      this.chargedNumbers.add(readOrderNumber(observation.command));
    } else if (observation.kind === "reply") {
      const placed = this.openOrders.get(observation.id);
      if (placed?.shop !== node) return;
      if (this.chargedNumbers.has(placed.order.number)) this.openOrders.delete(observation.id);
      else this.confirmedIds.add(observation.id);
    } else if (observation.kind === "crash" && observation.isTorn) {
      // The shop crashed while it handled the command, so it may not have saved the order.
      for (const [id, placed] of this.openOrders) {
        if (placed.step === step) this.openOrders.delete(id);
      }
    }
  }

  countExtraMs(): number {
    return extraMsFor(this.openOrders.size);
  }

  findOpenTask(): OpenTask | undefined {
    for (const [id, { order: { number }, shop, step }] of this.openOrders) {
      const isCharged = this.chargedNumbers.has(number);
      if (this.goal === "charged" ? isCharged : !isCharged || this.confirmedIds.has(id)) continue;
      const fault = isCharged
        ? `${shop} still had not told the customer that ${BANK_ID} has charged`
        : `${BANK_ID} still had not charged`;
      return {
        words: `${fault} order ${number}, which ${shop} had accepted at step ${step}`,
        step,
        nodes: [shop, BANK_ID],
        label: isCharged ? "order never confirmed" : "order never charged",
        node: shop,
        awaited: isCharged
          ? { what: `confirm order ${number}`, name: "reply", target: id }
          : { what: `charge order ${number}`, name: "apply", flags: { number }, nodes: [BANK_ID] },
      };
    }
  }
}
