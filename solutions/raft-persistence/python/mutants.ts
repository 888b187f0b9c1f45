// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  answers_again_for_others: {
    fails: "answer-after-apply",
    why:
      "It saves the waiting clients by index. After a restart, it answers them even if another leader's entry is there.",
    edits: [
      [
        "self.term, self.voted_for, self.log = saved",
        "self.term, self.voted_for, self.log, self.waiting = saved",
      ],
      [
        "(self.term, self.voted_for, self.log))",
        "(self.term, self.voted_for, self.log, self.waiting))",
      ],
      [
        "        self.term = 0",
        `        self.term = 0
        self.waiting: dict[int, str] = {}`,
      ],
      [
        "Entry(self.term, command))",
        `Entry(self.term, command))
        self.waiting[len(self.log)] = command.id`,
      ],
      [
        `            if self.role is Role.LEADER:
                self.context.reply(command.id, Reply(ok=True))`,
        `            if self.last_applied in self.waiting:
                self.context.reply(self.waiting[self.last_applied], Reply(ok=True))`,
      ],
    ],
  },
  careless_with_entries: {
    fails: "keeps-what-agrees",
    why:
      "A follower accepts old leaders, deletes the entries after those of each message, and deletes its whole log at a mismatch. A leader sends a wrong leader_id and prev_log_term, and all nodes apply entries instead of commands.",
    edits: [
      ["        if message.term == self.term:", "        if message.term <= self.term:"],
      [
        "                self.append(message.prev_log_index, message.entries)",
        `                self.log[message.prev_log_index :] = message.entries
                self.persist()`,
      ],
      [
        "                match_index = len(self.log)",
        `                self.log = []
                match_index = 0`,
      ],
      [
        "self.term_at(prev_log_index)",
        "self.term if prev_log_index else 0",
      ],
      ["leader_id=self.context.id", "leader_id=peer"],
      ["command.body", "self.log[self.last_applied - 1]"],
    ],
  },
  cares_only_for_its_voters: {
    fails: "leads-when-elected",
    why:
      "A leader sends only to its voters. Nodes vote by the length of the log, and have fixed timeouts, from 140 ms up.",
    edits: [
      [
        "            self.send_append(peer)",
        `            if peer in self.votes:
                self.send_append(peer)`,
      ],
      [
        "(message.last_log_term, message.last_log_index) >= mine",
        "message.last_log_index >= mine[1]",
      ],
      ["ELECTION_MS + self.context.random() * ELECTION_MS", "100 + 40 * int(self.context.id[1:])"],
    ],
  },
  leads_again_for_late_votes: {
    fails: "leads-once",
    why:
      "It starts another heartbeat timer for each late vote, and answers neither clients nor heartbeats.",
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
      ["self.context.reply(command.id, Reply(ok=False))", "pass"],
      ["self.context.reply(command.id, Reply(ok=True))", "pass"],
      [
        "        self.context.send(sender, Appended(",
        `        if message.entries or not success:
            self.context.send(sender, Appended(`,
      ],
    ],
  },
  forgets_terms_of_entries: {
    fails: "keeps-its-log",
    why:
      "It saves the commands without their terms, and gives all of them the current term after a restart.",
    edits: [
      [
        "self.term, self.voted_for, self.log = saved",
        `self.term, self.voted_for, commands = saved
            self.log = [Entry(self.term, command) for command in commands]`,
      ],
      [
        "(self.term, self.voted_for, self.log))",
        "(self.term, self.voted_for, [each.command for each in self.log]))",
      ],
    ],
  },
  keeps_counting_votes: {
    fails: "leader-authority",
    why: "It saves the votes that it has received, and still counts them in a later term.",
    edits: [
      [
        "self.term, self.voted_for, self.log = saved",
        "self.term, self.voted_for, self.log, self.votes = saved",
      ],
      [
        "(self.term, self.voted_for, self.log))",
        "(self.term, self.voted_for, self.log, self.votes))",
      ],
      ["self.votes = {self.context.id}", "self.votes.add(self.context.id)"],
    ],
  },
  no_timer_after_restart: {
    fails: "goes-on",
    why: "After a restart, it does not start its election timer.",
    edits: [[
      "    def on_start(self) -> None:",
      `    def on_start(self) -> None:
        if self.term > 0:
            return`,
    ]],
  },
  restores_commit_beyond_log: {
    fails: "no-exception",
    why:
      "It saves its commit index before its log, so after a crash in between it applies entries that it does not have.",
    edits: [
      [
        "self.term, self.voted_for, self.log = saved",
        `self.term, self.voted_for, self.log = saved
            self.commit(context.load("commit") or 0)`,
      ],
      [
        "            if success:",
        `            if success:
                committed = min(message.leader_commit, match_index)
                self.context.save("commit", max(self.commit_index, committed))`,
      ],
    ],
  },
  restores_last_applied: {
    fails: "apply-in-order",
    why: "It restores last_applied, so the new state machine never gets the earlier commands.",
    edits: [
      [
        "self.term, self.voted_for, self.log = saved",
        `self.term, self.voted_for, self.log, self.last_applied = saved
            self.commit_index = self.last_applied`,
      ],
      [
        "(self.term, self.voted_for, self.log))",
        "(self.term, self.voted_for, self.log, self.last_applied))",
      ],
      [
        "            self.context.apply(self.last_applied, command.body)",
        `            self.context.apply(self.last_applied, command.body)
            self.persist()`,
      ],
    ],
  },
  restores_match_index: {
    fails: "commit-by-majority",
    why: "It restores match_index, and trusts the old values when it leads again.",
    edits: [
      [
        "self.term, self.voted_for, self.log = saved",
        "self.term, self.voted_for, self.log, self.match_index = saved",
      ],
      [
        "(self.term, self.voted_for, self.log))",
        "(self.term, self.voted_for, self.log, self.match_index))",
      ],
      ["self.match_index[peer] = 0", "self.match_index.setdefault(peer, 0)"],
      [
        "self.match_index[sender] + 1",
        `self.match_index[sender] + 1
        self.persist()`,
      ],
    ],
  },
  saves_a_blank_first: {
    fails: "keeps-its-log",
    why: "At each start, it saves an empty state before it loads the old one.",
    edits: [[
      "        if saved :=",
      `        self.persist()
        if saved :=`,
    ]],
  },
  restamps_with_rare_heartbeats: {
    fails: "cuts-conflicts",
    why: "A follower stores entries with its own term, and a leader sends heartbeats too rarely.",
    edits: [
      ["self.log.append(entry)", "self.log.append(Entry(self.term, entry.command))"],
      ["HEARTBEAT_MS = 50", "HEARTBEAT_MS = 150"],
    ],
  },
} satisfies Mutants;
