import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "A sharded store",
  unit: "Services",
  order: 10,
  summary: "Move shards between groups while clients retry, and keep answering like a single copy.",
  minutes: 150,
  points: 30,
  needs: ["raft-kv"],
  checkHints: {
    "nothing-lost":
      "The old owner may delete a shard only once the new owner has taken it. Did the new owner really keep this handover before it was confirmed?",
    "answers": [
      {
        when: ["crash", "no timer"],
        text:
          "A new leader has only its log, and no timers. Does `onStart` pick up the moves and configurations that are still open?",
      },
      {
        when: ["loss"],
        text:
          "A message or an entry was lost. Which group still has this shard's data, and is the lost step soon retried and answered?",
      },
      {
        when: ["long wait"],
        text:
          "Follow this shard's data through each configuration. Which group had it last, and why did the next one not get it or keep it?",
      },
    ],
    "fresh-reads": [
      {
        when: ["crash"],
        text: "A new leader knows only its log. Does any of your state change outside `onApply`?",
      },
      "Follow this key's value from the write to the read. At which step does a group use an older copy of the shard, or apply an older write again?",
    ],
    "once":
      "The ids of finished writes belong to their shard, and must all travel with it. Does `onApply` find this id when the command comes again?",
    "only-owner": [
      {
        when: ["crash"],
        text:
          "After a crash, the log alone must tell a group which shards have left. Does it switch configurations only in `onApply`?",
      },
      "Look at this group's state when it answered. Why did it take the shard for its own?",
    ],
    "keeps-serving": [
      {
        when: ["crash"],
        text:
          "The old owner may be gone when a new leader needs a shard. Is all its data in the new owner's log?",
      },
      "Decide for each shard separately whether you can serve it. A stuck move, and the commands that wait for it, must hold up nothing else.",
    ],
    "one-copy":
      "Work out the value by hand: it starts at 0, and each write changes it once. Does every `get` return that value, even a retry?",
    "no-exception":
      "A value is missing here. Entries and messages can be early or late, so the group may not have their shard or configuration.",
  },
} satisfies Exercise;
