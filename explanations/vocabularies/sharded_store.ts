import { nameMessageType } from "../format_trace_data.ts";
import { joinItems, joinNames, type Sentence, words } from "../sentence.ts";
import type { TraceValue } from "../trace_value.ts";
import { KEY_VALUE_STORE } from "./key_value_store.ts";
import { defineMessage, type Vocabulary } from "./vocabulary.ts";

/** The learner chooses the messages between groups. These are those of the controller and the log. */
export const SHARDED_STORE: Vocabulary = {
  ...KEY_VALUE_STORE,
  messages: {
    announce: defineMessage({
      shape: { configs: "list" },
      noun: "announcement",
      details: ({ configs }) => words`of ${nameNewest(configs)}`,
      sends: ({ configs }, to) => words`announces ${nameNewest(configs)} to ${to}`,
      gets: ({ configs }) => words`hears of ${nameNewest(configs)}`,
    }),
    heard: defineMessage({
      shape: { number: "number" },
      noun: "receipt",
      details: ({ number }) => words`for configuration ${number}`,
      answers: ["announce"],
      replies: () => [],
      outcome: () => "received",
    }),
    "log:": defineMessage({
      shape: { entry: "any" },
      noun: ["log entry", "log entries"],
      details: ({ entry }) => [entry.quoteMessage()],
      sends: ({ entry }, _to, received) =>
        words`proposes ${received?.equals(entry) ? "it" : entry.quoteMessage()} for its log`,
      gets({ entry }, _from, isKnown) {
        const code = isKnown ? nameMessageType(entry.data, entry.types) : undefined;
        return words`applies ${code ? words`that ${{ code }}` : entry.quoteMessage()} from its log`;
      },
    }),
  },
  command(body, id) {
    const { data: op } = body.field("op");
    if (op === "shut down") return words`is shut down for good`;
    return op === "move" ? tellMove(body.field("to")) : KEY_VALUE_STORE.command(body, id);
  },
  providedKeys: /^log \d+$/,
};

function nameNewest(configs: readonly TraceValue[]): string {
  const number = configs.at(-1)?.field("number").data;
  return typeof number === "number" ? `configuration ${number}` : "a configuration";
}

function tellMove(owners: TraceValue): Sentence {
  const byOwner = Map.groupBy(
    Object.keys(Object(owners.data)),
    (shard) => owners.field(shard).data,
  );
  const moves = [...byOwner].map(([owner, shards]) => {
    const group = typeof owner === "string" ? owner : "a group";
    return words`${shards.length === 1 ? "shard" : "shards"} ${joinNames(shards)} to ${group}`;
  });
  return moves.length === 0 ? words`moves no shard` : words`assigns ${joinItems(moves)}`;
}
