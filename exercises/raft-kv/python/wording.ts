import type { Wording } from "@/lib/wording.ts";

export default {
  task: [
    ["`onMessage(from, message)`", "`on_message(sender, message)`"],
    [
      '`{ id, op: "get", key }`, `{ id, op: "put", key, value }` or',
      "`Get(id, key)`, `Put(id, key, value)` or",
    ],
    ['`{ id, op: "add", key, amount }`', "`Add(id, key, amount)`"],
  ],
  hints: [[
    "In `onCommand`:",
    "Give `Message` a `term`, and write a dataclass `Read`. Then, in `onCommand`:",
  ]],
} satisfies Wording;
