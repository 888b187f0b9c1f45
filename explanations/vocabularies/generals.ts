import { words } from "../sentence.ts";
import { defineMessage, type Vocabulary } from "./vocabulary.ts";

export const GENERALS: Vocabulary = {
  hasTestRole: true,
  messages: {
    string: defineMessage({
      shape: {},
      noun: "order",
      details: ({ whole }) => [whole.quote()],
      sends: ({ whole }, to) => words`says ${whole.quote()} to ${to}`,
      gets: ({ whole }, from) => words`hears ${whole.quote()} from ${from}`,
    }),
  },
  hasScriptedPeers: true,
  isDrivenByTimers: true,
  note(label, data) {
    if (label === "is" && data.data === "the traitor") return words`is the traitor`;
    return label === "obeys" ? words`obeys ${data.quote()}` : undefined;
  },
};
