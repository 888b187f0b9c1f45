// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  applies_entries: {
    fails: "apply-what-was-asked",
    why: "It applies the whole entry instead of the client's command.",
    edits: [["command and command.body", "self.log[self.last_applied - 1]"]],
  },
  applies_newest_only: {
    fails: "apply-in-order",
    why: "If several entries are committed at once, it applies only the last one.",
    edits: [["self.last_applied += 1", "self.last_applied = self.commit_index"]],
  },
  careless_with_elections: {
    fails: "leads-once",
    why:
      "It draws its election timeout only once, gives its current term as that of its last entry, starts another heartbeat timer for each late vote, and confirms no heartbeat.",
    edits: [
      [
        "        self.term = 0",
        `        self.term = 0
        self.timeout_ms = ELECTION_MS + context.random() * ELECTION_MS`,
      ],
      ["ELECTION_MS + self.context.random() * ELECTION_MS", "self.timeout_ms"],
      ["last_log_term=self.term_at(len(self.log))", "last_log_term=self.term"],
      ["self.role is not Role.CANDIDATE", "self.role is Role.FOLLOWER"],
      [
        "            self.match_index[peer] = 0",
        `            self.match_index[peer] = 0
        self.context.set_timer(f"heartbeat {len(self.votes)}", HEARTBEAT_MS)`,
      ],
      [
        `        self.context.set_timer("heartbeat", HEARTBEAT_MS)
`,
        "",
      ],
      [
        "        elif self.role is Role.LEADER:",
        `        elif self.role is Role.LEADER:
            self.context.set_timer(name, HEARTBEAT_MS)`,
      ],
      [
        "        self.context.send(sender, Appended(",
        `        if message.entries or not success:
            self.context.send(sender, Appended(`,
      ],
    ],
  },
  careless_with_old_messages: {
    fails: "rejects-old-leaders",
    why:
      "It ignores higher terms in replies, answers old leaders with success, and deletes the entries after those of a late message.",
    edits: [
      [
        "if message.term > self.term:",
        'if message.term > self.term and not message.type.endswith("Reply"):',
      ],
      ["success = False", "success = message.term < self.term"],
      [
        "                self.log.append(entry)",
        `                self.log.append(entry)
        if entries:
            del self.log[prev_log_index + len(entries) :]`,
      ],
    ],
  },
  keeps_others_waiting: {
    fails: "answers-every-client",
    why:
      "A follower ignores commands, a leader forgets clients after two seconds, and a leader that steps down sets no election timer.",
    edits: [
      [
        "        self.term = 0",
        `        self.term = 0
        self.deadlines: dict[str, float] = {}`,
      ],
      [
        "        self.log.append(Entry(self.term, command))",
        `        self.log.append(Entry(self.term, command))
        self.deadlines[command.id] = self.context.now() + 2000`,
      ],
      [
        "if self.role is Role.LEADER and command is not None:",
        "if command and self.context.now() < self.deadlines.get(command.id, 0):",
      ],
      [
        `            self.context.reply(command.id, Reply(ok=False))
`,
        "",
      ],
      [
        "            success = self.has(",
        `            self.reset_election_timer()
            success = self.has(`,
      ],
      [
        `        self.context.clear_timer("heartbeat")
        self.reset_election_timer()`,
        '        self.context.clear_timer("heartbeat")',
      ],
    ],
  },
  needs_all_votes: {
    fails: "majority-is-enough",
    why: "A candidate needs the votes of all nodes.",
    edits: [[
      "len(self.votes) * 2 <= len(self.context.peers) + 1",
      "len(self.votes) <= len(self.context.peers)",
    ]],
  },
  no_consistency_check: {
    fails: "consistency-check",
    why: "A follower appends all entries without checking prev_log_index and prev_log_term.",
    edits: [["self.has(message.prev_log_index, message.prev_log_term)", "True"]],
  },
  none_for_no_entries: {
    fails: "message-shape",
    why: "A heartbeat has None in place of an empty list of entries.",
    edits: [["self.log[prev_log_index:]", "self.log[prev_log_index:] or None"]],
  },
  old_leader_handles_replies: {
    fails: "commit-by-majority",
    why: "A node that is no longer the leader still handles its followers' replies.",
    edits: [[
      "self.role is not Role.LEADER or message.term != self.term",
      "not self.next_index or message.term != self.term",
    ]],
  },
  steps_down_for_equal_terms: {
    fails: "one-vote-per-term",
    why: "A node forgets its vote at every AppendEntries of its term.",
    edits: [[
      '        self.context.clear_timer("heartbeat")',
      `        self.voted_for = None
        self.context.clear_timer("heartbeat")`,
    ]],
  },
  votes_by_length: {
    fails: "leader-completeness",
    why: "A node compares only the lengths of the logs when it votes.",
    edits: [[
      "(message.last_log_term, message.last_log_index) >= mine",
      "message.last_log_index >= mine[1]",
    ]],
  },
  restamps_and_keeps_timer: {
    fails: "cuts-conflicts",
    why: "A follower stores entries with its own term, and a leader keeps its election timer.",
    edits: [
      ["self.log.append(entry)", "self.log.append(Entry(self.term, entry.command))"],
      ['self.context.clear_timer("election")', "pass"],
    ],
  },
} satisfies Mutants;
