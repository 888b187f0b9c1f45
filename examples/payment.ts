/**
 * A shop repeats a payment until the bank confirms it. The shop cannot tell a lost request from a
 * slow one, so the bank has to recognize the repeats.
 */
import { check, type Context } from "truthlab/engine";
import { expectFailure, expectPass } from "./lib/report.ts";

type Message = { type: "pay"; key: string; cents: number } | { type: "paid" };

class Shop {
  isPaid = false;
  constructor(readonly context: Context<Message>) {}
  onStart() {
    this.pay();
  }
  onTimer() {
    this.pay();
  }
  onMessage() {
    this.isPaid = true;
    this.context.clearTimer("retry");
  }
  pay() {
    this.context.send("bank", { type: "pay", key: "order-1", cents: 500 });
    this.context.setTimer("retry", 1000);
  }
}

class Bank {
  charged = 0;
  constructor(readonly context: Context<Message>) {}
  onMessage(from: string, message: Message) {
    if (message.type !== "pay") return;
    this.charge(message.key, message.cents);
    this.context.send(from, { type: "paid" });
  }
  charge(_key: string, cents: number) {
    this.charged += cents;
  }
}

class IdempotentBank extends Bank {
  keys = new Set<string>();
  override charge(key: string, cents: number) {
    if (!this.keys.has(key)) this.charged += cents;
    this.keys.add(key);
  }
}

function checkPayment(bank: typeof Bank) {
  return check({
    nodes: { shop: Shop, bank },
    always: { "the card is charged at most once": ({ bank }) => bank.charged <= 500 },
    eventually: { "the order is paid": ({ shop, bank }) => shop.isPaid && bank.charged >= 500 },
    faults: { losses: 2, timeouts: 2 },
  });
}

expectFailure(
  "The bank charges for every request",
  "the card is charged at most once",
  () => checkPayment(Bank),
);
expectPass("The bank remembers idempotency keys", () => checkPayment(IdempotentBank));
