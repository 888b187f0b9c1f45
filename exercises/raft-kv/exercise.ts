import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "A store on top of Raft",
  unit: "Services",
  order: 6,
  summary: "Build a key-value store that survives failures and answers like a single copy.",
  minutes: 70,
  points: 20,
  needs: [],
  checkHints: {
    "answers": [
      {
        when: ["loss"],
        text:
          "A message was lost. When the client retries, does your node try again, or does it take the command for one that is under way?",
      },
      {
        when: ["received: get"],
        text:
          "A read waits for a majority that includes the leader, and for an entry of the leader's term. What is yours still waiting for?",
      },
      "An appended entry can get lost. Is a retried write always appended again, or answered if it is already done?",
    ],
    "once": [
      {
        when: ["long run"],
        text:
          "A retry can come after any number of other commands. Does your node still know its id then?",
      },
      "A command can be in the log twice, from two leaders and far apart. Does `onApply` recognize every second copy, even of a `put`?",
    ],
    "fresh-reads": [
      {
        when: ["clock jump"],
        text:
          "The clock can jump, so it cannot tell a leader that it still leads. Only a majority can.",
      },
      {
        when: ["duplicate"],
        text:
          "The network duplicated a message. Does your leader count confirmations, or the nodes that sent them?",
      },
      {
        when: ["fails on a command"],
        text:
          "This read was answered at once. Only a leader may answer, after a majority has confirmed its term since the read began.",
      },
      {
        when: ["fails on a timer"],
        text:
          "A timer answered this read, but silence proves nothing. Wait until a majority has confirmed the leader's term.",
      },
      {
        when: ["fails on: AppendEntriesReply"],
        text:
          "A new leader's values may be behind. Has it applied everything up to an entry of its own term before it looks up the value?",
      },
      {
        when: ["crash"],
        text:
          "A confirmation from before a crash can still arrive. Can your node mistake it for one of a new read?",
      },
      "Was this node still the leader, with an entry of its term applied? Only confirmations of its term, sent after this read began, can prove that it leads.",
    ],
    "reads-skip-the-log":
      "A read changes nothing, so there is nothing to replicate. How else can a leader find out that it still leads?",
    "one-copy": [
      {
        when: ["fails on a command"],
        text: "Every answer to a `get` needs the key's value, even if the `get` is a retry.",
      },
      "Work out the value by hand: it starts at 0, and each write changes it once, in `onApply`. Where does your node's value first differ?",
    ],
    "no-exception": [
      {
        when: ["fails on: AppendEntriesReply"],
        text: "The first entry of each leader is `null`, and `onApply` gets it, too.",
      },
    ],
  },
} satisfies Exercise;
