import { findType } from "@/engine/counterexamples/message_type.ts";
import { joinNames } from "@/engine/counterexamples/name_node.ts";
import { nameMessageType } from "../format_trace_data.ts";
import { abridge, joinItems, type Sentence, words } from "../sentence.ts";
import type { TraceValue } from "../trace_value.ts";
import { KEY_VALUE_STORE } from "./key_value_store.ts";
import { defineMessage, type Vocabulary } from "./vocabulary.ts";

const Handover = defineMessage({
  // In Python, `from` is called `sender`.
  shape: { number: "number", shard: "number", from: "any", sender: "any", to: "any" },
  noun: "handover",
  details: ({ number, shard }) => words`of shard ${shard} for configuration ${number}`,
  sends: ({ number, shard }, to) =>
    words`hands shard ${shard} to ${to}${abridge(words` for configuration ${number}`)}`,
});

export const SHARDED_STORE: Vocabulary = {
  ...KEY_VALUE_STORE,
  hasTestRole: true,
  messages: {
    Handover,
    handover: Handover,
    announce: defineMessage({
      shape: { configs: "list" },
      noun: "announcement",
      details: ({ configs }) => words`of ${nameNewest(configs)}`,
      sends: ({ configs }, to) => words`announces ${nameNewest(configs)} to ${to}`,
      gets: ({ configs }) => words`hears of ${nameNewest(configs)}`,
    }),
    heard: defineMessage({
      shape: { number: "number" },
      noun: "acknowledgment",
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
        words`proposes ${nameEntry(entry, received?.equals(entry))} for its log`,
      gets: ({ entry }, _from, isKnown) => words`applies ${nameEntry(entry, isKnown)} from its log`,
    }),
  },
  command(body, id) {
    const { data: op } = body.field("op");
    if (op === "shut down") return words`is shut down for good`;
    return op === "move" ? tellMove(body.field("to")) : KEY_VALUE_STORE.command(body, id);
  },
  isCall: ({ node, effects }) =>
    effects.some(({ to, payload }) => to === node && findType(payload).startsWith("log:")),
  providedKeys: /^log \d+$/,
};

function nameNewest(configs: readonly TraceValue[]): string {
  const number = configs.at(-1)?.field("number").data;
  return typeof number === "number" ? `configuration ${number}` : "a configuration";
}

function nameEntry(entry: TraceValue, isKnown = false): Sentence {
  const code = nameMessageType(entry.data, entry.types);
  if (isKnown && code) return words`this ${{ code }}`;
  return [abridge([entry.quoteMessage()], [code ? { code } : "an entry"])];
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
