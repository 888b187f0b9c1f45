import { abridge, aside, type Sentence, words } from "../sentence.ts";
import type { TraceValue } from "../trace_value.ts";
import { defineMessage, readFields, type Vocabulary } from "./vocabulary.ts";

export const PAXOS: Vocabulary = {
  requiresType: true,
  messages: {
    Prepare: defineMessage({
      shape: { ballot: "number" },
      noun: "prepare request",
      details: ({ ballot }) => words`for ballot ${ballot}`,
      sends: ({ ballot }, to) => words`asks ${to} to promise ballot ${ballot}`,
    }),
    Promise: defineMessage({
      shape: { ballot: "number", accepted: "any" },
      noun: "promise",
      details: ({ ballot, accepted }) => words`for ballot ${ballot}${tellReport(accepted)}`,
      answers: ["Prepare"],
      replies: ({ ballot, accepted }) => words`promises ballot ${ballot}${tellReport(accepted)}`,
      outcome: () => "promised",
    }),
    Accept: defineMessage({
      shape: { ballot: "number", value: "any" },
      noun: "proposal",
      details: ({ ballot, value }) => words`of ${value.quote()} in ballot ${ballot}`,
      sends: ({ ballot, value }, to) =>
        words`asks ${to} to accept ${value.quote()} in ballot ${ballot}`,
    }),
    Accepted: defineMessage({
      shape: { ballot: "number" },
      noun: "acceptance",
      details: ({ ballot }) => words`of ballot ${ballot}`,
      sends: ({ ballot }, to) => words`tells ${to} that it has accepted ballot ${ballot}`,
      answers: ["Accept"],
      replies: ({ ballot }) => words`accepts ballot ${ballot}`,
      outcome: () => "accepted",
    }),
    Reject: defineMessage({
      shape: { ballot: "number", promised: "number" },
      noun: "rejection",
      details: ({ ballot, promised }) => words`of ballot ${ballot} (promised ballot ${promised})`,
      answers: ["Prepare", "Accept"],
      replies: ({ ballot, promised }) =>
        words`rejects ballot ${ballot} (promised ballot ${promised})`,
      outcome: () => "rejected",
    }),
  },
  command: (body) => words`is asked to propose ${body.field("value").quote()}`,
  reply: (result) => words`tells the client that ${result.quote()} is chosen`,
};

/** Tells what a promise reports, which need not be what its sender has accepted. */
function tellReport(accepted: TraceValue): Sentence {
  if (accepted.data === null) return [aside(words` (reporting no value)`)];
  const proposal = readFields(accepted, { ballot: "number", value: "any" });
  if (proposal === undefined) return words` (reporting ${accepted.quote()})`;
  const origin = abridge(words` from ballot ${proposal.ballot}`);
  return words` (reporting ${proposal.value.quote()}${origin})`;
}
