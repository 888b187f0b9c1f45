// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  duplicates_get_no_reply: {
    fails: "acknowledges",
    why:
      "The backup ignores a duplicate, so the primary waits forever if the first reply was lost.",
    edits: [[
      "if message.index == self.next:",
      `if message.index < self.next:
            return
        if message.index == self.next:`,
    ]],
  },
  reads_locally: {
    fails: "fresh-reads",
    why: "The primary answers a get from its own values, although it may have been replaced.",
    edits: [[
      "self.queue.append(command)",
      `if isinstance(command, Get):
            return self.context.reply(command.id, self.execute(command))
        self.queue.append(command)`,
    ]],
  },
  acknowledges_at_once: {
    fails: "nothing-lost",
    why:
      "The primary acknowledges a view before the backup has the state, so an empty server can take over.",
    edits: [[
      "self.view = view\n",
      `self.view = view
        self.context.acknowledge(view.number)\n`,
    ]],
  },
  puts_not_recorded: {
    fails: "once",
    why: "A put counts as idempotent, but its retry undoes the writes in between.",
    edits: [[
      "self.answers[command.id] = after",
      `if not is_put:
            self.answers[command.id] = after`,
    ]],
  },
  expects_a_view: {
    fails: "no-exception",
    why: "After a restart, a message that arrives before the first view raises an AttributeError.",
    edits: [["self.view is None or message.view", "message.view"]],
  },
} satisfies Mutants;
