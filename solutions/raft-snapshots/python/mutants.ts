// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  careless_follower: {
    fails: "consistency-check",
    why:
      "A follower overlooks its last entry, answers old leaders with success, and confirms no heartbeat for an empty log. Nodes vote several times per term, but not for a candidate with the same entries. They keep their election timer as leaders and apply entries instead of commands.",
    edits: [
      ["return index <= self.last_index() and", "return index < max(1, self.last_index()) and"],
      ["self.voted_for in (None, sender)", "True"],
      [">= mine", "> mine or mine == (0, 0)"],
      ['self.context.clear_timer("election")', "pass"],
      ["success = False", "success = message.term < self.term"],
      [
        "        self.context.send(sender, Appended(self.term, success, match_index))",
        `        if match_index > 0 or message.term < self.term or not success:
            self.context.send(sender, Appended(self.term, success, match_index))`,
      ],
      ["command.body", "entry"],
    ],
  },
  careless_leader: {
    fails: "leader-authority",
    why:
      "A candidate keeps the votes of earlier terms, counts indices from 0, and has a fixed timeout. A leader sends only to its voters, at a rate that depends on their number, and no node answers clients.",
    edits: [
      ["self.votes = {self.context.id}", "self.votes.add(self.context.id)"],
      ["last_log_index=self.last_index()", "last_log_index=max(0, self.last_index() - 1)"],
      ["self.role is not Role.CANDIDATE", "self.role is Role.FOLLOWER"],
      [
        "            self.send_append(peer)",
        `            if peer in self.votes:
                self.send_append(peer)`,
      ],
      ['"heartbeat", HEARTBEAT_MS', '"heartbeat", 130 if len(self.votes) < 3 else 50'],
      ["self.context.random() * ELECTION_MS", "20 * int(self.context.id[1:])"],
      ["self.context.reply(command.id, Reply(ok=False))", "pass"],
      ["self.context.reply(command.id, Reply(ok=True))", "pass"],
    ],
  },
  leads_again_for_late_votes: {
    fails: "leads-once",
    why: "It starts another heartbeat timer for each late vote.",
    edits: [
      ["self.role is not Role.CANDIDATE", "self.role is Role.FOLLOWER"],
      ['self.context.set_timer("heartbeat", HEARTBEAT_MS)', "pass"],
      [
        "self.role = Role.LEADER",
        `self.role = Role.LEADER
        self.context.set_timer(f"heartbeat {len(self.votes)}", HEARTBEAT_MS)`,
      ],
      [
        "elif self.role is Role.LEADER:",
        `elif self.role is Role.LEADER:
            self.context.set_timer(name, HEARTBEAT_MS)`,
      ],
    ],
  },
  keeps_deleted_entries: {
    fails: "short-log",
    why: "It shortens the log on the disk, but keeps the deleted entries in memory.",
    edits: [
      [
        "        self.term = 0",
        `        self.term = 0
        self.deleted: list[Entry] = []`,
      ],
      [
        `        self.log = self.entries_after(index)
`,
        `        self.deleted += self.log[: index - self.snapshot.index]
        self.log = self.entries_after(index)
`,
      ],
    ],
  },
  keeps_the_old_log: {
    fails: "state-machine-safety",
    why:
      "It installs a snapshot but keeps its old entries, which then count as the entries after the snapshot.",
    edits: [[
      `                self.log = self.entries_after(index) if is_match else []
`,
      "",
    ]],
  },
  never_starts: {
    fails: "catches-up",
    why: "It sets no election timer at the start, so there is never a leader.",
    edits: [[
      `    def on_start(self) -> None:
        self.reset_election_timer()`,
      `    def on_start(self) -> None:
        pass`,
    ]],
  },
  sends_the_wrong_term: {
    fails: "message-shape",
    why:
      "The leader looks for the term of the snapshot's last entry in its log, which no longer contains that entry.",
    edits: [[
      "last_included_term=self.snapshot.term",
      "last_included_term=self.term_at(2 * self.snapshot.index + 1)",
    ]],
  },
  snapshots_skip_election_rules: {
    fails: "rejects-old-leaders",
    why:
      "A snapshot counts in any term and restarts no timer, the term of its reply is ignored, and taking one erases the saved vote.",
    edits: [
      [
        "if message.term > self.term:",
        "if message.term > self.term and not isinstance(message, Installed):",
      ],
      [
        `        if message.term == self.term:
            self.become_follower()
            match_index = index`,
        `        if message.term <= self.term:
            match_index = index`,
      ],
      [
        `        self.snapshot = snapshot
        self.persist()`,
        `        self.snapshot = snapshot
        self.context.save("state", (self.term, None, self.log, snapshot))`,
      ],
    ],
  },
  starts_from_zero_after_a_restart: {
    fails: "no-exception",
    why: "After a restart, it restores the snapshot and applies from its first entry again.",
    edits: [["self.commit_index = self.last_applied = ", "self.commit_index = "]],
  },
  starts_with_the_wrong_entry: {
    fails: "log-matching",
    why:
      "The leader also sends the entry at prev_log_index, which the follower stores as the next one.",
    edits: [[
      "self.entries_after(prev_log_index)",
      "self.entries_after(max(self.snapshot.index, prev_log_index - 1))",
    ]],
  },
  restamps_and_votes_by_length: {
    fails: "cuts-conflicts",
    why:
      "A follower stores entries with its own term, and a voter compares only the lengths of the logs.",
    edits: [
      ["self.log.append(entry)", "self.log.append(Entry(self.term, entry.command))"],
      [
        "(message.last_log_term, message.last_log_index) >= mine",
        "message.last_log_index >= mine[1]",
      ],
    ],
  },
} satisfies Mutants;
