// hidden: truthlab-hidden-7f3a
import type { Survivors } from "@/engine/mod.ts";

export default [
  {
    why: "Nothing can happen between the two statements but a crash, after which the log decides.",
    mutants: [
      "Group.onTimer: swap proposeNextConfig() with the next statement",
      "Group.onTimer: swap for (const handover of outbox) context.send(h... with the next statement",
      "Group.execute: swap if (!data.done.has(id)) { data.values.set(key... with the next statement",
      "Group.execute: swap data.values.set(key, command.op === 'put' ? c... with the next statement",
      "Group.switchTo: swap shards.delete(shard) with the next statement",
      "Group.switchTo: swap outbox.push(handover) with the next statement",
      "Group.install: swap if (number === config.number && !shards.has(s... with the next statement",
    ],
  },
  {
    why: "The timer does the same within 100 ms.",
    mutants: [
      "Group.onConfig: delete proposeNextConfig()",
      "Group.switchTo: delete context.send(to, handover)",
    ],
  },
  {
    why: "The old owner keeps its copy and repeats the handover forever, which the README allows.",
    mutants: [
      "Group.onApply: delete forget(entry)",
      "Group.install: delete context.send(from, { op: 'forget', number, sh...",
      "Group.forget: delete outbox = outbox.filter((each) => each.number ...",
    ],
  },
] satisfies Survivors;
