import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "A register without a leader",
  unit: "Services",
  order: 2,
  summary: "Keep one value on several nodes, so that it looks like one copy and survives failures.",
  minutes: 80,
  points: 20,
  needs: [],
  checkHints: {
    "answers": [
      {
        when: ["loss"],
        unless: ["retries"],
        text: "A message was lost. Does your node ask again until enough nodes have answered?",
      },
      {
        when: ["loss", "no timer"],
        text: "The node has stopped asking. It must keep trying, however long an outage lasts.",
      },
      {
        when: ["loss"],
        text:
          "Look at when the node repeats the lost message. Can a long outage or a new command postpone that?",
      },
      "Nothing was lost, so find the round that never ends. What does your node do with each answer to it?",
    ],
    "any-majority":
      "Some nodes never answer, so wait only for more than half of all nodes. The node itself is one of them: does it count its own copy?",
    "latest-write": [
      {
        when: ["duplicate"],
        text:
          "The network duplicated a message. Does your node count answers, or the nodes that sent them?",
      },
      {
        when: ["fails on a command"],
        text:
          "This read was answered at once, but a node's own copy may be old. Every read has to ask a majority.",
      },
      "The write's majority and the read's majority must share a node. Follow the value and its version through that node: where does it get lost?",
    ],
    "reads-agree":
      "A read may find a value that only one node has. Before the reply, a majority must have the very version that the read returns, or a newer one.",
    "once":
      "More nodes may answer after you have a majority. Does each late answer make your node reply to the client again?",
    "only-written":
      "A read returns the value alone, without its version, and `null` before the first write. Check what you pass to `context.reply`, and what a new node's copy contains.",
    "one-copy":
      "Look at the versions of the writes involved. Can two different writes get the same version, or look the same where you compare them?",
  },
} satisfies Exercise;
