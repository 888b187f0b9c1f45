import { PYTHON_REPLICATION_HINTS } from "@/lib/check_hints/python_raft_hints.ts";
import type { Wording } from "@/lib/wording.ts";

export default {
  task: [
    ["whether `lastApplied`", "whether `last_applied`"],
    ["of `lastApplied`", "of `last_applied`"],
    ["`termAt(", "`term_at("],
    ["`commitIndex` and `lastApplied`", "`commit_index` and `last_applied`"],
    ["Your `commitIndex`", "Your `commit_index`"],
    ["`sendAppend`", "`send_append`"],
  ],
  hints: [
    ["your array", "your list"],
    ["an object", "a dataclass"],
  ],
  checkHints: {
    ...PYTHON_REPLICATION_HINTS,
    "message-shape":
      "Compare the message that you send with its class in `api.py`, field by field. If a term is `None`, you may be reading it from an entry that the snapshot has replaced.",
    "short-log":
      "Every node takes its own snapshots, again and again, without waiting for the others. Are the entries that a snapshot includes gone both from the disk and from every attribute of your node?",
    "no-exception":
      "Is the entry that the line reads already part of the snapshot, or was it deleted before it was applied? A negative position counts from the end of the list. After `context.restore`, applying continues after the snapshot's index.",
  },
} satisfies Wording;
