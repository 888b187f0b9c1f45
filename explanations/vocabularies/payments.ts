import { joinItems, type Sentence, words } from "../sentence.ts";
import type { TraceValue } from "../trace_value.ts";
import { readFields, type Vocabulary } from "./vocabulary.ts";

const ORDER_SHAPE = { number: "string", cents: "number" } as const;

/** Shops and their bank. The learner chooses all messages. */
export const PAYMENTS: Vocabulary = {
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
  return order ? words`order ${order.number} (${order.cents} cents)` : [value.quote()];
}
