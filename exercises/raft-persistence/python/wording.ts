import {
  PYTHON_COMMIT_HINTS,
  PYTHON_REPLICATION_HINTS,
} from "@/lib/check_hints/python_raft_hints.ts";
import type { Wording } from "@/lib/wording.ts";

export default {
  task: [
    ["saves one object", "saves one dict"],
    ["`votedFor`", "`voted_for`"],
    ["`commitIndex` or `lastApplied`", "`commit_index` or `last_applied`"],
  ],
  hints: [
    ["one object", "one dict"],
    ["the constructor", "`__init__`"],
  ],
  checkHints: {
    ...PYTHON_REPLICATION_HINTS,
    ...PYTHON_COMMIT_HINTS,
    "no-exception":
      "`context.load` returns `None` at the first start. A crash between two saves leaves one new value and one old one, which may not fit together.",
  },
} satisfies Wording;
