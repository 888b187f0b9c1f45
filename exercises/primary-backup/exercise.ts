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
    "acknowledges":
      "The state or the backup's reply can be lost, and the state can arrive before the backup knows the view. Does the primary keep sending it, however long that takes, and however many commands arrive? Does the backup reply to a second copy, too?",
    "answers":
      "Look at what the primary is waiting for. It must resend on a timer, the backup must reply to duplicates, and a new view must leave nothing stuck, even if it has no backup. A retry of a finished command needs an answer, too. If newer commands were answered, check that they can't keep overtaking this one.",
    "once":
      "A retry has the same `id` as the first attempt. Keep each write's id and answer for good, and give a retry that answer without applying the write again. If the run has a failover, check that the new primary got this record too, and the same writes in the same order.",
    "nothing-lost":
      "Look at the state of the node that answered. If it lacks the write, did the old primary answer, or acknowledge the view, before the backup had it, or did a late copy of the state overwrite it? If it has the write, where did its answer come from: an old record of answers, which a new state should have replaced?",
    "fresh-reads":
      "A replaced primary doesn't know that it was replaced, so it must ask its backup before every answer, even to a `get`. The backup may only agree in the view that it last got from `onView`. Its reply only counts if you asked after the command arrived, so make sure that an older reply cannot be mistaken for it.",
    "one-copy":
      "Compare the answers before and after the failover. Do both servers apply the commands in the same order, and can an answer show a write that the backup doesn't have yet? Every answer is the key's value right after its command, and any text can be a key or an id.",
    "no-exception":
      "A view's `backup` can be `null`. After a restart, messages and commands can arrive before the first view.",
  },
} satisfies Exercise;
