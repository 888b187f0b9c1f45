import { joinNames } from "@/engine/counterexamples/name_node.ts";
import { countParts } from "@/engine/world/to_json.ts";
import { abridge, joinClauses, type Sentence, words } from "../sentence.ts";
import type { TraceValue } from "../trace_value.ts";
import { defineMessage, readFields, type Vocabulary } from "./vocabulary.ts";

const NEWS_SHAPE = { node: "string", status: "string", incarnation: "number" } as const;

export const GOSSIP: Vocabulary = {
  messages: {
    ping: defineMessage({
      shape: { seq: "number", news: "list" },
      noun: "ping",
      details: ({ seq, news }) => words`${seq}${tellNews(news)}`,
      sends: ({ seq, news }, to) => words`sends ping ${seq} to ${to}${tellNews(news)}`,
    }),
    "ping-req": defineMessage({
      shape: { seq: "number", target: "string", news: "list" },
      noun: "ping request",
      details: ({ seq, target, news }) => words`${seq} about ${target}${tellNews(news)}`,
      sends: ({ seq, target, news }, to) =>
        words`asks ${to} to ping ${target} in request ${seq}${tellNews(news)}`,
    }),
    ack: defineMessage({
      shape: { seq: "number", news: "list" },
      noun: "ack",
      details: ({ seq, news }) => words`${seq}${tellNews(news)}`,
      sends: ({ seq, news }, to) => words`sends ack ${seq} to ${to}${tellNews(news)}`,
      answers: ["ping", "ping-req"],
      replies: ({ seq, news }) => words`answers with ack ${seq}${tellNews(news)}`,
      outcome: () => "answered",
    }),
  },
  hasScriptedPeers: true,
  isDrivenByTimers: true,
  note(label, data) {
    const opinion = readFields(data, NEWS_SHAPE);
    if (label !== "opinion" || opinion === undefined) return undefined;
    return words`reports ${opinion.node} as ${opinion.status}${
      abridge(words` in incarnation ${opinion.incarnation}`)
    }`;
  },
};

/**
 * " (n2 and n3 are suspect in incarnation 1)". Every node starts with the opinion that all are alive
 * in incarnation 0, so that is no news unless it is evidence.
 */
function tellNews(news: readonly TraceValue[]): Sentence {
  const pieces = news.flatMap((piece) => readFields(piece, NEWS_SHAPE) ?? []);
  if (pieces.length < news.length) {
    return words` (${countParts(news.map(({ data }) => data))} pieces of news)`;
  }
  const told = pieces.filter(({ status, incarnation, whole }) =>
    status !== "alive" || incarnation !== 0 || whole.isEvidence
  );
  const groups = Map.groupBy(told, (each) => `${each.status} in incarnation ${each.incarnation}`);
  const claims = [...groups].map(([state, group]) =>
    words`${joinNames(group.map(({ node }) => node))} ${group.length === 1 ? "is" : "are"} ${state}`
  );
  return claims.length === 0 ? [] : [abridge(words` (${joinClauses(claims)})`)];
}
