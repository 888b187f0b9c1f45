import { abridge, joinItems, type Sentence, words } from "../sentence.ts";
import type { TraceValue } from "../trace_value.ts";
import { defineMessage, readFields, type Vocabulary } from "./vocabulary.ts";

const ORDER_SHAPE = { number: "string", cents: "number" } as const;

const Order = defineMessage({
  shape: ORDER_SHAPE,
  noun: "message",
  kind: () => "order",
  details: ({ number, cents }) => words`${number} (${cents} cents)`,
  sends: ({ whole, number }, to, received) =>
    words`sends ${received?.equals(whole) ? `order ${number}` : nameOrder(whole)} to ${to}`,
});

/** Shops and their bank. */
export const PAYMENTS: Vocabulary = {
  messages: { Order, object: Order },
  command: (body) => words`gets ${nameOrder(body)}`,
  reply(_result, _id, body) {
    const order = readFields(body, ORDER_SHAPE);
    return order && ["reports ", `order ${order.number}`, " as paid"];
  },
  apply(applied) {
    const charges = applied.map(({ index, value }) => words`${nameOrder(value)} in line ${index}`);
    return words`charges ${joinItems(charges)}`;
  },
};

function nameOrder(value: TraceValue): Sentence {
  const order = readFields(value, ORDER_SHAPE);
  return order
    ? words`order ${order.number}${abridge(words` (${order.cents} cents)`)}`
    : [value.quote()];
}
