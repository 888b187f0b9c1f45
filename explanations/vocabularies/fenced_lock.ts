import { words } from "../sentence.ts";
import type { TraceValue } from "../trace_value.ts";
import { defineMessage, type Vocabulary } from "./vocabulary.ts";

export const FENCED_LOCK: Vocabulary = {
  hasTestRole: true,
  requiresType: true,
  messages: {
    acquire: defineMessage({
      shape: {},
      noun: ["request for the lock", "requests for the lock"],
      sends: (_, to) => words`asks ${to} for the lock`,
    }),
    granted: defineMessage({
      shape: { token: "number" },
      noun: "grant",
      details: ({ token }) => words`with token ${token}`,
      sends: ({ token }, to) => words`grants ${to} the lock with token ${token}`,
      gets: ({ token }) => words`gets the lock with token ${token}`,
      answers: ["acquire"],
      replies: ({ token }) => words`grants it with token ${token}`,
      outcome: () => "granted",
    }),
    release: defineMessage({
      shape: { token: "number" },
      noun: "release",
      details: ({ token }) => words`of token ${token}`,
      sends: ({ token }) => words`releases the lock with token ${token}`,
    }),
    read: defineMessage({
      shape: { token: "number" },
      noun: "read",
      details: ({ token }) => words`with token ${token}`,
      sends: ({ token }, to) => words`asks ${to} for the file with token ${token}`,
    }),
    content: defineMessage({
      shape: { token: "number", lines: "any" },
      noun: ["copy of the file", "copies of the file"],
      details: ({ token, lines }) => words`(${lines.quote()}) for token ${token}`,
      answers: ["read"],
      replies: ({ token, lines }, request) =>
        words`returns ${lines.quote()}${tellOtherToken(token, request)}`,
      outcome: () => "answered",
    }),
    write: defineMessage({
      shape: { token: "number", lines: "any" },
      noun: "write",
      details: ({ token, lines }) => words`of ${lines.quote()} with token ${token}`,
      sends: ({ token, lines }, to) =>
        words`asks ${to} to write ${lines.quote()} with token ${token}`,
    }),
    written: defineMessage({
      shape: { token: "number" },
      noun: "confirmation",
      details: ({ token }) => words`for token ${token}`,
      answers: ["write"],
      replies: ({ token }, request) => words`confirms it${tellOtherToken(token, request)}`,
      outcome: () => "confirmed",
    }),
    refused: defineMessage({
      shape: { token: "number" },
      noun: "refusal",
      details: ({ token }) => words`of token ${token}`,
      answers: ["read", "write"],
      replies: ({ token }, request) => words`refuses it${tellOtherToken(token, request)}`,
      outcome: () => "refused",
    }),
  },
  command: (line) => words`wants to add the line ${line.quote()}`,
  reply: (result, _id, line) =>
    result.data === "added" ? words`reports ${line.quote()} as added` : undefined,
};

function tellOtherToken(token: number, request: TraceValue): string {
  return token === request.field("token").data ? "" : ` with token ${token}`;
}
