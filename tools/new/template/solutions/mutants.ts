// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

// Each search text must occur exactly once in solution.ts. See mutants.md in Truthlab's docs.
const SAVE = `this.context.save("next", first + count);`;
const SEND = "this.context.send(from, { id, first });";
const ANSWER = "if (this.waiting.delete(id)) this.context.reply(id, first);";
const RETRY = "if (this.waiting.has(id)) this.ask(id);";

export default {
  counts_in_memory: {
    fails: "unique-ids",
    why: "The server counts in a field, so it starts again at 1 after a crash.",
    edits: [
      ["export class Server {", "export class Server {\n  private next = 1;"],
      [`this.context.load("next") as number | undefined ?? 1`, "this.next"],
      [SAVE, "this.next += count;"],
    ],
  },
  sends_before_saving: {
    fails: "unique-ids",
    why: "A crash between the send and the save makes the server hand out the block again.",
    edits: [[`${SAVE}\n    ${SEND}`, `${SEND}\n    ${SAVE}`]],
  },
  ignores_count: {
    fails: "unique-ids",
    why: "The server reserves one id, however large the block is.",
    edits: [["first + count", "first + 1"]],
  },
  answers_oldest: {
    fails: "unique-ids",
    why: "A block goes to the oldest waiting command, which may not have asked for it.",
    edits: [[ANSWER, `[id] = this.waiting.keys();\n    ${ANSWER}`]],
  },
  answers_every_block: {
    fails: "one-answer",
    why: "The frontend answers again when a second block arrives for a command.",
    edits: [[ANSWER, "this.waiting.delete(id);\n    this.context.reply(id, first);"]],
  },
  never_retries: {
    fails: "answered",
    why: "One lost message leaves a command waiting forever.",
    edits: [["this.context.setTimer(id, RETRY_MS);", ""]],
  },
  retries_once: {
    fails: "answered",
    why: "The retry sets no timer, so a second lost message leaves the command waiting.",
    edits: [[
      RETRY,
      `if (this.waiting.has(id)) this.context.send("n1", { id, count: this.waiting.get(id) });`,
    ]],
  },
  retries_only_newest: {
    fails: "answered",
    why: "A new command ends the retries of the older ones.",
    edits: [[RETRY, "if (id === [...this.waiting.keys()].at(-1)) this.ask(id);"]],
  },
} satisfies Mutants;
