/** The words of the five systems that learners write monitors for. */
import { words } from "../sentence.ts";
import { quoteValue } from "./describe_calls.ts";
import { quotePart, readPart, readWord } from "./library_words.ts";
import type { WatchedSystem } from "./monitor_words.ts";

export const FORUM: WatchedSystem = {
  nameMessage: (payload) => `post ${readWord(payload, "post")}`,
  tellCommand: ({ payload }) => words`writes post ${readWord(payload, "body")}`,
  tellOutput: ({ payload }) => words`delivers ${readWord(payload)}`,
};

export const SHOPPING_LIST: WatchedSystem = {
  nameMessage: (payload) => `update "${readWord(payload, "type")}"`,
  tellCommand(event) {
    const verb = readPart(event.payload, "body", "op") === "add" ? "adds" : "removes";
    return words`${verb} ${quotePart(event, "body", "item")}`;
  },
  tellOutput: (note) => words`shows ${quotePart(note, "items")}`,
};

export const ELECTION: WatchedSystem = {
  nameMessage(payload) {
    const term = `for term ${readWord(payload, "term")}`;
    switch (readPart(payload, "type")) {
      case "RequestVote":
        return `vote request ${term}`;
      case "RequestVoteReply": {
        const isGranted = readPart(payload, "voteGranted") ?? readPart(payload, "vote_granted");
        if (isGranted === undefined) return "reply";
        return `${isGranted ? "vote" : "refusal"} ${term}`;
      }
      case "AppendEntries":
        return `heartbeat ${term}`;
      default:
        return "reply";
    }
  },
};

export const PAYMENTS: WatchedSystem = {
  nameMessage: (payload) =>
    `${readWord(payload, "type")} for order ${readWord(payload, "order", "number")}`,
  tellCommand: ({ payload }) => words`takes order ${readWord(payload, "body", "number")}`,
  // The label of the note is "charges" or "confirms".
  tellOutput: ({ name, payload }) => words`${readWord(name)} order ${readWord(payload, "number")}`,
};

export const REGISTER: WatchedSystem = {
  nameMessage(payload) {
    const quote = (...path: string[]) => quotePart({ payload }, ...path, "value").code;
    if (readPart(payload, "copy")) return `copy ${quote("copy")}`;
    if (readPart(payload, "store")) return `request to store ${quote("store")}`;
    if (readPart(payload, "type") === "ask") return "query";
    if (readPart(payload, "request")) return `forwarded ${readWord(payload, "request", "op")}`;
    return readPart(payload, "value") === undefined ? "message" : `result ${quote()}`;
  },
  tellCommand: (event) =>
    readPart(event.payload, "body", "op") === "write"
      ? words`is asked to write ${quotePart(event, "body", "value")}`
      : words`is asked to read`,
  tellOutput: (reply) => words`answers ${quoteValue(reply)}`,
};
