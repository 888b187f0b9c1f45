import { allDoneWithin, type Check, type Plan } from "@/engine/mod.ts";
import { Agreement, Validity, WaitingClients } from "./answers.ts";
import {
  adoptsValue,
  keepsPromises,
  majorityAccepted,
  majorityPromised,
  reportsAccepted,
  uniqueBallots,
  watchRule,
} from "./ballot_rules.ts";
import { ANSWER_MS, type Cluster } from "./cluster.ts";
import { watchDuels } from "./duels.ts";
import { MessageShape } from "./messages.ts";

const PROPERTIES = {
  "message-shape": {
    promise: "Messages have the fields that api.ts gives them.",
    monitor: () => new MessageShape(),
  },
  "unique-ballots": {
    promise: "A ballot belongs to one node, and carries one value.",
    monitor: watchRule(uniqueBallots, "Accept"),
  },
  "reports-accepted": {
    promise: "A promise reports the highest proposal that the acceptor has accepted.",
    monitor: watchRule(reportsAccepted, "Promise"),
  },
  "majority-promised": {
    promise: "A proposer sends Accept only after a majority has promised its ballot.",
    monitor: watchRule(majorityPromised, "Accept"),
  },
  "adopts-value": {
    promise: "A proposer uses the value with the highest ballot that its promises report.",
    monitor: watchRule(adoptsValue, "Accept"),
  },
  "keeps-promises": {
    promise:
      "An acceptor answers only ballots that it was sent, and none below one that it has promised.",
    monitor: watchRule(keepsPromises, "Accepted"),
  },
  "majority-accepted": {
    promise: "A client gets a value only after a majority has accepted it in one ballot.",
    monitor: watchRule(majorityAccepted, "reply"),
  },
  "agreement": { promise: "All clients get the same answer.", monitor: () => new Agreement() },
  "validity": {
    promise: "The answer is a value that a client has proposed.",
    monitor: () => new Validity(),
  },
  "answers": { promise: "Every client gets an answer in time.", monitor: watchClients },
  "duels-end": {
    promise: "Proposers do not interrupt each other forever.",
    monitor: watchDuels,
  },
  "any-majority": {
    promise: "Any majority of the nodes can answer without the others.",
    monitor: watchClients,
  },
} satisfies Record<string, Pick<Check, "promise" | "monitor">>;

/** Creates one of the checks that the public and the hidden suite share. */
export function createCheck(name: keyof typeof PROPERTIES, plans: readonly Plan[]): Check {
  return { name, ...PROPERTIES[name], plans };
}

function watchClients(_runContext: unknown, { lostNodes = [] }: Cluster) {
  const condition = lostNodes.length === 0 ? undefined : "a majority had no faults";
  return allDoneWithin(new WaitingClients(lostNodes), ANSWER_MS, condition);
}
