import { type Sentence, words } from "../sentence.ts";
import type { TraceValue } from "../trace_value.ts";
import type { Vocabulary } from "./vocabulary.ts";

/** The clients of a store. They retry a command with the same id, so each sentence names it. */
export const KEY_VALUE_STORE = {
  command(body, id) {
    const operation = tellOperation(body);
    return operation && words`is asked to ${operation} (command ${id})`;
  },
  reply(result, id, body) {
    const isWrite = ["put", "add"].some((op) => op === body.field("op").data);
    if (isWrite && result.isUndefined) return ["confirms ", `command ${id}`];
    return words`answers command ${id} with ${result.quote()}`;
  },
} satisfies Vocabulary;

function tellOperation(body: TraceValue): Sentence | undefined {
  const { data: shard } = body.field("shard");
  const place = typeof shard === "number" ? ` in shard ${shard}` : "";
  const key = words`${body.field("key").quote()}${place}`;
  switch (body.field("op").data) {
    case "get":
      return words`read ${key}`;
    case "put":
      return words`set ${key} to ${body.field("value").quote()}`;
    case "add":
      return words`add ${body.field("amount").quote()} to ${key}`;
    case "append":
      return words`append ${body.field("value").quote()} to ${key}`;
  }
}
