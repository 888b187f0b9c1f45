import type { TranslatedMistakes } from "../../puzzle_files.ts";

export default {
  never_retries: [['        self.context.set_timer("retry", RETRY_MS)\n', ""]],
  shows_old_lines: [["line.number == self.expected", "line.number <= self.expected"]],
  confirms_new_lines_only: [["self.context.send(sender, ", "    self.context.send(sender, "]],
  any_confirmation_counts: [["        if confirmed != self.current:\n            return\n", ""]],
} satisfies TranslatedMistakes;
