import { abridge, type Sentence, words } from "../sentence.ts";
import type { TraceValue } from "../trace_value.ts";
import { KEY_VALUE_STORE } from "./key_value_store.ts";
import { defineMessage, readFields, type Vocabulary } from "./vocabulary.ts";

const State = defineMessage({
  shape: { view: "number", values: "any" },
  noun: "state",
  details: ({ view, values }) => words`${values.quote()} for view ${view}`,
  sends: ({ view, values }, to) =>
    words`sends ${to} the state${abridge(words` ${values.quote()}`)} for view ${view}`,
});

const Forward = defineMessage({
  shape: { view: "number", index: "number", command: "any" },
  noun: "forwarded command",
  fits: ({ command }) => typeof command.field("id").data === "string",
  details: ({ view, index, command }) => words`${readId(command)} (index ${index} in view ${view})`,
  sends: ({ view, index, command }, to) =>
    words`forwards command ${readId(command)} to ${to}${
      abridge(words` as index ${index} in view ${view}`)
    }`,
});

const Ack = defineMessage({
  shape: { view: "number", index: "number" },
  noun: "confirmation",
  details: ({ view, index }) => words`of index ${index} in view ${view}`,
  answers: ["State", "Forward", "state", "forward"],
  replies: ({ view, index }) => words`confirms index ${index}${abridge(words` in view ${view}`)}`,
});

export const PRIMARY_BACKUP: Vocabulary = {
  ...KEY_VALUE_STORE,
  hasTestRole: true,
  messages: {
    State,
    Forward,
    Ack,
    state: State,
    forward: Forward,
    ack: Ack,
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
  isCall: ({ changes }) => changes.some(({ path, after }) => path === "acknowledged" && after),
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
  return words`view ${number}${abridge(words` (primary ${primary}, ${second})`)}`;
}

function readId(command: TraceValue): string {
  return String(command.field("id").data);
}
