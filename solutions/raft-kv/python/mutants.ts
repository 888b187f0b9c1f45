// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  answers_reads_at_once: {
    fails: "fresh-reads",
    why: "The leader answers a read from its own values, although another node may lead already.",
    edits: [[
      "self.start_read(command)",
      "self.context.reply(command.id, self.values.get(command.key, 0))",
    ]],
  },
  deletes_while_iterating: {
    fails: "no-exception",
    why: "It deletes an answered read from the dict that it is iterating over.",
    edits: [["list(self.reads.items())", "self.reads.items()"]],
  },
  empty_entry_for_each_read: {
    fails: "reads-skip-the-log",
    why: "It appends an addition of 0 to the log for each read, to check whether it still leads.",
    edits: [[
      `        term = self.context.term()
`,
      `        term = self.context.term()
        self.context.append(Add(get.id, get.key, 0))
`,
    ]],
  },
  executes_every_copy: {
    fails: "once",
    why: "If a command is in the log twice, it takes effect twice.",
    edits: [[
      `            if command.id not in self.done:
                self.execute(command)`,
      "            self.execute(command)",
    ]],
  },
  waits_for_everybody: {
    fails: "answers",
    why: "It waits for the confirmation of all nodes, so one dead node stops all reads.",
    edits: [["2 * len(read.confirmed_by) > node_count", "len(read.confirmed_by) == node_count"]],
  },
} satisfies Mutants;
