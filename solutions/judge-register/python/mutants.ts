// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  accepts_all: {
    fails: "own-copies",
    why: "It ignores the values that reads return.",
    edits: [
      [
        "story.results - {result})",
        `frozenset(
                each for each in story.results if each[0] != event.id
            ))`,
      ],
      ["if result in story.results", "if event.id in dict(story.results)"],
    ],
  },
  expects_a_value_in_a_read: {
    fails: "no-exception",
    why: "It takes the value of every call, but a read has none.",
    edits: [[
      "call.value if isinstance(call, Write) else story.value",
      "call.value or story.value",
    ]],
  },
} satisfies Mutants;
