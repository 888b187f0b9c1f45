// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  delivers_at_once: {
    fails: "causes-first",
    why: "The node delivers every new post as soon as it arrives, and never waits for a cause.",
    edits: [
      [
        "        is_next = past[author] == self.counts[author]\n        return is_next and all(self.counts[node] >= past[node] for node in past)",
        "        return past[author] >= self.counts[author]",
      ],
    ],
  },
  places_by_author: {
    fails: "numbered",
    why: "The places are numbered separately for each author.",
    edits: [
      ["apply(self.place,", "apply(self.counts[message.author],"],
    ],
  },
  places_from_zero: {
    fails: "no-exception",
    why: "The first place is 0 instead of 1.",
    edits: [
      ["apply(self.place,", "apply(self.place - 1,"],
    ],
  },
  tidies_texts: {
    fails: "only-posts",
    why: "The node removes spaces at the start and end of the text.",
    edits: [
      [
        "self.context.apply(self.place, message.post)",
        "post = Post(message.post.id, message.post.text.strip())\n        self.context.apply(self.place, post)",
      ],
    ],
  },
} satisfies Mutants;
