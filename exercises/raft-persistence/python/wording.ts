import { PYTHON_REPLICATION_HINTS } from "@/lib/check_hints/python_raft_hints.ts";
import type { Wording } from "@/lib/wording.ts";

export default {
  task: [
    ["one object under", "one dict under"],
  ],
  hints: [
    ["the constructor", "`__init__`"],
  ],
  checkHints: PYTHON_REPLICATION_HINTS,
} satisfies Wording;
