import { words } from "../sentence.ts";
import { KEY_VALUE_STORE } from "./key_value_store.ts";
import { RAFT } from "./raft.ts";
import { defineMessage, type MessageWords, type Vocabulary } from "./vocabulary.ts";

const Ask = defineMessage({
  shape: { id: "string" },
  noun: "question",
  details: ({ id }) => words`about command ${id}`,
});

const Confirm = defineMessage({
  shape: { id: "string" },
  noun: "go-ahead",
  details: ({ id }) => words`for command ${id}`,
  answers: ["Ask", "ask"],
});

/** In the task, a confirmation is a message of the learner. */
const AppendEntriesReply: MessageWords = {
  ...RAFT.messages!.AppendEntriesReply,
  kind: ({ success }) => success ? "Raft acknowledgment" : "Raft refusal",
};

/** A store on top of the course's Raft. With the starter's messages, a leader checks before a read. */
export const REPLICATED_STORE: Vocabulary = {
  ...KEY_VALUE_STORE,
  background: "Raft",
  roles: RAFT.roles,
  messages: { ...RAFT.messages, AppendEntriesReply, Ask, Confirm, ask: Ask, confirm: Confirm },
  apply: RAFT.apply,
  timer: RAFT.timer,
  change: RAFT.change,
};
