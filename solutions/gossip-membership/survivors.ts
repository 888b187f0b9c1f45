// hidden: truthlab-hidden-7f3a
import type { Survivors } from "@/engine/mod.ts";

export default [
  {
    why: "The order of these calls in a handler does not matter.",
    mutants: [
      "Member.onStart: swap for (const node of context.peers) { opinions.... with the next statement",
      "Member.startProbe: swap context.setTimer('ask', ACK_TIMEOUT_MS) with the next statement",
      "Member.help: swap requests.set(ownSeq, request) with the next statement",
      "Member.update: swap opinions.set(node, news) with the next statement",
      "Member.update: swap context.report(news) with the next statement",
      "Member.update: swap sendsLeft.set(node, SEND_COUNT) with the next statement",
      "Member.send: swap if (left > 0 || isAccused) news.push(opinion) with the next statement",
    ],
  },
  {
    why: "A helper may remember a request for as long as it likes.",
    mutants: [
      "Member.onTimer: delete requests.delete(Number(subject))",
      "Member.help: delete context.setTimer(`forget ${ownSeq}`, PERIOD_MS)",
    ],
  },
  {
    why: "A node may send news more often than it must.",
    mutants: [
      "top level: 4 for 3 in SEND_COUNT = 3",
      "Member.send: 1 for 0 in sendsLeft.get(node) ?? 0",
      "Member.send: >= in left > 0",
      "Member.send: <= in left > 0 (2)",
      "Member.send: >= in left > 0 (2)",
      "Member.send: 1 for 0 in left > 0 (2)",
      "Member.send: delete sendsLeft.set(node, left - 1)",
      "Member.send: 0 for 1 in left - 1",
    ],
  },
  {
    why: "Two helpers are enough.",
    mutants: ["top level: 2 for 3 in HELPER_COUNT = 3"],
  },
  {
    why: "Only the order of these numbers matters.",
    mutants: [
      "top level: 3 for 2 in dead: 2",
      "Member: 1 for 0 in incarnation = 0",
      "Member: 1 for 0 in nextSeq = 0",
      "Member.hear: 2 for 1 in news.incarnation + 1",
    ],
  },
  {
    why: "The incarnations differ here, so both comparisons give the same result.",
    mutants: ["isNewer: >= in news.incarnation > old.incarnation"],
  },
] satisfies Survivors;
