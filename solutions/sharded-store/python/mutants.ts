// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  done_stays_behind: {
    fails: "once",
    why: "Only the values move, so the new owner takes a retry for a new command.",
    edits: [["self.shards.pop(shard)", "Shard(self.shards.pop(shard).values)"]],
  },
  switches_outside_the_log: {
    fails: "only-owner",
    why:
      "It switches configurations without the log, so a new leader serves shards that have left.",
    edits: [["self.context.append(Switch(config))", "self.switch_to(config)"]],
  },
  stops_during_moves: {
    fails: "keeps-serving",
    why: "It serves no shard while it waits for another one.",
    edits: [[
      "if command.shard in self.shards:",
      "if self.has_all_shards() and command.shard in self.shards:",
    ]],
  },
  changes_the_dict_in_its_loop: {
    fails: "no-exception",
    why: "It removes shards from the dict that it loops over, which raises a RuntimeError.",
    edits: [["in list(self.shards):", "in self.shards:"]],
  },
  early_handover_is_confirmed: {
    fails: "nothing-lost",
    why:
      "It confirms a handover that comes too early to be taken, so the old owner deletes the shard.",
    edits: [["        if number > self.config.number:\n            return\n", ""]],
  },
} satisfies Mutants;
