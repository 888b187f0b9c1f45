import { abridge, words } from "../sentence.ts";
import { defineMessage, type Vocabulary } from "./vocabulary.ts";

const Ask = defineMessage({
  shape: { round: "number", store: "any" },
  noun: "request",
  details: ({ round, store }) =>
    words`${store.isAbsent ? "" : words`to store ${store.quote()} `}in round ${round}`,
  sends({ round, store }, to) {
    const task = store.isAbsent ? "answer" : words`store ${abridge([store.quote()], ["a copy"])}`;
    return words`asks ${to} to ${task} in round ${round}`;
  },
});

const Answer = defineMessage({
  shape: { round: "number" },
  noun: "answer",
  details: ({ round }) => words`in round ${round}`,
  answers: ["Ask", "ask"],
  replies: ({ round }) => words`answers round ${round}`,
});

export const REGISTER: Vocabulary = {
  messages: { Ask, Answer, ask: Ask, answer: Answer },
  command(body) {
    const { data: op } = body.field("op");
    if (op === "read") return words`is asked to read`;
    return op === "write" ? words`is asked to write ${body.field("value").quote()}` : undefined;
  },
  reply(result, _id, body) {
    const { data: op } = body.field("op");
    if (op === "read") return words`answers the read with ${result.quote()}`;
    return op === "write" ? words`confirms the write of ${body.field("value").quote()}` : undefined;
  },
};
