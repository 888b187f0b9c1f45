import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "A primary and a backup",
  unit: "Services",
  order: 7,
  summary: "Keep a second copy of a store, so that a failover loses no confirmed write.",
  minutes: 80,
  points: 20,
  needs: [],
  checkHints: {
    "acknowledges": [
      {
        when: ["retries"],
        text:
          "The backup's reply can get lost. Does it reply to every copy of the state, however many arrive?",
      },
      {
        when: ["fault"],
        text:
          "The state may not get through at first. Does the primary keep resending it at short intervals, whatever else happens?",
      },
      "Follow the state to the backup, and the reply back to the primary. Which step before the acknowledgment is missing?",
    ],
    "answers": [
      {
        when: ["loss"],
        unless: ["retries"],
        text:
          "A message was lost. Does the primary resend on a timer until its backup has replied?",
      },
      {
        when: ["no timer"],
        unless: ["loss"],
        text:
          "Nothing is under way for this command. Does the primary ignore it because of something left over from an earlier attempt or view?",
      },
      "Look at what the primary is waiting for before it answers this command. Why does that never happen?",
    ],
    "once": [
      {
        when: ["long run"],
        text:
          "A retry can come after any number of other writes. Keep each write's id and answer for good.",
      },
      "A retry has the same `id` as the first attempt, and must only get that attempt's answer. Does the server that got the retry find it on record?",
    ],
    "nothing-lost": [
      {
        when: ["crash"],
        text:
          "A restarted server is empty. Does the primary acknowledge a view only after this view's backup has confirmed the whole state?",
      },
      "Follow the lost write to the backup. Was it there before the primary answered or acknowledged the view, and did it stay there?",
    ],
    "fresh-reads": [
      {
        when: ["clock jump"],
        text:
          "The clock can jump, so it cannot tell a primary that it is still in charge. Only the backup can.",
      },
      {
        when: ["crash"],
        text:
          "A restarted server knows no view yet. It may back a primary only in the view that it last got from `onView`.",
      },
      {
        when: ["fails on a command"],
        text:
          "This server answered at once, but it may have been replaced without knowing. Only a primary that has asked its backup may answer, even a `get`.",
      },
      "The backup's reply counts only if you asked after the command arrived, in the backup's current view. Can another reply be mistaken for it?",
    ],
    "one-copy": [
      {
        when: ["reordering"],
        text:
          "Messages overtook each other here. Does the backup apply exactly this view's commands, in the primary's order?",
      },
      "Every answer is the key's value right after its command. Work that value out by hand, and find where the server's state first differs.",
    ],
    "no-exception": [
      {
        when: ["crash"],
        text: "After a restart, messages and commands can arrive before the first view.",
      },
      "A value is missing here. If it comes from a view, remember that `backup` can be `null`.",
    ],
  },
} satisfies Exercise;
