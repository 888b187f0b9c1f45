import type { Command, Context, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";

export const BANKS = ["Berlin", "Madrid"];
export const CUSTOMER_ID = "Ana";

/** Maximum error of a bank's clock, forward or back. */
export const CLOCK_ERROR_MS_MAX = 40;

export interface Payment {
  /** Position in the order in which Ana pays, from 1. */
  readonly number: number;
  readonly bank: NodeId;
  readonly timestampMs: number;
  readonly isConfirmed: boolean;
}

const REPLICATION_MS = 8;
const CLOCK_CHECK_INTERVAL_MS = 2;
const PAUSE_BETWEEN_PAYMENTS_MS = 9;

/**
 * A bank whose clock has a known maximum error. The timestamp of a payment is the time of that
 * clock plus its maximum error, so the true time is never later. If `waits` is true, the bank
 * confirms a payment only when its timestamp is certainly past (Spanner's commit wait; Corbett and
 * others, 2012).
 */
export class BankNode implements Node {
  payments: readonly Payment[] = [];
  waits = false;

  constructor(private readonly context: Context) {}

  /**
   * Lets the bank wait from now on, and removes its confirmed payments. They were made without
   * waiting, so their order proves nothing.
   */
  onCommand(_command: Command): void {
    this.waits = true;
    this.payments = this.payments.filter(({ isConfirmed }) => !isConfirmed);
  }

  onMessage(_from: NodeId, number: number): void {
    const { id, now, setTimer } = this.context;
    const payment = {
      number,
      bank: id,
      timestampMs: now() + CLOCK_ERROR_MS_MAX,
      isConfirmed: false,
    };
    this.payments = [...this.payments, payment];
    setTimer("commit", REPLICATION_MS);
  }

  onTimer(): void {
    const { now, setTimer, send } = this.context;
    const payment = this.payments.at(-1)!;
    const earliestMs = now() - CLOCK_ERROR_MS_MAX;
    if (this.waits && earliestMs <= payment.timestampMs) {
      return setTimer("commit", CLOCK_CHECK_INTERVAL_MS);
    }
    this.payments = [...this.payments.slice(0, -1), { ...payment, isConfirmed: true }];
    send(CUSTOMER_ID, payment.number);
  }
}

/**
 * A customer who pays in Berlin and Madrid in turn, each time after the last payment was confirmed.
 */
export class CustomerNode implements Node {
  private paymentCount = 0;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("pay", PAUSE_BETWEEN_PAYMENTS_MS);
  }

  onTimer(): void {
    this.context.send(BANKS[this.paymentCount % BANKS.length], ++this.paymentCount);
  }

  onMessage(): void {
    this.context.setTimer("pay", PAUSE_BETWEEN_PAYMENTS_MS);
  }
}

export const findBank = (world: World, id: NodeId) => findProgram<BankNode>(world, id)!;

/** Returns the banks' payments in the order in which Ana made them. */
export function listPayments(world: World): Payment[] {
  return BANKS.flatMap((id) => findBank(world, id).payments)
    .sort((one, other) => one.number - other.number);
}

/** True if the payment's timestamp is not later than that of the payment before it. */
export function isTooEarly(
  payments: readonly Payment[],
  { number, timestampMs }: Payment,
): boolean {
  return payments.some((each) => each.number === number - 1 && timestampMs <= each.timestampMs);
}
