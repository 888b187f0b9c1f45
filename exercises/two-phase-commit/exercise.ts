import { type Exercise, MISSPELLED_TIMER } from "@/engine/mod.ts";

export default {
  title: "Two-phase commit",
  unit: "Services",
  order: 3,
  summary: "Carry out a transaction on several nodes or on none, although each may crash.",
  minutes: 75,
  needs: [],
  checkHints: {
    "finishes": [
      {
        when: ["run: only the second yes arrives"],
        text:
          "n3 got the question twice, and its first answer was lost. What happens after the second one arrives?",
      },
      {
        when: ["run: transactions keep arriving after a loss"],
        text:
          "Setting a timer again replaces it. Does each new transaction postpone the work on the first one?",
      },
      {
        when: ["crash before saving"],
        text:
          "A crash prevented a save. With what is on the disk then, who gets this transaction moving again?",
      },
      {
        when: ["crash"],
        text:
          "Look at what each node knows about this transaction after the crash. What is each one waiting for?",
      },
      {
        needsRecipe: true,
        fromStage: 4,
        when: ["loss", "no timer"],
        text:
          "A message was lost. Does the coordinator keep a timer running while any transaction lacks a vote or a confirmation?",
      },
      {
        needsRecipe: true,
        fromStage: 3,
        when: ["loss"],
        text:
          "A message was lost. Is it sent again soon, even while other transactions arrive, and is the repeat answered?",
      },
      MISSPELLED_TIMER,
      "Find the last step at which this transaction made progress. What is each node waiting for after that?",
    ],
    "agree": [
      {
        needsRecipe: true,
        fromStage: 6,
        when: ["crash before saving"],
        text:
          "A crash prevented a save. Is each vote and each outcome on the disk before anybody hears of it?",
      },
      {
        when: ["crash"],
        text:
          "Find the step at which the second outcome first appears. What did that node conclude it from, and what was known before the crash?",
      },
      "Find the step at which each of the two outcomes first appears. What did the node know at that moment?",
    ],
    "keeps-commits": [
      {
        when: ["crash"],
        text:
          "Compare what the node knew about this transaction before and after the crash. Who was still waiting for the outcome?",
      },
    ],
    "everybody-can": [
      {
        needsRecipe: true,
        fromStage: 5,
        when: ["crash before saving"],
        text:
          "A crash prevented a save. Is a participant's vote on the disk before it is sent, and in every later save?",
      },
      {
        when: ["crash"],
        text:
          "Old messages can arrive after a restart. Compare what the node knew about this transaction before and after the crash.",
      },
      {
        fromStage: 2,
        text:
          "Find every call of `canCommit` for this transaction. Whose yes is missing or was taken back?",
      },
      "List the participants whose yes for this very transaction had arrived. What made the coordinator think that it had them all?",
    ],
    "commits-if-possible":
      "Find the first step at which a node gives up on this transaction. What triggered that?",
    "survives-crashes": [
      {
        when: ["crash"],
        text:
          "What had the node told others by the time it crashed, and what does it do after the restart?",
      },
    ],
  },
} satisfies Exercise;
