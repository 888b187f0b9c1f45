import type { TranslatedMistakes } from "../../puzzle_files.ts";

export default {
  forgets_itself: [["[self.context.id, *self.context.peers]", "self.context.peers"]],
  everybody_chooses: [['send("n1", ', "send(self.context.id, "]],
  shows_one_at_most: [["while self.shown + 1", "if self.shown + 1"]],
  shows_at_once: [[
    `        while self.shown + 1 in self.posts:
            self.shown += 1
            self.context.note("shows", self.posts[self.shown])
`,
    `        self.shown += 1
        self.context.note("shows", text)
`,
  ]],
} satisfies TranslatedMistakes;
