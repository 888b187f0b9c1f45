import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ["(from, ", "(sender, "],
    ['`{ op: "read" }` or `{ op: "write", value: "Ana" }`', '`Read()` or `Write(value="Ana")`'],
    ["`startRound`", "`start_round`"],
  ],
} satisfies Wording;
