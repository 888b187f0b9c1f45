import { type Exercise, MISSPELLED_TIMER } from "@/engine/mod.ts";

export default {
  title: "A sharded store",
  unit: "Services",
  order: 10,
  summary: "Move shards between groups while clients retry, and keep answering like a single copy.",
  minutes: 150,
  needs: ["raft-kv"],
  checkHints: {
    "nothing-lost":
      "Look at the step that deletes the last copy of this shard. Where did that group expect the data to be, and what happened to it?",
    "answers": [
      ...["commands keep coming", "a move recovers under load"].map((plan) => ({
        when: [`run: ${plan}` as const],
        text:
          "Commands keep coming in this run. Does each one restart a timer, so that it never fires?",
      })),
      ...["a move is interrupted for minutes", "more moves after a long outage"].map((plan) => ({
        when: [`run: ${plan}` as const],
        text:
          "Follow this shard's move after the faults have ended. Do the groups still retry, and how long do they wait between two attempts?",
      })),
      {
        when: ["run: a move is repeated after a crash"],
        text:
          "Old messages can arrive when a move is repeated, even after a crash. What does each group do with a message that belongs to an earlier move?",
      },
      {
        needsRecipe: true,
        fromStage: 4,
        when: ["run: a receipt for an earlier move arrives"],
        text:
          "The shard leaves n2 twice, and n3 confirms the first move late. Is the second handover still in the outbox after that?",
      },
      {
        needsRecipe: true,
        fromStage: 5,
        when: ["run: the entry of a configuration is lost"],
        text:
          "The controller stops announcing a configuration that n2 has heard of. If its entry is lost, what appends it again?",
      },
      {
        needsRecipe: true,
        fromStage: 4,
        when: ["crash", "no timer"],
        text:
          "A new leader has only its log, and no timers. Does `onStart` pick up the work that is still open?",
      },
      {
        needsRecipe: true,
        fromStage: 4,
        when: ["loss"],
        text:
          "A message or an entry was lost. Which group still has this shard's data, and is the lost step soon retried and answered?",
      },
      MISSPELLED_TIMER,
      {
        fromStage: 2,
        when: ["long wait"],
        text:
          "Follow this shard's data through each configuration. Which group had it last, and why did the next one not get it or keep it?",
      },
      "Look at this group's state when the command arrived. What kept it from answering?",
    ],
    "fresh-reads": [
      {
        needsRecipe: true,
        fromStage: 4,
        when: ["run: a write after the handover"],
        text:
          "Did the old owner send this shard again? Follow the receipt that should have stopped it.",
      },
      {
        needsRecipe: true,
        fromStage: 3,
        when: ["crash"],
        text: "A new leader knows only its log. Does any of your state change outside `onApply`?",
      },
      "Follow this key's value from the write to the read. At which step does it first differ from what the writes so far should give?",
    ],
    "once": [
      {
        needsRecipe: true,
        fromStage: 2,
        text:
          "The ids of finished writes belong to their shard, and must all travel with it. Does `onApply` find this id when the command comes again?",
      },
      "Find the two steps at which this write took effect. What did the group know about it the second time?",
    ],
    "only-owner": [
      {
        needsRecipe: true,
        fromStage: 3,
        when: ["crash"],
        text:
          "After a crash, the log alone must tell a group which shards have left. Does it switch configurations only in `onApply`?",
      },
      "Look at this group's state when it answered. Why did it take the shard for its own?",
    ],
    "keeps-serving": [
      {
        when: ["run: two shards leave, and one stays"],
        text: "This shard keeps its owner. Does the new configuration leave it alone?",
      },
      {
        needsRecipe: true,
        fromStage: 3,
        when: ["crash"],
        unless: ["run: a move is stuck"],
        text:
          "The old owner may be gone when a new leader needs a shard. Is all its data in the new owner's log?",
      },
      "This shard isn't moving. Look at its owner's state when the command arrived: what was it missing, or waiting for?",
    ],
    "one-copy":
      "Work out the value by hand: it starts at 0, and each write changes it once. Does every `get` return that value, even a retry?",
    "no-exception": [{
      fromStage: 5,
      text:
        "A value is missing here. Entries and messages can be early or late, so the group may not have their shard or configuration.",
    }, "A value is missing here. Does this group hold the shard at this step?"],
  },
} satisfies Exercise;
