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
    "finishes":
      "Look at the node that never calls `context.reply`. If the outcome has not reached it, does the coordinator decide after a no, and keep sending until this node confirms the outcome itself? New transactions must not postpone that. The coordinator must go on after a restart, too. If a node has saved the outcome, it may have crashed just before it carried it out.",
    "agree":
      "Only the coordinator decides, once, and it saves the outcome before it tells anybody. A participant that has said yes must wait, even after a long silence. A crash does not change that. Check also that no saved no, and no finished transaction, is later mistaken for a missing one.",
    "keeps-commits":
      "Look at what the node that crashed has saved. The coordinator needs its record of a transaction until every participant has confirmed the outcome. Does it load its records in `onStart`, before it saves new ones over them?",
    "everybody-can":
      "The coordinator needs a yes to this transaction from every participant: a duplicate, a confirmation or silence is not one. A participant saves its answer before it sends it, and then never calls `canCommit` for that transaction again.",
    "commits-if-possible":
      "Nothing was lost and nobody said no, so why was the transaction aborted? A vote may take minutes, so a timeout is no reason, and neither is another open transaction.",
    "survives-crashes":
      "What has a node promised by the time it crashes? It must have saved that before it sent anything.",
  },
} satisfies Exercise;
