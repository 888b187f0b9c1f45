import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ["onMessage(from,", "onMessage(sender,"],
  ],
  hints: [
    ["at 0. ", "at 0, and give `Message` two more fields, `author` and `past`.\n"],
    [
      "{ from: id, post, past: { ...counters } }",
      "Message(post, self.context.id, dict(self.counters))",
    ],
  ],
} satisfies Wording;
