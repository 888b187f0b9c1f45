import type { Wording } from "@/engine/mod.ts";
import { PYTHON_REPLICATION_HINTS } from "@/engine/raft/mod.ts";

export default {
  task: [
    ["one object under", "one dict under"],
  ],
  hints: [
    ["the constructor", "`__init__`"],
  ],
  checkHints: PYTHON_REPLICATION_HINTS,
} satisfies Wording;
