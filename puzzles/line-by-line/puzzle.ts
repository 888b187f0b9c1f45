import type { Puzzle } from "../puzzle_files.ts";

export default {
  title: "Line by line",
  order: 2,
  about:
    "n1 sends the lines of a text to n2, which shows them to its user. The network may lose, " +
    "duplicate and delay messages.",
  mistakes: {
    never_retries: {
      fails: "arrives",
      why: "Nothing sets the timer, so a lost line is never sent again.",
      edits: [[`    this.context.setTimer("retry", RETRY_MS);\n`, ""]],
    },
    shows_old_lines: {
      fails: "once",
      why:
        "The receiver also accepts lines before the expected one. A line that arrives twice is " +
        "shown twice. But no line is skipped, since the sender waits for each confirmation.",
      edits: [["if (number === this.expected) {", "if (number <= this.expected) {"]],
    },
    confirms_new_lines_only: {
      fails: "arrives",
      why:
        "The receiver confirms a line only the first time. If this confirmation gets lost, the " +
        "sender repeats the line forever, and never reaches the next one.",
      edits: [
        [
          `      this.expected += 1;
    }
    this.context.send(sender, number);
`,
          `      this.expected += 1;
      this.context.send(sender, number);
    }
`,
        ],
      ],
    },
    any_confirmation_counts: {
      fails: "arrives",
      why:
        "The sender does not check which line is confirmed. When a confirmation arrives twice, " +
        "it skips a line. The receiver waits for this line, and ignores all later ones.",
      edits: [["    if (confirmed !== this.current) return;\n", ""]],
    },
  },
} satisfies Puzzle;
