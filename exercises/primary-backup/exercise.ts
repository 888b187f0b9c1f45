import { type Exercise, MISSPELLED_TIMER } from "@/engine/mod.ts";

export default {
  title: "A primary and a backup",
  unit: "Services",
  order: 7,
  summary: "Keep a second copy of a store, so that a failover loses no confirmed write.",
  minutes: 80,
  needs: [],
  checkHints: {
    "acknowledges": [
      {
        needsRecipe: true,
        fromStage: 5,
        when: ["run: a reply from an earlier view arrives"],
        text:
          "A reply from an earlier view reached the primary. Did it count as the reply for this view?",
      },
      {
        fromStage: 3,
        when: ["retries"],
        text:
          "Follow one of the repeated messages. What does its receiver do with it, and what is its sender still waiting for?",
      },
      {
        needsRecipe: true,
        fromStage: 3,
        when: ["fault"],
        text:
          "The state may not get through at first. Does the primary keep resending it at short intervals, whatever else happens?",
      },
      MISSPELLED_TIMER,
      "Look at what the primary is waiting for before it acknowledges this view. Why does that never happen?",
    ],
    "answers": [
      {
        needsRecipe: true,
        fromStage: 4,
        when: ["run: a healthy cluster"],
        text:
          "Follow the command to the backup, and the reply back to the primary. Which step before the answer is missing?",
      },
      {
        when: ["run: the backup never responds"],
        text:
          "n3 never responds, so view 2 has no backup. What becomes of the commands that arrived in view 1?",
      },
      {
        when: ["run: retries pile up"],
        text: "Many retries arrived before this command. How much time does each of them cost?",
      },
      {
        when: ["run: a primary without a backup"],
        text:
          "This primary has no backup to wait for. Does it still answer every command, even a retry?",
      },
      {
        needsRecipe: true,
        fromStage: 4,
        when: ["loss"],
        unless: ["retries"],
        text:
          "A message was lost. Does the primary resend on a timer until its backup has replied?",
      },
      {
        when: ["run: a read among many writes"],
        text: "Writes keep arriving in this run. Can they overtake this command again and again?",
      },
      // After a change of views, a resend timer often has nothing left to do.
      { ...MISSPELLED_TIMER, unless: ["crash", "run: random faults, and a recovery"] },
      {
        fromStage: 4,
        when: ["no timer"],
        unless: ["loss"],
        text:
          "This server has no timer left. Is the command waiting for something left over from an earlier attempt or view?",
      },
      "Look at what the primary is waiting for before it answers this command. Why does that never happen?",
    ],
    "once": [
      {
        needsRecipe: true,
        when: ["long run"],
        text:
          "A retry can come after any number of other writes. Keep each write's id and answer for good.",
      },
      "A retry has the same `id` as the first attempt. Compare the steps that handle the two: what did the server know each time?",
    ],
    "nothing-lost": [
      {
        needsRecipe: true,
        fromStage: 2,
        when: ["run: the backup replies, and then restarts"],
        text: "The backup replied before it lost its data. Which view did that reply count for?",
      },
      {
        needsRecipe: true,
        fromStage: 2,
        when: ["run: only an old state reaches the new backup"],
        text: "The backup got the state of an earlier view. Which view did its reply count for?",
      },
      {
        when: ["run: the primary crashes before its state arrives"],
        text:
          "Nothing from the primary reached the restarted backup. What made the primary acknowledge that view?",
      },
      {
        when: ["run: a write at a replaced primary"],
        text:
          "n3 has taken over, but n2 doesn't know. What do the two do with each other's messages?",
      },
      "Follow the lost write through the servers' states. Did the server that answered never have it, or did a later step remove it?",
    ],
    "fresh-reads": [
      {
        when: ["clock jump", "calls: now()"],
        text: "The clock can jump, so it cannot tell a primary that it is still in charge.",
      },
      {
        needsRecipe: true,
        fromStage: 5,
        when: ["crash"],
        unless: ["fails on a command"],
        text:
          "A restarted server knows no view yet. It may back a primary only in the view that it last got from `onView`.",
      },
      {
        when: ["fails on a command"],
        text:
          "This server answered in `onCommand`. How could it know that no other server had taken over?",
      },
      {
        needsRecipe: true,
        fromStage: 5,
        text:
          "The backup's reply counts only if you asked after the command arrived, in the backup's current view. Can another reply be mistaken for it?",
      },
      "Find the step at which the other server took over. What made this one answer after that?",
    ],
    "one-copy":
      "Work out the key's value after each command by hand. At which step does a server's state first differ, and which command did it apply or skip there?",
    "no-exception": [
      {
        fromStage: 5,
        when: ["crash"],
        text: "After a restart, messages and commands can arrive before the first view.",
      },
      {
        needsRecipe: true,
        fromStage: 4,
        when: ["fails on: Ack"],
        text:
          "A value is missing here. The queue may be empty: is this the `Ack` that you were waiting for, and is there another command to send?",
      },
      "A value is missing here. If it comes from a view, remember that `backup` can be `null`.",
    ],
  },
} satisfies Exercise;
