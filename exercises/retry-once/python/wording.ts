import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ["(from, ", "(sender, "],
  ],
  hints: [[
    "`open` holds the unconfirmed commands",
    "the dict `open` holds the unconfirmed commands by order number",
  ]],
} satisfies Wording;
