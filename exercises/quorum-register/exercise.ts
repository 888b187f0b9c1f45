import { type Exercise, MISSPELLED_TIMER } from "@/engine/mod.ts";

export default {
  title: "A register without a leader",
  unit: "Services",
  order: 2,
  summary: "Keep one value on several nodes, so that it looks like one copy and survives failures.",
  minutes: 80,
  needs: [],
  checkHints: {
    "answers": [
      {
        fromStage: 6,
        needsRecipe: true,
        when: ["loss"],
        unless: ["retries"],
        text: "A message was lost. Does your node ask again until enough nodes have answered?",
      },
      {
        fromStage: 6,
        needsRecipe: true,
        when: ["loss", "no timer"],
        text:
          "The node has no timer left. Does it keep asking for every open round, however long an outage lasts?",
      },
      {
        fromStage: 6,
        needsRecipe: true,
        when: ["loss"],
        text:
          "Look at when the node repeats the lost message. Can a long outage or a new command postpone that?",
      },
      MISSPELLED_TIMER,
      "Find the command that gets no answer. What is its node waiting for, and what became of that?",
    ],
    "any-majority":
      "Count the nodes that still work, including this one. What does this command wait for that they can't give it?",
    "majority-reached":
      "List the nodes that had the write when it was confirmed. What made your node reply at that step?",
    "latest-write": [
      {
        when: ["clock jump"],
        text:
          "One node's clock is a minute ahead in this run. Which write came last, and which one looks newer to your nodes?",
      },
      {
        fromStage: 4,
        needsRecipe: true,
        when: ["run: a read overtakes a write"],
        text:
          "Compare the version that the first read found with the one that it stored. Can the write still beat that?",
      },
      {
        fromStage: 6,
        needsRecipe: true,
        when: ["run: a second round loses its messages"],
        text:
          "Compare the repeated `Ask` with the lost one. Does it still carry the copy to store?",
      },
      {
        when: ["duplicate"],
        text:
          "The network duplicated a message. What does your node do when it arrives the second time?",
      },
      {
        fromStage: 2,
        needsRecipe: true,
        when: ["fails on a command"],
        text:
          "This read was answered in `onCommand`. How could the node know that no other has a newer value?",
      },
      {
        fromStage: 2,
        needsRecipe: true,
        text:
          "Did each round of the write and the read get its own answers from a majority? If so, follow value and version through a node that both reached.",
      },
      "Follow the confirmed value. Which nodes kept it, and where did the read get its answer?",
    ],
    "reads-agree": [
      {
        fromStage: 4,
        needsRecipe: true,
        text:
          "Did a majority have the first read's exact version when that read returned? If so, why did the second read prefer another one?",
      },
      "Look at what each node holds when the first read returns. Where does the second read get its answer?",
    ],
    "once":
      "Find the two steps at which your node answered this command. What did it know about the first answer when it gave the second?",
    "only-written":
      "A read returns the value alone, and `null` before the first write. Check what you pass to `context.reply`, and what a new node starts with.",
    "one-copy": [{
      fromStage: 5,
      needsRecipe: true,
      text:
        "Write down each write's version, and which nodes have it at each reply. Do two writes look the same to your node, or does a majority lack what a read returns?",
    }, "Follow each write from node to node. Which value does each node keep, and why?"],
  },
} satisfies Exercise;
