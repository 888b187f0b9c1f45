// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  bodies_and_a_first_entry: {
    why:
      "Its log has only the commands' bodies, and a leader begins with an empty entry.\nClients wait in a deque, and get a dict as their answer.",
    edits: [
      [
        "from dataclasses import",
        `from collections import Counter, deque
from dataclasses import`,
      ],
      [
        "        self.match_index: dict[NodeId, int] = {}",
        `        self.match_index: Counter[NodeId] = Counter()
        self.waiting: deque[tuple[int, str]] = deque()`,
      ],
      [
        "        self.log.append(Entry(self.term, command))",
        `        self.log.append(Entry(self.term, command.body))
        self.waiting.append((len(self.log), command.id))`,
      ],
      [
        "            self.match_index[peer] = 0",
        `            self.match_index[peer] = 0
        self.log.append(Entry(self.term, None))`,
      ],
      [
        `            # None if a leader began its term with an entry for no client.
            command: Command | None = self.log[self.last_applied - 1].command
            self.context.apply(self.last_applied, command and command.body)
            if self.role is Role.LEADER and command is not None:
                self.context.reply(command.id, Reply(ok=True))`,
        `            self.context.apply(self.last_applied, self.log[self.last_applied - 1].command)
            if self.waiting and self.waiting[0][0] == self.last_applied:
                self.context.reply(self.waiting.popleft()[1], {"ok": True})`,
      ],
      [
        '        self.context.clear_timer("heartbeat")',
        `        self.context.clear_timer("heartbeat")
        self.waiting.clear()`,
      ],
    ],
  },
  tuples_of_own_entries: {
    why:
      "Sends a tuple of entries of its own subclass, applies whole commands,\nand tells a refused client who leads.",
    edits: [
      [
        "class RaftNode:",
        `@dataclass(frozen=True)
class SignedEntry(Entry):
    author: NodeId = ""


class RaftNode:`,
      ],
      [
        "        self.commit_index = 0",
        `        self.leader: NodeId | None = None
        self.commit_index = 0`,
      ],
      ["Reply(ok=False)", "Reply(False, self.leader)"],
      ["Entry(self.term, command)", "SignedEntry(self.term, command, self.context.id)"],
      ["self.log[prev_log_index:]", "tuple(self.log[prev_log_index:])"],
      [
        "            success = self.has(",
        `            self.leader = message.leader_id
            success = self.has(`,
      ],
      ["command and command.body", "command"],
    ],
  },
} satisfies Variants;
