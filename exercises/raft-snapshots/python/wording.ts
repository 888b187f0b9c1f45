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
} satisfies Wording;
