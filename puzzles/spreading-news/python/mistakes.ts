import type { TranslatedMistakes } from "../../puzzle_files.ts";

export default {
  only_first_news: [["if text in self.known:", "if len(self.known) > 0:"]],
  never_remembers: [["        self.known.add(text)\n", ""]],
  first_peer_only: [["in self.context.peers:", "in self.context.peers[:1]:"]],
} satisfies TranslatedMistakes;
