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
      "The old owner may delete its copy of a shard only once the new owner has taken it. Look at the entry that deletes it. If it is a receipt, was it for this shard and this configuration, and did its sender really keep the shard? A group must not confirm a handover that it ignores, or leave a configuration while one of its shards is missing.",
    "answers":
      "If the groups were still working through earlier moves, they are too slow: do they start the next one at once, or wait for a timer? If a move stopped, ask who should have retried it, and whether new commands postpone that retry: every entry and every message can get lost. A group must hand over its shards without waiting for its own, and answer a repeated request even in a later configuration. Retries must stay frequent after minutes of outage. After a crash, a group knows only its log.",
    "fresh-reads":
      "Follow the missing write: did it reach the log after the shard's data was packed, or did an older copy of the shard replace it? Check in `onApply` that the group still has the shard, and that a handover is the one it is waiting for. If the write vanishes in a crash, some state changed outside `onApply`.",
    "once":
      "The ids of finished commands must travel with their shard, and must not replace those of other shards. Check them in `onApply`, because an entry can be committed twice. Even a repeated `put` does harm, since it undoes the writes in between.",
    "only-owner":
      "The old owner must stop serving at the entry at which it packs the shard, for reads too. After a crash, the log alone must tell it so. A late announcement or entry must never take a group back to an older configuration.",
    "keeps-serving":
      "Decide for each shard separately whether you can serve it, so that a stuck move and the commands that wait for it hold up nothing else. A shard that has arrived must be in the new owner's log, with all its data. The old owner may be gone when the next leader needs it.",
    "one-copy":
      "Compare the wrong answer with the writes before it: which one is missing, or took effect twice? Values may change only in `onApply`, and a shard that returns replaces the old copy completely. Every answer to a `get` needs a value, which is 0 for a new key.",
    "no-exception":
      "Entries and messages can be late or repeated, so their shard may be gone by now. `context.config` returns `undefined` for a configuration that has not reached this group, and a plain object returns a function for the key `constructor`.",
  },
} satisfies Exercise;
