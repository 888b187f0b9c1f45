import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "All or nothing",
  unit: "Services",
  order: 3,
  summary: "Carry out a transaction on several nodes or on none, although each may crash.",
  minutes: 75,
  points: 20,
  needs: [],
  checkHints: {
    "finishes": [
      {
        when: ["crash before saving"],
        text:
          "The crash came before everything was saved. With what is on the disk then, who gets this transaction moving again?",
      },
      {
        when: ["crash"],
        text:
          "A crash can interrupt a transaction at any point, even right after a save. Does the restarted node pick up every unfinished one?",
      },
      {
        when: ["loss", "no timer"],
        text:
          "A message was lost, and no retry is scheduled. Does the coordinator keep sending until every participant has confirmed every outcome?",
      },
      {
        when: ["loss"],
        text:
          "Look at when the coordinator repeats the lost message. Can another transaction postpone that?",
      },
      "Nothing was lost, so follow this transaction at the coordinator. Does it decide, even after a no, and tell every participant?",
    ],
    "agree": [
      {
        when: ["crash before saving"],
        text:
          "The crash came before everything was saved. Is each vote and each outcome on the disk before anybody hears of it?",
      },
      {
        when: ["crash"],
        text:
          "A restart must not change a vote or an outcome. What does the restarted node conclude from its disk, and what had it said before?",
      },
      "Only the coordinator decides, once and for good. Where did the second outcome come from?",
    ],
    "keeps-commits": [
      {
        when: ["crash"],
        text:
          "The coordinator needs its record of a transaction until every participant has confirmed the outcome. Is it still there after the restart?",
      },
    ],
    "everybody-can": [
      {
        when: ["crash before saving"],
        text:
          "The crash came before everything was saved. Is a participant's vote on the disk before it is sent, and in every later save?",
      },
      {
        when: ["crash"],
        text:
          "Old messages can arrive after a restart. Does the restarted node still know exactly which votes were given for this transaction?",
      },
      "A commit needs one yes from each participant, which asks `canCommit` only once for each transaction. Whose yes is missing or was taken back?",
    ],
    "commits-if-possible":
      "Nothing was lost and nobody said no, so why was the transaction aborted? Neither a slow vote nor another open transaction is a reason.",
    "survives-crashes": [
      {
        when: ["crash"],
        text:
          "What has a node promised by the time it crashes? It must have saved that before it sent anything.",
      },
    ],
  },
} satisfies Exercise;
