import type { Wording } from "@/lib/wording.ts";

export default {
  task: [
    ["(from, ", "(sender, "],
  ],
  hints: [[
    "`open` holds the unconfirmed commands",
    "the dict `open` holds the unconfirmed commands by order number",
  ]],
} satisfies Wording;
