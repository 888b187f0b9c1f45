import { type Sentence, words } from "../sentence.ts";
import type { TraceValue } from "../trace_value.ts";
import { KEY_VALUE_STORE } from "./key_value_store.ts";
import { defineMessage, readFields, type Vocabulary } from "./vocabulary.ts";

/** The learner chooses the messages between servers. These are those of the view service. */
export const PRIMARY_BACKUP: Vocabulary = {
  ...KEY_VALUE_STORE,
  messages: {
    ping: defineMessage({
      shape: { acknowledged: "number", known: "number", incarnation: "number" },
      noun: "ping",
      details: ({ acknowledged }) =>
        words`that acknowledges ${acknowledged === 0 ? "no view" : `view ${acknowledged}`}`,
    }),
    view: defineMessage({
      shape: { view: "any", incarnation: "number" },
      noun: "announcement",
      details: ({ view }) => words`of ${tellView(view)}`,
      sends: ({ view }, to) => words`announces ${tellView(view)} to ${to}`,
    }),
  },
  timer(name, { node }) {
    const [, server] = /^silent:(n\d+)$/.exec(name) ?? [];
    return node === "n1" && server ? words`stops hearing from ${server}` : undefined;
  },
};

function tellView(view: TraceValue): Sentence {
  const fields = readFields(view, { number: "number", primary: "string", backup: "any" });
  if (fields === undefined) return [view.quote()];
  const { number, primary, backup: { data: backup } } = fields;
  const second = typeof backup === "string" ? `backup ${backup}` : "no backup";
  return words`view ${number} (primary ${primary}, ${second})`;
}
